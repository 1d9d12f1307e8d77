apiVersion: v2
name: crossdock
description: B2B integrations for a distribution business, declared in YAML and run on RabbitMQ, with every document tracked.
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.29.0-0"
keywords: [rabbitmq, edi, integration, operator]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Seamless Upgrades
