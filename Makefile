# `make` alone lists what there is. Needs Node 18 or later with npm; everything else is fetched and cached.
.DEFAULT_GOAL := help
RUN := @scripts/bootstrap.sh

.PHONY: help console screenshots demo test unit lint bench bench-tracker bench-portal bench-scale bench-neighbour bench-idle soak generate dev-cluster image cluster cluster-down test-cluster chaos kind kind-down test-kind fuzz clean

help: ## List these targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

demo: ## Run 200 purchase orders, with real-life failures, through a private RabbitMQ and PostgreSQL; DEMO_ARGS="--orders 40 --keep"
	$(RUN) node examples/inbound-distribution/demo.ts $(DEMO_ARGS)

test: ## Run all checks: types, lint, generated files, unit tests, tests against real services; TEST_ARGS="test/operator" for a subset
	$(RUN) node test/run.ts $(TEST_ARGS)

unit: ## Run only the unit tests; starts no services
	$(RUN) vitest run --project unit

lint: ## Check types, run Biome, and check that generated files are up to date
	$(RUN) node test/run.ts --static

bench: ## Compare the pipeline with C, Go, Java, Camel and amqplib on one private RabbitMQ; BENCH_ARGS="--documents 50000 --rounds 3"
	$(RUN) node bench/pipeline/run.ts $(BENCH_ARGS)

bench-tracker: ## Measure journal writes to PostgreSQL, queries, and a million pending deadlines; BENCH_ARGS="--sizes 100000,1000000,5000000"
	$(RUN) node bench/tracker/entries.ts $(BENCH_ARGS)
	$(RUN) node bench/tracker/deadlines.ts

bench-portal: ## Measure how long a supplier waits while a ship notice is checked and reserved; BENCH_ARGS="--rate 100 --rounds 1"
	$(RUN) node --no-warnings bench/portal.ts $(BENCH_ARGS)

bench-scale: ## Measure time to Ready, idle load and edits: 1,000 integrations with 500 partners, then 10,000 resources; BENCH_ARGS="--integrations 200"
	$(RUN) node bench/scale/run.ts $(BENCH_ARGS)

bench-neighbour: ## Measure how a backlog and a costly mapping affect a quiet integration in the same runtime; BENCH_ARGS="--rounds 1"
	$(RUN) node --no-warnings bench/neighbour.ts $(BENCH_ARGS)

bench-idle: ## Measure a runtime with 1,000 idle integrations against plain consumers; BENCH_ARGS="--integrations 200"
	$(RUN) node --no-warnings bench/idle.ts $(BENCH_ARGS)

soak: ## Run ten minutes of steady traffic; fails if memory, heap, descriptors or latency grow; SOAK_ARGS="--minutes 3 --rate 100"
	$(RUN) node bench/soak.ts $(SOAK_ARGS)

console: ## Build the web console; crossdock dev and the demo do this automatically
	$(RUN) vite build console

screenshots: ## Capture each console page with demo data in a real browser, into docs/screenshots
	$(RUN) node test/console/screenshots.ts

generate: ## Generate types, schemas and the reference from crds/manifests, the table of chart values, and the API's OpenAPI files
	$(RUN) node crds/generate.ts
	$(RUN) node charts/generate.ts
	$(RUN) node tracker/api/generate.ts

dev-cluster: ## Run etcd, kube-apiserver, RabbitMQ, PostgreSQL, the operator and a runtime for use with kubectl, until Ctrl-C
	$(RUN) node test/support/dev-cluster.ts $(DEV_CLUSTER_ARGS)

image: ## Build the image of operator, runtime and tracker as an archive in build/images
	$(RUN) node images/build.ts

cluster: ## Start a real Kubernetes node on this machine (Linux, root) with the chart and an example, and leave it running
	$(RUN) node test/cluster/main.ts up

cluster-down: ## Remove the node of `make cluster`; only cached images remain
	$(RUN) node test/cluster/main.ts down

test-cluster: ## Test on a real node: install, kills, rotation, upgrades, autoscalers, drain, uninstall, and a real Argo CD
	$(RUN) node test/run.ts --cluster $(TEST_ARGS)

chaos: ## Inject faults continuously on a dedicated node while orders flow; fails if anything is lost; CHAOS_ARGS="--seed 7 --minutes 5"
	$(RUN) node test/cluster/chaos/main.ts $(CHAOS_ARGS)

kind: ## Like `make cluster`, but three kind nodes on Docker, Podman or, as root, packages (DOCKER_HOST, KIND_EXPERIMENTAL_PROVIDER, KIND_NODE_IMAGE)
	$(RUN) node test/cluster/main.ts up kind

kind-down: ## Remove the cluster of `make kind`
	$(RUN) node test/cluster/main.ts down kind

test-kind: ## Run the tests of `make test-cluster` on a kind cluster
	@CROSSDOCK_CLUSTER=kind scripts/bootstrap.sh node test/run.ts --cluster $(TEST_ARGS)

fuzz: ## Feed damaged files of every format to its decoder, for about a minute; FUZZ_ARGS="300 SEED"
	$(RUN) node --no-warnings runtime/formats/fuzz.ts $(FUZZ_ARGS)

clean: ## Remove node_modules and the output of tests and benchmarks; keeps the cache outside the clone
	rm -rf node_modules coverage bench/out build
