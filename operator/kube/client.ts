/**
 * The operator's Kubernetes API client: typed errors, a deadline on every call, server-side apply with one field
 * manager, deletes with preconditions, and watches with an inactivity timeout.
 */
import { StringDecoder } from 'node:string_decoder';
import type { KubeConfig } from '@kubernetes/client-node';
import { errorFromAnswer, errorFromEvent, KubeError } from './errors.ts';
import { HangingWrites } from './hanging.ts';
import { Transport, unavailable } from './transport.ts';
import { apiVersion, type KubeList, type KubeObject, type ObjectMeta, type ResourceType } from './types.ts';

export const FIELD_MANAGER = 'crossdock';
const PAGE = 500;
const DEADLINE_MS = 15_000;

export interface ClientOptions {
  /** Loads the configuration; called again after a 401. */
  load: () => KubeConfig;
  /** Deadline per call, in ms. Watches have their own timeouts. */
  deadlineMs?: number;
  /** Metrics callback, called after every request. `code` is the HTTP status, or 0 if there was no response. */
  onCall?: (verb: string, plural: string, code: number) => void;
}
/** Throws unless this process may write now. Returns the time in ms within which a write must finish. */
export type Fence = () => number;

export interface Selector {
  namespace?: string;
  labelSelector?: string;
  fieldSelector?: string;
}
export interface WatchOptions extends Selector {
  resourceVersion: string;
  /** The server ends the watch after this. */
  timeoutSeconds: number;
  /** The connection is considered dead after this long without data. */
  inactivityMs: number;
  signal: AbortSignal;
}
export interface WatchEvent<T> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK';
  object: T;
}
/** An object to apply. Including `uid` keeps the apply from recreating an object that was deleted in the meantime. */
export type Applied = Omit<Partial<KubeObject>, 'metadata'> & { metadata: ObjectMeta };
/** An object to create. It needs a name or a generateName. */
export type Created = Omit<Applied, 'metadata'> & { metadata: Partial<ObjectMeta> };

export class KubeClient {
  readonly #transport: Transport;
  readonly #deadlineMs: number;
  readonly #onCall: NonNullable<ClientOptions['onCall']>;
  readonly #fence: Fence | undefined;
  readonly #hanging: HangingWrites | undefined;

  constructor(options: ClientOptions, shared?: { transport: Transport; fence: Fence }) {
    this.#transport = shared?.transport ?? new Transport(options);
    this.#fence = shared?.fence;
    this.#hanging = shared && new HangingWrites(shared.fence);
    this.#deadlineMs = options.deadlineMs ?? DEADLINE_MS;
    this.#onCall = options.onCall ?? (() => {});
  }

