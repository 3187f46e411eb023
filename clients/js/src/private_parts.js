// SPDX-License-Identifier: Apache-2.0
import {isObject} from "./encoding.js";

/**
 * Whether a schema is that of a private value, or has a part that is.  It need not be valid.
 * @param {unknown} schema @returns {boolean}
 */
export function hasPrivatePart(schema) {
  if (!isObject(schema)) return false;
  const parts = isObject(schema.properties) ? schema.properties : {};
  return "..." in parts || [schema.items, ...Object.values(parts)].some(hasPrivatePart);
}
