// SPDX-License-Identifier: Apache-2.0
// Reads the description of a contract from the records of a proof (docs/SPEC.md, section 14).
import {partOf} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";

/** @typedef {{get(collection: string, key: string): any, listKeys(collection: string): string[]}} Records */

/** Of two values that are no objects, the first one counts. @param {any} first @param {any} next @returns {any} */
function merge(first, next) {
  if (Array.isArray(first) && Array.isArray(next)) return [...first, ...next];
  if (!isObject(first) || !isObject(next)) return first === undefined ? next : first;
  return Object.fromEntries(
    [...Object.keys(first), ...Object.keys(next)].map((name) => [
      name,
      merge(partOf(first, name), partOf(next, name)),
    ]),
  );
}

export class ProvenContract {
  #records;
  #name;
  #isWhole;
  /** In the shape of a whole contract.  Of one in parts, it has those of the proof. @type {any} */
  description;

  /** @param {Records} records @param {string} collection one that the contract owns */
  constructor(records, collection) {
    const {contract, part} = records.get("epochs", `collection.${collection}`);
    this.#records = records;
    this.#name = contract;
    this.#isWhole = part === undefined;
    const others = records
      .listKeys("epochs")
      .flatMap((key) => (key.startsWith("collection.") ? this.#findPart(key) : []));
    this.description = this.#isWhole
      ? records.get("epochs", `contract.${contract}`)
      : [...new Set([part, ...others])]
          .map((id) => records.get("epochs", `contract.part.${id}`))
          .reduce((joined, next) => merge(joined, next));
  }

  /** Only the record of a collection proves that a part is the present one. @param {string} key */
  #findPart(key) {
    const {contract, part} = this.#records.get("epochs", key);
    return contract === this.#name && part ? [part] : [];
  }

  /**
   * Throws if the proof leaves out what the contract says about a collection.  A signer could
   * otherwise hide that a column is renamed or removed.
   * @param {string} collection
   */
  requireDescribed(collection) {
    if (!this.#isWhole && !partOf(this.description, "collections", collection))
      this.#records.get("epochs", `collection.${collection}`);
  }
}
