// SPDX-License-Identifier: Apache-2.0
// The ledger has `[]` in place of a private value that was emptied or erased.  In JavaScript that is
// true, so a program gets null.
/** @import {Client} from "./client.js" */
/** @import {Schema} from "./types.js" */
import {isObject} from "./encoding.js";
import {requestContractsOf} from "./generated_update.js";
import {privateSchema} from "./schema.js";

/** @param {unknown} value */
const isCleared = (value) => Array.isArray(value) && value.length === 0;

/** @param {unknown} value @returns {boolean} */
const hasCleared = (value) =>
  isCleared(value) || (typeof value === "object" && Object.values(value ?? {}).some(hasCleared));

/** @param {Schema | undefined} schema @param {any} value @returns {any} */
function replaceCleared(schema, value) {
  if (!schema) return value;
  const plain = privateSchema(schema) ?? schema;
  if (isCleared(value)) return (plain.type ?? "array") === "array" ? value : null;
  if (Array.isArray(value)) return value.map((item) => replaceCleared(plain.items, item));
  if (!isObject(value)) return value;
  const members = Object.entries(value);
  return Object.fromEntries(
    members.map(([name, member]) => [name, replaceCleared(plain.properties?.[name], member)]),
  );
}

/** An earlier version can have a member under a former name.
 * @param {Client} client @param {string} collection @returns {Promise<Schema>} */
async function requestSchema(client, collection) {
  const contracts = await requestContractsOf(client, collection);
  const owner = contracts.find(({retired}) => !retired) ?? contracts.at(0);
  const {schema = {}, was = {}} = Object(Object(owner).collections?.[collection]);
  const former = Object.entries(was).flatMap(([name, names]) =>
    names.map((/** @type {string} */ one) => [one, schema.properties?.[name]]),
  );
  return {...schema, properties: {...Object.fromEntries(former), ...schema.properties}};
}

/**
 * Changes the records that these members of the holders have.
 * @param {Client} client @param {string} collection @param {Record<string, any>[]} holders
 */
export async function nullCleared(client, collection, holders, names = ["value"]) {
  if (!holders.some((holder) => names.some((name) => hasCleared(holder[name])))) return;
  const schema = await requestSchema(client, collection);
  for (const holder of holders)
    for (const name of names)
      if (name in holder) holder[name] = replaceCleared(schema, holder[name]);
}
