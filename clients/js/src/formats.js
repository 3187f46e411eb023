// SPDX-License-Identifier: Apache-2.0
// The keyword `format` of a schema (docs/SPEC.md, section 5).
import {toBytes} from "./encoding.js";

/** @param {string} text */
function isDate(text) {
  if (!/^(?!0000)\d{4}-\d\d-\d\d$/.test(text)) return false;
  return new Date(text).toJSON()?.startsWith(text) ?? false;
}

/** @param {string} text */
const isInstant = (text) =>
  isDate(text.slice(0, 10)) && /^T([01]\d|2[0-3])(:[0-5]\d){2}Z$/.test(text.slice(10));

/** @param {string} text @param {number} decimals */
function isDecimal(text, decimals) {
  const pattern = `^(?!-[0.]*$)-?(0|[1-9]\\d{0,${17 - decimals}})\\.\\d{${decimals}}$`;
  return new RegExp(pattern).test(text);
}

/**
 * Returns the reason if the text does not have the format.  The node checks unknown formats.
 * @param {string} format @param {string} text @returns {string | undefined}
 */
export function findFormatMismatch(format, text) {
  if (format === "date" && !isDate(text)) return "must be a date such as 2027-03-01";
  if (format === "instant" && !isInstant(text))
    return "must be a time in UTC such as 2027-03-01T14:30:00Z";
  if (format === "organisation" && !/^[a-z][a-z0-9_]{0,63}$/.test(text))
    return "must be the id of an organisation";
  if (format === "wallet" && !/^[\w-]{42}[AEIMQUYcgkosw048]$/.test(text))
    return "must be the id of a wallet";
  const decimals = Number(/^decimal:([1-9])$/.exec(format)?.[1]);
  if (decimals && !isDecimal(text, decimals))
    return (
      `must be a number such as 12.${"5".padEnd(decimals, "0")}, with at most 18 digits, ` +
      `and at most ${decimals} after the point`
    );
  if (/^(key$|ref:)/.test(format) && (!/^\P{Cc}+$/u.test(text) || toBytes(text).length > 128))
    return "must have 1 to 128 bytes and no control characters";
}

/** @param {string} decimal */
const toUnits = (decimal) => BigInt(decimal.replace(".", ""));

/**
 * Returns the least and the greatest value, if the schema is that of a decimal with a range.
 * @param {{format?: string, description?: string}} schema @returns {string[] | undefined}
 */
export function readDecimalRange({format = "", description = ""}) {
  const decimals = Number(/^decimal:([1-9])$/.exec(format)?.[1]);
  const range = /^from (\S+) to (\S+)$/.exec(description)?.slice(1);
  if (!decimals || !range?.every((limit) => isDecimal(limit, decimals))) return;
  return toUnits(range[0]) <= toUnits(range[1]) ? range : undefined;
}

/**
 * Returns the reason if a text that has the format of the schema is outside its range.
 * @param {{format?: string, description?: string}} schema @param {string} text
 * @returns {string | undefined}
 */
export function findRangeMismatch(schema, text) {
  const [min, max] = readDecimalRange(schema)?.map(toUnits) ?? [];
  if (min !== undefined && (toUnits(text) < min || toUnits(text) > max))
    return `must be ${schema.description}`;
}
