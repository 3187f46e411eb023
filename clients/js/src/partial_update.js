// SPDX-License-Identifier: Apache-2.0
// Changes some members of a record.  The generated update keeps private members and files that it
// is not given, but needs the other ones again.
/** @import {Client} from "./client.js" */
/** @import {Members} from "./generated_update.js" */
/** @import {Action, FollowOptions, Schema, SubmitOptions} from "./types.js" */
import {ArgumentError, InputError} from "./errors.js";
import {fileLimits} from "./file_values.js";
import {GeneratedUpdate, requestContractsOf} from "./generated_update.js";
import {hasPrivatePart} from "./private_parts.js";
import {isEmptyCell, restoreCleared} from "./private_value.js";
import {privateSchema} from "./schema.js";
import {apiPath, functionPath} from "./transport.js";

/** @param {Client} client @param {string} collection */
async function findAction(client, collection) {
  for (const contract of await requestContractsOf(client, collection)) {
    for (const [action, about] of Object.entries(Object(contract.description).actions ?? {}))
      if (!contract.retired && about.verb === "update" && about.collection === collection)
        return {action, contract};
  }
  throw new InputError(
    `No contract has a generated update for ${collection}. Check the name, or use \`submit\`.`,
  );
}

/** @param {Schema} schema */
const isKept = (schema) => hasPrivatePart(schema) || !!fileLimits(schema.items ?? schema);

/** @param {GeneratedUpdate} update @param {Members} record @param {string} name */
function emptyMember({entry, members}, record, name) {
  const schema = members.get(name) ?? {};
  const isOptional = !entry.schema.required?.includes(name);
  if (isOptional && fileLimits(schema))
    record.remove_files = [...(record.remove_files ?? []), name];
  else if (isOptional && !isKept(schema) && !(name in entry.defaults)) record[name] = null;
  else if (schema.type === "array" && (isOptional || !privateSchema(schema))) record[name] = [];
  else throw new ArgumentError(["record", name], "cannot be empty");
}

/** @typedef {{name: string, presence: string, replaces: string, successor: string}} Column */

/**
 * @param {Client} client @param {string} contract @param {string} collection
 * @returns {Promise<Map<string, Column>>}
 */
async function requestColumns(client, contract, collection) {
  /** @type {{tables: {name: string, columns: Column[]}[]}} */
  const {tables} = await client.request(apiPath("registers", contract));
  const columns = tables.find(({name}) => name === collection)?.columns ?? [];
  return new Map(columns.map((column) => [column.name, column]));
}

/** `[]` empties a private value too, unless it only repeats the stored one.
 * @param {Schema} schema @param {unknown} value @param {unknown} stored */
function isEmptying(schema, value, stored) {
  if (value === null) return true;
  const isRepeated = Array.isArray(stored) && isEmptyCell(stored);
  return isEmptyCell(value) && !isRepeated && (privateSchema(schema)?.type ?? "array") !== "array";
}

/**
 * While the type of a column changes, its value can be in the column that it replaces.  So emptying
 * includes that one, and a required column needs a value in one of the two.
 * @param {GeneratedUpdate} update @param {Map<string, Column>} columns @param {Members} present
 * @param {Members} record @param {string} name
 */
function emptyColumn(update, columns, present, record, name) {
  const {replaces = "", successor = ""} = columns.get(name) ?? {};
  const isChecked = (/** @type {string} */ one) =>
    columns.get(one)?.presence.startsWith("required");
  const isNeeded =
    isChecked(name) ||
    (isChecked(successor) && isEmptyCell(record[successor] ?? present[successor]));
  const hasOld = !isEmptyCell(present[replaces]);
  if (isNeeded && (hasOld || !isEmptyCell(present[name])))
    throw new ArgumentError(["record", name], "cannot be empty");
  if (hasOld && !update.members.has(replaces))
    throw new ArgumentError(["record", name], `has a value in ${replaces} that no update removes`);
  if (hasOld) emptyMember(update, record, replaces);
  if (name in present || name in update.entry.defaults) emptyMember(update, record, name);
}

/** @param {GeneratedUpdate} update @param {Members} present */
const copyPublicMembers = ({members}, present) =>
  Object.fromEntries(
    Object.entries(present).filter(
      ([name]) => members.has(name) && !isKept(members.get(name) ?? {}),
    ),
  );

/** A public member that is to be emptied becomes null.
 * @param {Client} client @param {GeneratedUpdate} update @param {Members} present
 * @param {Members} record @param {string[]} names */
async function emptyColumns(client, update, present, record, names) {
  if (names.length === 0) return;
  const columns = await requestColumns(client, update.contract, update.collection);
  for (const name of names) emptyColumn(update, columns, present, record, name);
}

/** @param {unknown} value @returns {boolean} */
const hasNull = (value) =>
  value === null || (typeof value === "object" && Object.values(value).some(hasNull));

/**
 * Returns the argument `record` of a call, with the public members that it does not name, and
 * without those that it empties.
 * @param {Client} client @param {GeneratedUpdate} update @param {Action} call
 * @param {Members} [earlier] the record of a call before it, which makes the revision that it names
 * @returns {Promise<Members>}
 */
export async function completeRecord(client, update, call, earlier) {
  const given = Object(call.record);
  const isUnnamed = (/** @type {string} */ name) => given[name] === undefined;
  const unnamed = [...update.members].filter(
    ([name, schema]) => isUnnamed(name) && name !== "remove_files" && !isKept(schema),
  );
  if (update.entry.key.some(isUnnamed) || (unnamed.length === 0 && !hasNull(given))) return given;
  const stored = await client.record(update.collection, await update.makeKey(given), {raw: true});
  const present = {...update.rename(Object(stored)), ...earlier};
  const kept = unnamed.map(([name]) => name).filter((name) => (present[name] ?? null) !== null);
  if (kept.length > 0 && !earlier && Number(call.revision) > present.revision)
    throw new ArgumentError(["record", kept[0]], "is missing, and the node lacks this revision");
  /** @type {Members} */
  const record = Object.fromEntries(kept.map((name) => [name, present[name]]));
  const emptied = [];
  for (const [name, value] of Object.entries(restoreCleared(given, present))) {
    if (value === null && update.members.has(name)) emptied.push(name);
    else if (value !== undefined) record[name] = value;
  }
  await emptyColumns(client, update, present, record, emptied);
  return Object.fromEntries(
    Object.entries(record).filter(([name, value]) => value !== null || !update.members.has(name)),
  );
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
  const {params} = await client.request(functionPath(action));
  const update = new GeneratedUpdate(collection, contract, params);
  const stored = await client.record(collection, key, {raw: true});
  if (!stored) throw new InputError(`The collection ${collection} has no record ${key}.`);
  const present = update.rename(Object(stored));
  const record = copyPublicMembers(update, present);

  const keys = Object.fromEntries(update.entry.key.map((name) => [name, present[name]]));
  const given =
    changes.revision === undefined
      ? followRenames(update, changes)
      : await update.stripRecord(client, {...keys, ...changes});
  const emptied = [];
  for (const [name, value] of Object.entries(restoreCleared(given, present))) {
    if (value === undefined) continue;
    const schema = update.members.get(name);
    if (!schema || (Object.hasOwn(keys, name) && value !== keys[name]))
      throw new ArgumentError(["record", name], `is not a member that ${action} can change`);
    if (isEmptying(schema, value, present[name])) emptied.push(name);
    else record[name] = value;
  }
  await emptyColumns(client, update, present, record, emptied);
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