  /** Returns a variant of this client whose writes check the fence first and time out before it expires. */
  fenced(fence: Fence): KubeClient {
    const options = { load: () => unreachable(), deadlineMs: this.#deadlineMs, onCall: this.#onCall };
    return new KubeClient(options, { transport: this.#transport, fence });
  }

  get<T extends KubeObject>(type: ResourceType, namespace: string | undefined, name: string): Promise<T> {
    return this.#call('get', type, 'GET', path(type, namespace, name));
  }

  /**
   * Lists all pages, starting over if the continue token expires. `keep` trims each object as its page arrives, so that
   * thousands of full objects are never in memory at once.
   */
  async list<T extends KubeObject>(
    type: ResourceType,
    selector: Selector = {},
    keep: (object: T) => T = (object) => object,
  ): Promise<KubeList<T>> {
    const kind = { apiVersion: apiVersion(type), kind: type.kind };
    const items: T[] = [];
    let token = '';
    let restarts = 0;
    for (;;) {
      const query = { ...selectorQuery(selector), limit: `${PAGE}`, ...(token && { continue: token }) };
      try {
        const page = await this.#call<KubeList<T>>(
          'list',
          type,
          'GET',
          path(type, selector.namespace, undefined, query),
        );
        for (const item of page.items) items.push(keep({ ...kind, ...item }));
        token = page.metadata.continue ?? '';
        if (!token) return { metadata: page.metadata, items };
      } catch (error) {
        if (!token || !(error instanceof KubeError) || error.reason !== 'Gone' || ++restarts > 3) throw error;
        items.length = 0;
        token = '';
      }
    }
  }

  create<T extends KubeObject>(type: ResourceType, object: Created): Promise<T> {
    const body = JSON.stringify({ apiVersion: apiVersion(type), kind: type.kind, ...object });
    const query = { fieldManager: FIELD_MANAGER };
    return this.#write('create', type, 'POST', path(type, object.metadata.namespace, undefined, query), body);
  }

  /**
   * Forced server-side apply: takes ownership of the fields sent, and removes those that were sent before but not now.
   */
  apply<T extends KubeObject>(type: ResourceType, object: Applied, manager = FIELD_MANAGER): Promise<T> {
    return this.#apply(type, object, undefined, manager);
  }

  applyStatus<T extends KubeObject>(type: ResourceType, object: Applied): Promise<T> {
    return this.#apply(type, object, 'status');
  }

  /** Merges into the object whoever wrote it, replacing lists as a whole. With metadata.resourceVersion, a compare-and-set. */
  merge(type: ResourceType, object: Applied): Promise<unknown> {
    const where = path(type, object.metadata.namespace, object.metadata.name, { fieldManager: FIELD_MANAGER });
    return this.#write('patch', type, 'PATCH', where, JSON.stringify(object), 'application/merge-patch+json');
  }

  /** Merge-patches the status regardless of field ownership. Lists are replaced whole, and null removes a field. */
  mergeStatus(type: ResourceType, { metadata, status }: Applied & { status: object }): Promise<unknown> {
    const { name, namespace, uid } = metadata;
    const where = path(type, namespace, name, { fieldManager: FIELD_MANAGER }, 'status');
    const body = JSON.stringify({ metadata: { uid }, status });
    return this.#write('patch-status', type, 'PATCH', where, body, 'application/merge-patch+json');
  }

  /** Replaces the whole object. With metadata.resourceVersion, this is a compare-and-set. */
  replace<T extends KubeObject>(type: ResourceType, object: Applied): Promise<T> {
    const body = JSON.stringify({ apiVersion: apiVersion(type), kind: type.kind, ...object });
    const where = path(type, object.metadata.namespace, object.metadata.name, { fieldManager: FIELD_MANAGER });
    return this.#write('update', type, 'PUT', where, body);
  }

  /** Rejects with Conflict if a precondition fails, and with NotFound if the object is already gone. */
  delete(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    preconditions: { uid?: string; resourceVersion?: string } = {},
  ): Promise<unknown> {
    const body = JSON.stringify({
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      preconditions,
      propagationPolicy: 'Background',
    });
    return this.#write('delete', type, 'DELETE', path(type, namespace, name), body);
  }

  /**
   * Yields events until the server ends the watch. Throws KubeError on an ERROR event, an error status, a malformed
   * line, a lost connection or the inactivity timeout.
   */
  async *watch<T extends KubeObject>(type: ResourceType, options: WatchOptions): AsyncGenerator<WatchEvent<T>> {
    const what = `WATCH ${type.plural}`;
    const silence = new AbortController();
    const alarm = setTimeout(
      () => silence.abort(new DOMException('silent for too long', 'TimeoutError')),
      options.inactivityMs,
    );
    const query = {
      ...selectorQuery(options),
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: options.resourceVersion,
      timeoutSeconds: `${options.timeoutSeconds}`,
    };
    let code = 0;
    try {
      const signal = AbortSignal.any([options.signal, silence.signal]);
      const answer = await this.#transport.exchange({
        method: 'GET',
        path: path(type, options.namespace, undefined, query),
        signal,
      });
      code = answer.statusCode;
      if (code !== 200) throw errorFromAnswer(code, await answer.body.text(), header(answer, 'retry-after'), what);
      const decoder = new StringDecoder('utf8');
      let rest = '';
      for await (const chunk of answer.body) {
        alarm.refresh();
        const lines = (rest + decoder.write(chunk as Buffer)).split('\n');
        rest = lines.pop()!;
        for (const line of lines) if (line) yield parseEvent<T>(line, what);
      }
    } catch (error) {
      throw unavailable(error, what);
    } finally {
      clearTimeout(alarm);
      this.#onCall('watch', type.plural, code);
      silence.abort();
    }
  }

