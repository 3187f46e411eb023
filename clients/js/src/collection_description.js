// SPDX-License-Identifier: Apache-2.0
// What the verifier of a statement takes from the description of a collection, which can be any
// JSON (docs/SPEC.md, section 15, What a statement shows).
/** @import {TableRow, Total} from "./statement_types.js" */
import {partOf, textsIn} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";
import {findFormatMismatch} from "./formats.js";
import {PrivateValue, isEmptyCell, replaceDigests} from "./private_value.js";
import {privateSchema} from "./schema.js";

const YEAR_SECONDS = 31_557_600;
const YEARS_MAX = 100;
const RENAMINGS_MAX = 64;

/** @param {unknown} value @returns {[string, any][]} */
const membersOf = (value) => (isObject(value) ? Object.entries(value) : []);

/** @param {unknown} entry of the collection in a contract */
function readPeriod(entry) {
  const history = partOf(entry, "history");
  if (!isObject(history)) return 0;
  const {years} = history;
  return Number.isInteger(years) && years >= 1 && years <= YEARS_MAX
    ? years * YEAR_SECONDS
    : Infinity;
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

/**
 * Returns nothing for a missing cell.
 * @param {unknown} record @param {number} decimals
 * @param {{name: string, places?: number}[]} addends the members of a column
 */
function readUnits(record, decimals, addends) {
  for (const {name, places = Infinity} of addends) {
    const cell = partOf(record, name);
    const value = cell instanceof PrivateValue ? cell.value : cell;
    if (cell instanceof PrivateValue ? value === null : isEmptyCell(cell)) continue;
    if (places > decimals) return undefined;
    const fits =
      places === 0
        ? Number.isInteger(value)
        : typeof value === "string" && !findFormatMismatch(`decimal:${places}`, value);
    return fits
      ? BigInt(String(value).replace(".", "") + "0".repeat(decimals - places))
      : undefined;
  }
  return 0n;
}

/** @param {(bigint | undefined)[]} cells @param {number} decimals @returns {Total} */
function addUp(cells, decimals) {
  let [sum, missing] = [0n, 0];
  for (const units of cells) {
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
  /** @type {Map<string, string>} */
  #successors = new Map();
  /** The record of the contract, which also has the labels. @type {any} */
  contract;
  /** Each record that has described the collection, the oldest first. @type {any[]} */
  versions = [];
  /** @type {{height: number, seconds: number}[]} */
  periods = [];
  /** By member. `since` is a height. @type {Map<string, {text: string, since: number}>} */
  formulas = new Map();
  /** Those of the running numbers, the newest first. @type {string[]} */
  patterns = [];

  /** @param {string} name @param {any[]} bodies all covered ones of `epochs`, in order */
  constructor(name = "", bodies = []) {
    const entryIn = (/** @type {unknown} */ contract) => partOf(contract, "collections", name);
    for (const {height, value} of bodies.filter((body) => isObject(entryIn(body.value)))) {
      this.periods.push({height, seconds: readPeriod(entryIn(value))});
      if (value.height < this.contract?.height) continue;
      this.contract = value;
      this.versions.push(value);
      this.#addVersion(value.height, entryIn(value));
    }
    /** The description itself. */
    this.entry = entryIn(this.contract) ?? {};
    const {was, removed, defaults} = this.entry;
    this.#storedNames = membersOf(was)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([member, former]) => [member, [...textsIn(former), member]]);
    this.#removed = textsIn(removed);
    this.defaults = new Map(
      membersOf(replaceDigests(structuredClone(defaults), (digest) => new PrivateValue(digest))),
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

  /** @param {unknown} record */
  dropRemoved(record) {
    const members = this.rename(record);
    for (const name of this.#removed) members.delete(name);
    return members;
  }

  /** @param {any} record @returns {any} */
  currentForm(record) {
    const steps = this.#storedNames.length + this.#removed.length + this.defaults.size;
    if (steps === 0 || !isObject(record)) return record;
    const members = this.dropRemoved(record);
    for (const [name, value] of this.defaults) if (!members.has(name)) members.set(name, value);
    return Object.fromEntries(members);
  }

  /** Returns the newest member of the column that has had this name. @param {string} name */
  findColumn(name) {
    let column = name;
    for (let step = 0; step < RENAMINGS_MAX; step++) {
      const next = this.#successors.get(column);
      if (next === undefined) return column;
      column = next;
    }
    return name;
  }

  /** Returns `room` for the member `room_2` that has replaced it. @param {string} member */
  nameColumn(member) {
    const stem = member.replace(/_\d+$/, "");
    return this.findColumn(stem) === member ? stem : member;
  }

  /**
   * Moves the values of former members to their columns, if those are empty.  A record that is no
   * object has one column.
   * @param {unknown} record @returns {Map<string, unknown>}
   */
  joinColumns(record) {
    if (!isObject(record)) return new Map(record === undefined ? [] : [["value", record]]);
    const members = this.rename(record);
    for (const name of [...members.keys()].filter((one) => this.findColumn(one) !== one).sort()) {
      const [column, value] = [this.findColumn(name), members.get(name)];
      const isFree = isEmptyCell(members.get(column));
      if (isFree) members.set(column, value);
      if (isFree || isEmptyCell(value)) members.delete(name);
    }
    return members;
  }

  /** @param {unknown} record in its current form @param {string | undefined} organisation */
  namesOrganisation(record, organisation) {
    return membersOf(record).some(
      ([name, value]) =>
        value === organisation &&
        partOf(this.entry, "schema", "properties", name, "format") === "organisation",
    );
  }

  /** @param {TableRow[]} rows @returns {Record<string, Total>} */
  addUpColumns(rows) {
    const skipped = new Set(["revision", ...textsIn(this.entry.key)]);
    const members = membersOf(partOf(this.entry, "schema", "properties")).map(([name, schema]) => ({
      name,
      places: findDecimals(schema),
      column: this.findColumn(name),
    }));
    /** @type {Map<string, Total>} */
    const totals = new Map();
    for (const {name, places, column} of members) {
      if (places === undefined || column !== name || skipped.has(name)) continue;
      const addends = [{name, places}, ...members.filter((one) => one.column === name)];
      const cells = rows.map(({record, vacancies, isOutdated}) =>
        vacancies.has(name) || (isOutdated && this.formulas.has(name))
          ? undefined
          : readUnits(record, places, addends),
      );
      totals.set(name, addUp(cells, places));
    }
    return Object.fromEntries(totals);
  }

  /** @param {number} height @param {any} entry */
  #addVersion(height, {predecessors, was, schema, replaced, computed, number}) {
    for (const [member, names] of [...membersOf(predecessors), ...membersOf(was)])
      for (const name of textsIn(names)) this.#successors.set(name, member);
    // A change of type can be given up.
    for (const [member] of membersOf(partOf(schema, "properties"))) this.#successors.delete(member);
    for (const [name, next] of membersOf(replaced))
      if (typeof next === "string") this.#successors.set(name, next);
    const earlier = this.formulas;
    this.formulas = new Map();
    for (const [member, text] of membersOf(computed)) {
      const old = earlier.get(member);
      if (typeof text === "string")
        this.formulas.set(member, old?.text === text ? old : {text, since: height});
    }
    if (isObject(number)) this.patterns.unshift(textsIn([number.pattern])[0] || "{0}");
  }
}
