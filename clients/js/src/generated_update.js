// SPDX-License-Identifier: Apache-2.0
// The action `update` of a collection (docs/CONTRACTS.md, "Generated actions").
/** @import {Client} from "./client.js" */
/** @import {Contract, LedgerFunction, Schema} from "./types.js" */
import {findDigests} from "./disclosures.js";
import {hashText, toBytes} from "./encoding.js";
import {isSameValue, restoreCleared} from "./private_value.js";

const RECORD_KEY_BYTES_MAX = 128;

/** @typedef {Record<string, any>} Members */

export class GeneratedUpdate {
  /** @param {string} collection @param {Members} contract @param {Schema} params */
  constructor(collection, contract, params) {
    this.collection = collection;
    /** @type {string} */
    this.contract = contract.name;
    /**
     * The description of the collection.
     * @type {{key: string[], schema: Schema, was: Record<string, string[]>, removed: string[],
     *   defaults: Members, readers: string[]}}
     */
    this.entry = {
      key: [],
      schema: {},
      was: {},
      removed: [],
      defaults: {},
      readers: [],
      ...contract.collections[collection],
    };
    /** The members that the action takes. */
    this.members = new Map(Object.entries(params.properties?.record?.properties ?? {}));
  }

  /** @param {Members} record */
  async makeKey(record) {
    const parts = this.entry.key.map((name) => record[name]);
    if (parts.length === 1) return String(parts[0]);
    const text = JSON.stringify(parts);
    return toBytes(text).length > RECORD_KEY_BYTES_MAX ? hashText(text) : text;
  }

  /**
   * Returns the members under their present names, without removed ones.  A present name takes
   * precedence, because the caller has added it.
   * @param {Members} record
   */
  rename(record) {
    const members = {...record};
    for (const [member, former] of Object.entries(this.entry.was)) {
      const found = [member, ...former].find((name) => Object.hasOwn(members, name));
      for (const name of former) delete members[name];
      if (found) members[member] = record[found];
    }
    for (const name of this.entry.removed) delete members[name];
    return members;
  }

  /**
   * Takes a record that was read, and leaves out what the contract sets itself.  If the caller has
   * changed such a member, it stays, so that the action is refused.
   * @param {Client} client @param {Members} record @returns {Promise<Members>}
   */
  async stripRecord(client, record) {
    const {revision, ...given} = this.rename(record);
    const fixed = [
      ...new Set(["owner", ...Object.keys(this.entry.schema.properties ?? {})]),
    ].filter((name) => Object.hasOwn(given, name) && !this.members.has(name));
    if (fixed.length === 0) return given;
    let present = await this.#read(client, given, false);
    const isChanged = (/** @type {string} */ name) =>
      !isSameValue(restoreCleared(given[name], present[name]), present[name]);
    if (fixed.some((name) => findDigests(present[name]).length > 0 && isChanged(name)))
      present = await this.#read(client, given, true);
    // With another revision, the contract reports the conflict.
    for (const name of fixed)
      if (present.revision !== revision || !isChanged(name)) delete given[name];
    return given;
  }

  /** @param {Client} client @param {Members} record @param {boolean} isPrivate */
  async #read(client, record, isPrivate) {
    const key = await this.makeKey(record);
    const stored = await client.record(this.collection, key, {private: isPrivate, raw: true});
    return {...this.entry.defaults, ...this.rename(Object(stored))};
  }
}

/**
 * Returns the contracts that describe a collection.
 * @param {Client} client @param {string} collection @returns {Promise<Contract[]>}
 */
export const requestContractsOf = async (client, collection) =>
  (await client.request(`/v1/contracts?collection=${encodeURIComponent(collection)}`)).contracts;

/** Returns nothing for any other function. @param {Client} client @param {LedgerFunction} called */
export async function findGeneratedUpdate(client, called) {
  const owner = called.contract?.name;
  for (const used of owner ? called.collections : []) {
    const contract = (await requestContractsOf(client, used)).find(({name}) => name === owner);
    const action = Object(contract?.description).actions?.[called.name];
    if (contract && action)
      return action.verb === "update"
        ? new GeneratedUpdate(action.collection, contract, called.params)
        : undefined;
  }
  return undefined;
}
