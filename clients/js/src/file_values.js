// SPDX-License-Identifier: Apache-2.0
// The values and schemas of attached files.  No rule checks the schemas in a description.
/** @import {FileDetails, FileLimits, Schema, StoredFile} from "./types.js" */
import {isObject} from "./encoding.js";

export const FILE_ROOT = "@file";

/** @param {unknown} value @returns {value is StoredFile} */
export const isFile = (value) =>
  isObject(value) && typeof value[FILE_ROOT] === "string" && Number.isSafeInteger(value.size);

/**
 * Returns nothing for a private file that is erased or not revealed.
 * @param {StoredFile} file @returns {FileDetails | undefined}
 */
export function fileDetails(file) {
  const details = Object("secret" in file ? file.secret : file);
  const {name, type, sha256} = details;
  return [name, type, sha256].every((text) => typeof text === "string") ? details : undefined;
}

/**
 * Returns nothing if the schema is not that of a file.
 * @param {Schema | undefined} schema @returns {FileLimits | undefined}
 */
export function fileLimits(schema) {
  const {[FILE_ROOT]: root, size, secret} = schema?.properties ?? {};
  if (!root) return;
  const types = typeof root.description === "string" ? root.description.split(",") : [];
  return {bytesMax: Number(size?.maximum ?? Infinity), types, isPrivate: !!secret};
}

/** Many systems give no type for these images. */
const IMAGE_TYPES = new Map(
  Object.entries({
    avif: "avif",
    heic: "heic",
    heif: "heif",
    hif: "heif",
    jfif: "jpeg",
    jpe: "jpeg",
    jxl: "jxl",
    webp: "webp",
  }),
);

/** @param {{name?: string, type?: string}} file @returns {string} */
export function findMediaType({name = "", type}) {
  const image = IMAGE_TYPES.get(/\.(\w+)$/.exec(name)?.[1].toLowerCase() ?? "");
  return type || (image ? `image/${image}` : "application/octet-stream");
}

/** @param {FileLimits} limits @param {string} type */
export const allowsType = ({types}, type) =>
  !types.length ||
  types.some((one) => (one.endsWith("/*") ? type.startsWith(one.slice(0, -1)) : one === type));
