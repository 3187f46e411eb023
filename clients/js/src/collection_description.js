// SPDX-License-Identifier: Apache-2.0
// What the verifier of a statement takes from the description of a collection, which can be any
// JSON (docs/SPEC.md, section 15, What a statement shows).
/** @import {Total} from "./statement_types.js" */
import {partOf, textsIn} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";
import {findFormatMismatch} from "./formats.js";
import {PrivateValue, isSameValue, replaceDigests} from "./private_value.js";
import {privateSchema} from "./schema.js";

const YEAR_SECONDS = 31_557_600;

/** @param {unknown} value @returns {[string, any][]} */
const membersOf = (value) => (isObject(value) ? Object.entries(value) : []);

/** @param {unknown} entry of the collection in a contract */
function readPeriod(entry) {
  const history = partOf(entry, "history");
  if (!isObject(history)) return 0;
  return Number.isInteger(history.years) ? history.years * YEAR_SECONDS : Infinity;
}

/** Returns nothing for a member without a total. @param {any} schema */
function findDecimals(schema) {
  let plain;
  try {
    plain = privateSchema(schema) ?? schema;
  } catch {
    return undefined;
  }
  if (plain.type === "integer") return 0;
  return Number(/^decimal:([1-9])$/.exec(textsIn([plain.format]).join())?.[1]) || undefined;
}

/** Returns nothing for a missing cell. @param {any} cell @param {number} decimals */
function readUnits(cell, decimals) {
  const isPrivate = cell instanceof PrivateValue;
  const value = isPrivate ? cell.value : cell;
  if (isPrivate ? value === null : cell === undefined || isSameValue(cell, [])) return 0n;
  if (decimals === 0) return Number.isInteger(value) ? BigInt(value) : undefined;
  const isDecimal = typeof value === "string" && !findFormatMismatch(`decimal:${decimals}`, value);
  return isDecimal ? BigInt(value.replace(".", "")) : undefined;
}

/** @param {unknown[]} cells @param {number} decimals @returns {Total} */
function addUp(cells, decimals) {
  let [sum, missing] = [0n, 0];
  for (const cell of cells) {
    const units = readUnits(cell, decimals);
    if (units === undefined) missing++;
    else sum += units;
  }
  if (missing > 0) return {missing};
  const digits = String(sum < 0n ? -sum : sum).padStart(decimals + 1, "0");
  const text = decimals ? `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}` : digits;
  return {sum: sum < 0n ? `-${text}` : text};
}

export class CollectionDescription {
  /** @type {[string, string[]][]} */
  #storedNames;
  #removed;
  #defaults;

  /** @param {string} name @param {any[]} contracts all covered values of `epochs`, in order */
  constructor(name = "", contracts = []) {
    const entryIn = (/** @type {unknown} */ contract) => partOf(contract, "collections", name);
    const describing = contracts.filter((contract) => isObject(entryIn(contract)));
    /** The record of the contract, which also has the labels. */
    this.contract = describing.sort((a, b) => a.height - b.height).at(-1);
    /** The longest that any version has declared, so that a later one cannot explain a gap. */
    this.keepSeconds = describing.reduce(
      (most, one) => Math.max(most, readPeriod(entryIn(one))),
      0,
    );
    /** The description itself. */
    this.entry = entryIn(this.contract) ?? {};
    const {was, removed, defaults} = this.entry;
    this.#storedNames = membersOf(was)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([member, former]) => [member, [...textsIn(former), member]]);
    this.#removed = textsIn(removed);
    this.#defaults = membersOf(
      replaceDigests(structuredClone(defaults), (digest) => new PrivateValue(digest)),
    );
  }

  /** Returns the members under their current names, also removed ones. @param {unknown} record */
  rename(record) {
    const members = new Map(membersOf(record));
    for (const [member, names] of this.#storedNames) {
      const values = names.filter((name) => members.has(name)).map((name) => members.get(name));
      for (const name of names) members.delete(name);
      if (values.length > 0) members.set(member, values[0]);
    }
    return members;
  }

  /** @param {any} record @returns {any} */
  currentForm(record) {
    const steps = this.#storedNames.length + this.#removed.length + this.#defaults.length;
    if (steps === 0 || !isObject(record)) return record;
    const members = this.rename(record);
    for (const name of this.#removed) members.delete(name);
    for (const [name, value] of this.#defaults) if (!members.has(name)) members.set(name, value);
    return Object.fromEntries(members);
  }

  /** @param {unknown[]} records in their current form @returns {Record<string, Total>} */
  addUpColumns(records) {
    const skipped = ["revision", ...textsIn(this.entry.key)];
    const schemas = membersOf(partOf(this.entry, "schema", "properties"));
    return Object.fromEntries(
      schemas.flatMap(([member, schema]) => {
        const decimals = skipped.includes(member) ? undefined : findDecimals(schema);
        return decimals === undefined
          ? []
          : [
              [
                member,
                addUp(
                  records.map((record) => partOf(record, member)),
                  decimals,
                ),
              ],
            ];
      }),
    );
  }
}
