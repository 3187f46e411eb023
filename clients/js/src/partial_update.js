// SPDX-License-Identifier: Apache-2.0
// Changes some members of a record.  The generated update keeps private members and files that it
// is not given, but needs the other ones again.
/** @import {Client} from "./client.js" */
/** @import {Members} from "./generated_update.js" */
/** @import {Action, FollowOptions, Schema, SubmitOptions} from "./types.js" */
import {ArgumentError, InputError} from "./errors.js";
import {fileLimits} from "./file_values.js";
import {GeneratedUpdate} from "./generated_update.js";
import {privateSchema} from "./schema.js";
import {apiPath} from "./transport.js";

/** @param {Client} client @param {string} collection */
async function findAction(client, collection) {
  for (const contract of await client.contracts()) {
    for (const [action, about] of Object.entries(Object(contract.description).actions ?? {}))
      if (!contract.retired && about.verb === "update" && about.collection === collection)
        return {action, contract};
  }
  throw new InputError(
    `No contract has a generated update for ${collection}. Check the name, or use \`submit\`.`,
  );
}

/** @param {Schema} schema @returns {boolean} */
const hasPrivatePart = ({items, properties = {}}) =>
  "..." in properties || (items ? [items] : Object.values(properties)).some(hasPrivatePart);

/** @param {Schema} schema */
const isKept = (schema) => hasPrivatePart(schema) || !!fileLimits(schema.items ?? schema);

/** @param {GeneratedUpdate} update @param {Members} record @param {string} name */
function emptyMember({entry, members}, record, name) {
  const schema = members.get(name) ?? {};
  const isOptional = !entry.schema.required?.includes(name);
  if (isOptional && fileLimits(schema))
    record.remove_files = [...(record.remove_files ?? []), name];
  else if (isOptional && !isKept(schema) && !(name in entry.defaults)) delete record[name];
  else if (schema.type === "array" && (isOptional || !privateSchema(schema))) record[name] = [];
  else throw new ArgumentError(["record", name], "cannot be empty");
}

/**
 * Changes with a removed name, or with two names of one member, keep their names and are refused.
 * @param {GeneratedUpdate} update @param {Members} changes
 */
function followRenames(update, changes) {
  const renamed = update.rename(changes);
  return Object.keys(renamed).length === Object.keys(changes).length ? renamed : changes;
}

/**
 * Returns the action that `updateRecord` submits.
 * @param {Client} client @param {string} collection @param {string} key @param {Members} changes
 * @param {{reason?: string}} options @returns {Promise<Action>}
 */
export async function prepareUpdate(client, collection, key, changes, {reason} = {}) {
  const {action, contract} = await findAction(client, collection);
  const {params} = await client.request(apiPath("functions", action));
  const update = new GeneratedUpdate(collection, contract, params);
  const stored = await client.record(collection, key);
  if (!stored) throw new InputError(`The collection ${collection} has no record ${key}.`);
  const present = update.rename(Object(stored));
  /** @type {Members} */
  const record = {};
  for (const [name, schema] of update.members)
    if (Object.hasOwn(present, name) && !isKept(schema)) record[name] = present[name];

  const keys = Object.fromEntries(update.entry.key.map((name) => [name, present[name]]));
  const given =
    changes.revision === undefined
      ? followRenames(update, changes)
      : await update.stripRecord(client, {...keys, ...changes});
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined) continue;
    if (!update.members.has(name) || (Object.hasOwn(keys, name) && value !== keys[name]))
      throw new ArgumentError(["record", name], `is not a member that ${action} can change`);
    if (value !== null) record[name] = value;
    else if (name in present || name in update.entry.defaults) emptyMember(update, record, name);
  }
  const revision = changes.revision ?? present.revision;
  return {action, record, revision, ...(reason !== undefined && {reason})};
}

/**
 * Changes only the given members, and returns the transaction as `follow` does.  `null` empties a
 * member.  If `changes` has a `revision`, the record must still have it.
 * @param {Client} client @param {string} collection @param {string} key @param {Members} changes
 * @param {{reason?: string} & Omit<SubmitOptions, "idempotencyKey"> & FollowOptions} options
 */
export async function updateRecord(client, collection, key, changes, options = {}) {
  const action = await prepareUpdate(client, collection, key, changes, options);
  return client.submitAndFollow(action, options);
}