  /** A GET outside the resource types, such as `/readyz`. */
  async raw(where: string): Promise<string> {
    const answer = await this.#transport.exchange({
      method: 'GET',
      path: where,
      signal: AbortSignal.timeout(this.#deadlineMs),
    });
    const text = await answer.body.text();
    if (answer.statusCode >= 400) throw errorFromAnswer(answer.statusCode, text, undefined, `GET ${where}`);
    return text;
  }

  async close(): Promise<void> {
    await this.#transport.close();
  }

  #apply<T extends KubeObject>(
    type: ResourceType,
    object: Applied,
    subresource: 'status' | undefined,
    fieldManager = FIELD_MANAGER,
  ): Promise<T> {
    const { name, namespace } = object.metadata;
    const body = asYaml({ ...object, apiVersion: apiVersion(type), kind: type.kind });
    const where = path(type, namespace, name, { fieldManager, force: 'true' }, subresource);
    const verb = subresource ? 'apply-status' : 'apply';
    return this.#write(verb, type, 'PATCH', where, body, 'application/apply-patch+yaml');
  }

  async #write<T>(
    verb: string,
    type: ResourceType,
    method: 'POST' | 'PATCH' | 'PUT' | 'DELETE',
    where: string,
    body: string,
    contentType = 'application/json',
  ): Promise<T> {
    const left = this.#fence?.() ?? this.#deadlineMs;
    // Check the fence again just before sending: getting credentials can be slow, and this process may be suspended
    // meanwhile.
    const payload = { body, contentType, ...(this.#fence && { mayBegin: this.#fence }) };
    const deadlineMs = Math.min(left, this.#deadlineMs);
    const write = () => this.#call<T>(verb, type, method, where, payload, deadlineMs);
    const namespace = /\/namespaces\/([^/]+)\//.exec(where)?.[1];
    return this.#hanging?.guard(`${verb} ${type.plural}`, namespace, deadlineMs, write) ?? write();
  }

  async #call<T>(
    verb: string,
    type: ResourceType,
    method: 'GET' | 'POST' | 'PATCH' | 'PUT' | 'DELETE',
    where: string,
    payload: { body?: string; contentType?: string; mayBegin?: Fence } = {},
    deadlineMs = this.#deadlineMs,
  ): Promise<T> {
    const what = `${verb} ${where.split('?')[0]}`;
    let code = 0;
    try {
      const answer = await this.#transport.exchange({
        method,
        path: where,
        ...payload,
        signal: AbortSignal.timeout(Math.max(1, Math.floor(deadlineMs))),
      });
      code = answer.statusCode;
      const text = await answer.body.text();
      if (code >= 300) throw errorFromAnswer(code, text, header(answer, 'retry-after'), what);
      return JSON.parse(text) as T;
    } catch (error) {
      throw unavailable(error, what);
    } finally {
      this.#onCall(verb, type.plural, code);
    }
  }
}

function path(
  type: ResourceType,
  namespace: string | undefined,
  name?: string,
  query: Record<string, string> = {},
  subresource?: string,
): string {
  const root = type.group ? `/apis/${type.group}/${type.version}` : `/api/${type.version}`;
  const scope = type.namespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : '';
  const object = name === undefined ? '' : `/${encodeURIComponent(name)}`;
  const search = new URLSearchParams(query).toString();
  return `${root}${scope}/${type.plural}${object}${subresource ? `/${subresource}` : ''}${search && `?${search}`}`;
}

/**
 * JSON that means the same when it is read as YAML, as the body of an apply is. YAML refuses some characters unless they are escaped, treats
 * others as line breaks, and has no way to write half of a surrogate pair, which shortening a text can leave behind.
 */
function asYaml(object: object): string {
  const json = JSON.stringify(object, (_, value) => (typeof value === 'string' ? value.toWellFormed() : value));
  return json.replace(
    /[\u007f-\u009f\u2028\u2029\ufffe\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function selectorQuery({ labelSelector, fieldSelector }: Selector): Record<string, string> {
  return { ...(labelSelector && { labelSelector }), ...(fieldSelector && { fieldSelector }) };
}

function parseEvent<T>(line: string, what: string): WatchEvent<T> {
  const event = JSON.parse(line) as { type: string; object: T };
  if (event.type === 'ERROR') throw errorFromEvent(event.object, what);
  return event as WatchEvent<T>;
}

function header(answer: { headers: Record<string, string | string[] | undefined> }, name: string): string | undefined {
  const value = answer.headers[name];
  return Array.isArray(value) ? value[0] : value;
}

function unreachable(): never {
  throw new Error('a fenced client shares its transport');
}
