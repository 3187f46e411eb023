// SPDX-License-Identifier: Apache-2.0
// Turns what a program passes into the arguments that a function takes.
/** @import {Client} from "./client.js" */
/** @import {Action, LedgerFunction} from "./types.js" */
import {isProtocolAction} from "./actions.js";
import {mayHaveDecimals, padDecimals} from "./decimals.js";
import {isObject} from "./encoding.js";
import {findGeneratedUpdate} from "./generated_update.js";
import {completeRecord} from "./partial_update.js";
import {ignoreAbsent, prepareDryRun} from "./readers.js";
import {omitRepeatedValues} from "./repeated_values.js";
import {functionPath} from "./transport.js";

/** @param {Action} call */
const hasReadRecord = ({record}) => isObject(record) && "revision" in record;

/** @param {Action} call */
const mayBeUpdate = (call) => hasReadRecord(call) || (isObject(call.record) && "revision" in call);

/**
 * Returns pairs of a call of the function `name` and its replacement.
 * @param {Client} client @param {string} name @param {Action[]} calls @param {boolean} [isExact]
 * @returns {Promise<[Action, Action][]>}
 */
async function adaptCalls(client, name, calls, isExact) {
  /** @type {LedgerFunction | undefined} */
  const called = await client.request(functionPath(name)).catch(ignoreAbsent);
  if (!called) return []; // A dry run explains an unknown function better.
  const own = calls.filter((call) => call.action === name);
  const update = !isExact && own.some(mayBeUpdate) && (await findGeneratedUpdate(client, called));
  /** @type {Map<string, Promise<Action>>} by the key and the revision that they make */
  const made = new Map();
  const adapted = own.map((given) => {
    if (!update || !mayBeUpdate(given)) return given;
    const read = Object(given.record);
    const revision = given.revision ?? read.revision;
    const identify = (/** @type {number} */ step) =>
      JSON.stringify([update.entry.key.map((member) => read[member]), Number(revision) + step]);
    const earlier = made.get(identify(0));
    const adapt = async () => {
      const record = hasReadRecord(given) ? await update.stripRecord(client, read) : read;
      const call = {...given, revision, record};
      const before = earlier && {
        ...Object.fromEntries([...update.members.keys()].map((member) => [member, null])),
        ...Object((await earlier).record),
      };
      return {...call, record: await completeRecord(client, update, call, before)};
    };
    return made.set(identify(1), adapt()).get(identify(1));
  });
  return (await Promise.all(adapted)).map((call, at) => [
    own[at],
    padDecimals(called.params, call),
  ]);
}

/**
 * Pads decimals.  A generated update can have a record as it was read, or only some of its members.
 * @param {Client} client @param {Action[]} actions @param {boolean} [isExact]
 */
export async function adaptArguments(client, actions, isExact) {
  const calls = actions.filter(
    (call) =>
      !isProtocolAction(call.action) && ((!isExact && mayBeUpdate(call)) || mayHaveDecimals(call)),
  );
  const names = new Set(calls.map((call) => call.action));
  const pairs = await Promise.all(
    [...names].map((name) => adaptCalls(client, name, calls, isExact)),
  );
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
