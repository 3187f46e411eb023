// SPDX-License-Identifier: Apache-2.0
// Uploads and downloads attached files.  WebCrypto hashes only whole buffers, so a file is held in
// memory.
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */
import {toBytes, toHex} from "./encoding.js";
import {
  ArgumentError,
  InputError,
  SignedOutError,
  WrongOrganisationError,
  verify,
} from "./errors.js";
import {
  FILE_ROOT,
  allowsType,
  findMediaType,
  fileDetails,
  fileLimits,
  isFile,
} from "./file_values.js";
import {isRestricted} from "./schema.js";
import {apiPath, functionPath} from "./transport.js";

const FILE_BYTES_MAX = 2_000_000_000;
const NAME_BYTES_MAX = 255;
const FETCH_SECONDS = 600;
/** `fetch` does not tell whether an upload is silent or slow. */
const SLOWEST_BYTES_PER_SECOND = 10_000;

/** @param {Uint8Array} bytes */
const hashBytes = async (bytes) =>
  toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", /** @type {BufferSource} */ (bytes))));

/** @param {number} size */
function checkMemory(size) {
  if (size > FILE_BYTES_MAX)
    throw new InputError("This library handles files of up to 2 GB. Use the command `jotchain`.");
}

/** @param {Client} client @param {string[]} readers */
async function checkOrganisation(client, readers) {
  if (!client.login) throw new SignedOutError("Nobody is signed in. Call `signIn` first.");
  const {organisation: own} = await client.member(client.login.wallet);
  const {organisation} = await client.request("/v1/status");
  if (!own || ![own, ...readers].includes(organisation))
    throw new WrongOrganisationError(
      "This node may not read the file, so it was not sent. " + "Use a node of your organisation.",
    );
}

/**
 * Checks a file against the argument that will take it, and returns whether it must be private.
 * @param {Client} client @param {T.UploadOptions} options
 * @param {{size: number, type: string}} file
 */
async function checkArgument(client, {action, argument = "", readers = [], signal}, file) {
  /** @type {T.LedgerFunction} */
  const {params} = await client.request(functionPath(String(action)), {signal});
  const path = argument.split(".");
  /** @type {T.Schema | undefined} */
  let schema = params;
  for (const step of path)
    for (schema = schema?.properties?.[step]; schema?.items;) schema = schema.items;
  const limits = fileLimits(schema);
  if (!limits) throw new ArgumentError(path, "takes no file");
  if (file.size > limits.bytesMax)
    throw new ArgumentError(path, `must have at most ${limits.bytesMax} bytes`);
  if (!allowsType(limits, file.type))
    throw new ArgumentError(path, `must have the media type ${limits.types.join(" or ")}`);
  if (limits.isPrivate && isRestricted(params)) await checkOrganisation(client, readers);
  return limits.isPrivate;
}

/**
 * Only XMLHttpRequest reports the progress of an upload.
 * @param {(bytes: number) => void} onProgress @returns {T.ClientOptions["fetch"]}
 */
const fetchWithProgress =
  (onProgress) =>
  (url, {headers, body, signal}) =>
    new Promise((resolve, reject) => {
      const request = new XMLHttpRequest();
      request.open("POST", url);
      for (const [name, value] of new Headers(headers)) request.setRequestHeader(name, value);
      request.upload.addEventListener("progress", ({loaded}) => onProgress(loaded));
      request.addEventListener("loadend", () =>
        request.status
          ? resolve(new Response(request.responseText || null, {status: request.status}))
          : reject(new Error("The upload has failed.")),
      );
      signal?.addEventListener("abort", () => request.abort());
      request.send(/** @type {XMLHttpRequestBodyInit} */ (body));
    });

/**
 * Throws the ApiError that an upload of this size would get now.
 * @param {Client} client @param {number} size @param {T.Abortable} options @returns {Promise<void>}
 */
export const checkRoom = (client, size, {signal} = {}) =>
  client.request("/v1/files", {query: {size}, signal});

/**
 * Returns the value for the argument of an action.  The node deletes the file unless a transaction
 * names it in time.
 * @template {T.StoredFile} [V=T.StoredFile]
 * @param {Client} client @param {Blob | Uint8Array} content @param {T.UploadOptions} options
 * @returns {Promise<V>}
 */
export async function uploadFile(client, content, options) {
  const {name = Object(content).name, signal, onProgress} = options;
  const type = findMediaType({name, type: options.type || Object(content).type})
    .split(";")[0]
    .trim()
    .toLowerCase();
  const size = content instanceof Uint8Array ? content.length : content.size;
  if (!name || toBytes(name).length > NAME_BYTES_MAX || /\p{Cc}/u.test(name))
    throw new InputError("A file needs a name of 1 to 255 bytes without control characters.");
  if (!size) throw new InputError("An empty file cannot be attached.");
  if (!options.action && options.private === undefined)
    throw new InputError("Pass the options `action` and `argument`, or `private`.");
  const isPrivate = options.action
    ? await checkArgument(client, options, {size, type})
    : options.private;
  checkMemory(size);
  await checkRoom(client, size, {signal});
  const body =
    content instanceof Uint8Array ? content : new Uint8Array(await content.arrayBuffer());
  const value = await client.request("/v1/files", {
    query: {private: isPrivate ? 1 : undefined},
    body,
    signal,
    timeoutSeconds: 60 + size / SLOWEST_BYTES_PER_SECOND,
    fetch: onProgress && "XMLHttpRequest" in globalThis ? fetchWithProgress(onProgress) : undefined,
  });
  const details = isFile(value) && value.size === size && fileDetails(value);
  verify(
    details && details.sha256 === (await hashBytes(body)),
    "The node has stored another content. Try again, or use another node.",
  );
  Object.assign(details, {name, type}); // A proxy could log them in a query.
  return /** @type {V} */ (value);
}

/**
 * Returns the content of a file in a record, after it has checked its hash.
 * @param {Client} client @param {T.StoredFile} file @param {T.DownloadOptions} options
 * @returns {Promise<Uint8Array>}
 */
export async function downloadFile(client, file, options = {}) {
  const {signal, onProgress, retrySeconds = FETCH_SECONDS} = options;
  const details = isFile(file) && fileDetails(file);
  if (!details)
    throw new InputError("This is no file, or it is private and erased or not revealed.");
  checkMemory(file.size);
  const mismatch = "The file does not have the hash in its record. Use another node.";
  /** @param {AsyncIterable<Uint8Array>} pieces */
  async function read(pieces) {
    const bytes = new Uint8Array(Math.max(file.size, 0));
    let size = 0;
    for await (const piece of pieces) {
      verify(size + piece.length <= bytes.length, mismatch);
      bytes.set(piece, size);
      size += piece.length;
      onProgress?.(size);
    }
    return bytes.subarray(0, size);
  }
  const bytes = await client.request(apiPath("files", file[FILE_ROOT]), {
    query: {size: file.size},
    headers: details.key ? {"File-Key": details.key} : {},
    read,
    signal,
    retrySeconds,
  });
  verify(bytes.length === file.size && (await hashBytes(bytes)) === details.sha256, mismatch);
  return bytes;
}
