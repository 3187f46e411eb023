import type { Client } from "./client.js";
import type * as T from "./types.js";
/**
 * Throws the ApiError that an upload of this size would get now.
 * @param {Client} client @param {number} size @param {T.Abortable} options @returns {Promise<void>}
 */
export declare const checkRoom: (client: Client, size: number, { signal }?: T.Abortable) => Promise<void>;
/**
 * Returns the value for the argument of an action.  The node deletes the file unless a transaction
 * names it in time.
 * @template {T.StoredFile} [V=T.StoredFile]
 * @param {Client} client @param {Blob | Uint8Array} content @param {T.UploadOptions} options
 * @returns {Promise<V>}
 */
export declare function uploadFile<V extends T.StoredFile = T.StoredFile>(client: Client, content: Blob | Uint8Array, options: T.UploadOptions): Promise<V>;
/**
 * Returns the content of a file in a record, after it has checked its hash.
 * @param {Client} client @param {T.StoredFile} file @param {T.DownloadOptions} options
 * @returns {Promise<Uint8Array>}
 */
export declare function downloadFile(client: Client, file: T.StoredFile, options?: T.DownloadOptions): Promise<Uint8Array>;
