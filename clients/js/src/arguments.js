// SPDX-License-Identifier: Apache-2.0
// Turns what a program passes into the arguments that a function takes.
/** @import {Client} from "./client.js" */
/** @import {Action, LedgerFunction} from "./types.js" */
import {isProtocolAction} from "./actions.js";
import {mayHaveDecimals, padDecimals} from "./decimals.js";
import {isObject} from "./encoding.js";
import {findGeneratedUpdate} from "./generated_update.js";
import {ignoreAbsent, prepareDryRun} from "./readers.js";
import {omitRepeatedValues} from "./repeated_values.js";
import {functionPath} from "./transport.js";

/** @param {Action} call */
const hasReadRecord = ({record}) => isObject(record) && "revision" in record;

/**
 * Returns pairs of a call of the function `name` and its replacement.
 * @param {Client} client @param {string} name @param {Action[]} calls
 * @returns {Promise<[Action, Action][]>}
 */
async function adaptCalls(client, name, calls) {
  /** @type {LedgerFunction | undefined} */
  const called = await client.request(functionPath(name)).catch(ignoreAbsent);
  if (!called) return []; // A dry run explains an unknown function better.
  const own = calls.filter((call) => call.action === name);
  const update = own.some(hasReadRecord) && (await findGeneratedUpdate(client, called));
  const strip = async (/** @type {Action} */ call) => {
    if (!update || !hasReadRecord(call)) return call;
    const read = Object(call.record);
    return {revision: read.revision, ...call, record: await update.stripRecord(client, read)};
  };
  const stripped = await Promise.all(own.map(strip));
  return own.map((call, index) => [call, padDecimals(called.params, stripped[index])]);
}

/**
 * Pads decimals, and lets a generated update take a record as it was read.
 * @param {Client} client @param {Action[]} actions
 */
export async function adaptArguments(client, actions) {
  const calls = actions.filter(
    (call) => !isProtocolAction(call.action) && (hasReadRecord(call) || mayHaveDecimals(call)),
  );
  const names = new Set(calls.map((call) => call.action));
  const pairs = await Promise.all([...names].map((name) => adaptCalls(client, name, calls)));
  const replacements = new Map(pairs.flat());
  return actions.map((call) => replacements.get(call) ?? call);
}

/**
 * Returns the body of a request for a dry run.
 * @param {Client} client @param {string} wallet @param {Action[]} actions @param {boolean} [each]
 */
export async function writeDryRun(client, wallet, actions, each) {
  const adapted = await adaptArguments(client, actions);
  const needed = each ? adapted : await omitRepeatedValues(client, wallet, adapted);
  return {wallet, each, actions: await prepareDryRun(client, wallet, needed)};
}
