// SPDX-License-Identifier: Apache-2.0
// A private value that is submitted again would be stored twice, and would remove a sign-off.
// docs/SPEC.md, "Repeated values", says when a client leaves it out instead.
/** @import {Client} from "./client.js" */
/** @import {Action, PrivateItem, Schema} from "./types.js" */
import {findDigests, revealAnswer} from "./disclosures.js";
import {isObject} from "./encoding.js";
import {ApiError} from "./errors.js";
import {findGeneratedUpdate} from "./generated_update.js";
import {isSameValue} from "./private_value.js";
import {findOrganisation, hasPrivateValues} from "./readers.js";
import {READERS, findArgument, isRestricted, listReaderSources} from "./schema.js";
import {apiPath, functionPath} from "./transport.js";

/** The node limits the size of a request. */
const KEY_CHARACTERS_MAX = 3_000;

/** @typedef {Record<string, any>} Members */
/** @typedef {{stored: Members, shown: Members, items: Record<string, PrivateItem>}} KnownRecord */

/** @param {Client} client @param {string} collection @param {string[]} keys */
async function readRecords(client, collection, keys) {
  /** @type {string[][]} */
  const batches = [[]];
  for (const key of keys) {
    if (encodeURIComponent(batches[0].join()).length > KEY_CHARACTERS_MAX) batches.unshift([]);
    batches[0].push(key);
  }
  /** @type {Map<string, KnownRecord>} */
  const records = new Map();
  const read = async (/** @type {string[]} */ batch) => {
    const query = {key: batch, limit: batch.length};
    const page = await client.request(apiPath("private", collection), {query});
    const shown = (await revealAnswer(page)).records;
    for (const [index, {key, value}] of page.records.entries())
      records.set(key, {stored: value, shown: shown[index].value, items: page.private});
  };
  await Promise.all(batches.map(read));
  return records;
}

/** @param {Schema} params @param {Action} call @param {Members} stored */
function changesReaders(params, call, stored) {
  return listReaderSources(params).some(({argument, member}) => {
    const named = findArgument(call, argument);
    if (!argument || (named === undefined && member)) return false;
    return named !== findArgument({record: stored}, argument);
  });
}

/**
 * @param {Schema} params @param {Action} call @param {KnownRecord} record
 * @param {unknown[]} named the organisation of the sender, and those that the record names
 * @returns {Action}
 */
function omitInCall(params, call, {stored, shown, items}, named) {
  // The contract refuses the action if the record has another revision by then.
  if (call.revision !== stored.revision || changesReaders(params, call, stored)) return call;
  const readers = new Set(
    isRestricted(params) ? [named, call[READERS]].flat().filter(Boolean) : [],
  );
  const stays = (/** @type {string} */ digest) => {
    const {disclosure, organisations = []} = items[digest] ?? {};
    const isReader = (/** @type {string} */ id) => readers.has(id);
    return disclosure && organisations.length === readers.size && organisations.every(isReader);
  };
  const given = /** @type {Members} */ (call.record);
  const needed = new Set([params.properties?.record.required, given.remove_files].flat());
  const isRepeated = (/** @type {string} */ name) => {
    const digests = findDigests(stored[name]);
    return digests.length > 0 && digests.every(stays) && isSameValue(given[name], shown[name]);
  };
  const rest = Object.entries(given).filter(([name]) => needed.has(name) || !isRepeated(name));
  return {...call, record: Object.fromEntries(rest)};
}

/**
 * Returns pairs of a call of the function `name` and its replacement.
 * @param {Client} client @param {string} sender @param {string} name @param {Action[]} calls
 * @returns {Promise<[Action, Action][]>}
 */
async function omitInCalls(client, sender, name, calls) {
  const called = await client.request(functionPath(name));
  const {params} = called;
  const own = calls.filter(
    (call) => call.action === name && hasPrivateValues(params, {record: call.record}),
  );
  const update = own.length > 0 && (await findGeneratedUpdate(client, called));
  if (!update) return [];
  const keys = await Promise.all(own.map((call) => update.makeKey(Object(call.record))));
  const records = await readRecords(client, update.collection, keys);
  const organisation = isRestricted(params) && (await findOrganisation(client, sender));
  return own.map((call, index) => {
    const record = records.get(keys[index]);
    const named = [organisation, ...update.entry.readers.map((member) => record?.stored[member])];
    return [call, record ? omitInCall(params, call, record, named) : call];
  });
}

/** A sender who cannot read the records can still write. @param {unknown} error */
function ignoreRefusal(error) {
  if (!(error instanceof ApiError)) throw error;
  return [];
}

/**
 * Returns the actions without the private values that their generated updates only repeat.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export async function omitRepeatedValues(client, sender, actions) {
  const calls = actions.filter((call) => isObject(call.record) && "revision" in call);
  const names = new Set(calls.map((call) => call.action));
  const pairs = await Promise.all(
    [...names].map((name) => omitInCalls(client, sender, name, calls).catch(ignoreRefusal)),
  );
  const replacements = new Map(pairs.flat());
  return actions.map((call) => replacements.get(call) ?? call);
}
