// SPDX-License-Identifier: Apache-2.0
// The ledger has one spelling for each decimal.  This module finds it, and never rounds.
/** @import {Schema} from "./types.js" */
import {isObject} from "./encoding.js";
import {privateSchema} from "./schema.js";

/** @param {unknown} value @returns {boolean} */
export function mayHaveDecimals(value) {
  if (typeof value === "string") return /^-?\d+(\.\d+)?$/.test(value);
  return (Array.isArray(value) || isObject(value)) && Object.values(value).some(mayHaveDecimals);
}

/** @param {string} text @param {number} places */
function pad(text, places) {
  const [, whole, fraction = ""] =
    new RegExp(`^(-?\\d+)(?:\\.(\\d{1,${places}})0*)?$`).exec(text) ?? [];
  if (!whole) return text;
  const padded = `${whole}.${fraction.padEnd(places, "0")}`;
  return /[1-9]/.test(padded) ? padded : padded.replace("-", "");
}

/**
 * Returns a copy in which decimals have the places of their schema.  It leaves wrong values to the
 * Sealer.
 * @param {Schema | undefined} schema @param {unknown} value @returns {any}
 */
export function padDecimals(schema, value) {
  if (!schema) return value;
  const {items, properties, format = ""} = privateSchema(schema) ?? schema;
  if (Array.isArray(value)) return value.map((item) => padDecimals(items, item));
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([name, part]) => [name, padDecimals(properties?.[name], part)]),
    );
  const places = Number(/^decimal:([1-9])$/.exec(format)?.[1]);
  return places && typeof value === "string" ? pad(value, places) : value;
}
