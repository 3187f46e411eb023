// SPDX-License-Identifier: Apache-2.0
/** @import {ClientOptions, RequestOptions} from "./types.js" */
import {canonicalJson, isObject} from "./encoding.js";
import {
  ApiError, InputError, JotchainError, NetworkError, VerificationError, hasStatus, verify,
} from "./errors.js";
import {backoffSeconds, sleep} from "./time.js";

const ANSWER_CHARACTERS_MAX = 128 << 20;

/** A URL removes the parts "." and "..", even if they are encoded. @param {string} part */
export const fitsInPath = (part) => !/^\.{0,2}$/.test(part);

/** Returns the path of an endpoint.  A part can contain slashes. @param {string[]} parts */
export function apiPath(...parts) {
  if (!parts.every(fitsInPath))
    throw new InputError('A URL cannot name "", "." or "..". Use `list` with the option `key`.');
  return `/v1/${parts.map(encodeURIComponent).join("/")}`;
}

/** The source of a large contract would be most of the answer. @param {string} name */
export const functionPath = (name) => `${apiPath("functions", name)}?source=false`;

/** @param {Record<string, unknown>} query */
function formatQuery(query) {
  const pairs = Object.entries(query).flatMap(([name, values]) => [values ?? []].flat()
    .map((value) => `${encodeURIComponent(name)}=${encodeURIComponent(String(value))}`));
  return pairs.length ? `?${pairs.join("&")}` : "";
}

/** @param {RequestOptions} options @returns {RequestInit} */
function describeRequest({body, token, headers}) {
  headers = {...headers, ...token && {Authorization: `Bearer ${token}`}};
  if (body === undefined) return {headers};
  if (body instanceof Uint8Array) {
    headers["Content-Type"] = "application/octet-stream";
    return {method: "POST", headers, body: /** @type {BodyInit} */ (body)};
  }
  const isToken = typeof body === "string";
  headers["Content-Type"] = isToken ? "application/jwt" : "application/json";
  return {method: "POST", headers, body: isToken ? body : canonicalJson(body)};
}

/** @param {Response} response */
async function* readBytes(response) {
  const reader = response.body?.getReader();
  for (let bytes; (bytes = (await reader?.read())?.value);) yield bytes;
}

/** @param {AsyncIterable<Uint8Array>} pieces */
async function* readText(pieces) {
  const decoder = new TextDecoder();
  for await (const bytes of pieces) yield decoder.decode(bytes, {stream: true});
}

/** @param {AsyncIterable<string>} pieces */
async function readDocument(pieces) {
  let text = "";
  for await (const piece of pieces) {
    text += piece;
    verify(text.length <= ANSWER_CHARACTERS_MAX,
      "The answer is larger than 128 MiB. Ask for less.");
  }
  return parseAnswer(text);
}

/** @param {string} text */
export function parseAnswer(text) {
  try {
    return JSON.parse(text);
  } catch {
    throw new VerificationError("The answer is not JSON. Check the address of the node.");
  }
}

/** @param {Response} response */
async function readProblem(response) {
  const problem = await readDocument(readText(readBytes(response)))
    .catch(() => {});  // Proxies send HTML.
  return new ApiError({...isObject(problem) && problem, status: response.status},
    Number(response.headers.get("Retry-After")) || 0);
}

/** Sends requests to one origin.  It follows no redirects, so credentials stay there. */
export class Transport {
  #options;
  #prefix;

  /** @param {string} url @param {ClientOptions} options */
  constructor(url, options) {
    const {origin, protocol, hostname, pathname} = new URL(url);
    const isLoopback = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
    if (protocol !== "https:" && !(protocol === "http:" && isLoopback))
      throw new InputError(`Others could read the connection to ${url}. Use https://.`);
    /** @readonly */
    this.origin = origin;
    this.#prefix = pathname.replace(/\/+$/, "");  // under which a proxy serves the node
    this.#options = options;
  }

  /**
   * Returns the document.  Repeats the request while the node is busy.
   * @param {string} path @param {RequestOptions} options
   */
  async request(path, options = {}) {
    const deadline = Date.now() + 1000 * (options.retrySeconds ?? this.#options.retrySeconds ?? 60);
    for (let failures = 0; ; ++failures) {
      try {
        return await (options.read?.(this.#streamBytes(path, options)) ??
          readDocument(this.stream(path, options)));
      } catch (error) {
        // The node may have closed an idle connection just when a GET was sent on it.
        const mayBeClosed = error instanceof NetworkError && !options.body && failures === 0;
        // After a proxy's 502, the node may have done what a body asked for.
        const isLostRead = hasStatus(error, 502) && !options.body;
        if (!mayBeClosed && !isLostRead && !hasStatus(error, 429, 503)) throw error;
        const requested = error instanceof ApiError ? error.retryAfterSeconds : 0;
        const seconds = Math.max(requested, backoffSeconds(failures));
        if (Date.now() + 1000 * seconds > deadline) throw error;
        await sleep(seconds, options.signal);
      }
    }
  }

  /**
   * Sends a request once, and yields the text of the answer as it arrives.
   * @param {string} path @param {RequestOptions} options
   */
  stream(path, options) {
    return readText(this.#streamBytes(path, options));
  }

  /** @param {string} path @param {RequestOptions} options */
  async* #streamBytes(path, options) {
    const {signal, timeoutSeconds = this.#options.timeoutSeconds ?? 30} = options;
    signal?.throwIfAborted();
    const controller = new AbortController();
    const abort = () => controller.abort();
    signal?.addEventListener("abort", abort);
    let timer = setTimeout(abort, 1000 * timeoutSeconds);
    let isComplete = false;
    try {
      for await (const piece of readBytes(await this.#send(path, options, controller.signal))) {
        clearTimeout(timer);
        yield piece;
        controller.signal.throwIfAborted();
        timer = setTimeout(abort, 1000 * timeoutSeconds);
      }
      isComplete = true;
    } catch (cause) {
      signal?.throwIfAborted();
      throw cause instanceof JotchainError ? cause : new NetworkError(
        `${this.origin} does not answer. Check that the node runs, and its certificate.`, {cause});
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
      if (!isComplete) abort();
    }
  }

  /** @param {string} path @param {RequestOptions} options @param {AbortSignal} signal */
  async #send(path, options, signal) {
    // Otherwise the path could continue the name of the host.
    if (!path.startsWith("/")) throw new InputError(`The path ${path} must begin with a slash.`);
    const send = this.#options.fetch ?? options.fetch ?? fetch;
    const query = formatQuery(options.query ?? {});
    const body = options.hidesQuery ? {query: query.slice(1)} : options.body;
    const response = await send(this.origin + this.#prefix + path + (options.hidesQuery ? "" : query),
      {...describeRequest({...options, body}), signal, cache: "no-store", redirect: "error"});
    if (!response.ok) throw await readProblem(response);
    return response;
  }
}
