// SPDX-License-Identifier: Apache-2.0
// Asks the node what actions would do.  The node gets only the digests of private arguments.
import {InputError, Sealer, isSealed} from "jotchain";
import {reveal} from "jotchain/disclosures";
import {hasStatus} from "jotchain/errors";
import type {Action, Json, Outcome, Schema} from "jotchain/types";
import {mayRead} from "../state/network";
import {readRecords} from "../state/records";
import {client} from "../state/session";
import {t} from "../texts";
import {asSentence} from "../texts/format";
import {type Cost, countFitting, measure, withGas} from "./batch";
import {isUnreadable} from "./comparison";
import {groupBy} from "./row";

export type Effect = {changes: Outcome["changes"]; refusal?: string; cost?: Cost};
type Call = {sealed: Action; cost: Cost; effect: Effect};
type ValuesByDigest = Map<string, Json>;

/** `plain` is the same value as `sealed`, but with private values instead of digests. */
function collectValues(sealed: unknown, plain: unknown, values: ValuesByDigest) {
  if (plain === undefined) return;
  if (isSealed(sealed)) {
    if (!values.has(sealed[0]["..."])) values.set(sealed[0]["..."], plain as Json);
  } else if (sealed && typeof sealed === "object") {
    for (const [name, part] of Object.entries(sealed))
      collectValues(part, Object(plain)[name], values);
  }
}

async function collectReplacedValues(effects: Effect[], values: ValuesByDigest) {
  const readable = effects.flatMap(({changes}) => changes)
    .filter(({collection, before}) => mayRead(collection) && isUnreadable(before));
  for (const [collection, changes] of groupBy(readable, (change) => change.collection)) {
    const records = await readRecords(collection, changes.map(({key}) => key));
    for (const {key, before} of changes) collectValues(before, records.get(key)?.value, values);
  }
}

async function sealCall(schema: Schema, {action, ...plain}: Action, values: ValuesByDigest) {
  const sealer = new Sealer();
  const sealed: Action = {action, ...await sealer.seal(schema, plain)};
  const cost = measure(sealed, sealer.disclosures);
  if (countFitting([cost]) === 0) throw new InputError(t.import.rowTooLong);
  collectValues(sealed, plain, values);
  return {sealed, cost};
}

async function fillEffects(calls: Call[]) {
  try {
    const {results} = await client.dryRun(calls.map(({sealed}) => sealed), {each: true});
    for (const [index, {effect, cost}] of calls.entries()) {
      const {status, changes, gas, message} = results![index];
      if (status === "applied") Object.assign(effect, {changes, cost: withGas(cost, gas)});
      else effect.refusal = asSentence(message || t.states.refused);
    }
  } catch (error) {
    // The node refuses a dry run that is too expensive.
    if (!hasStatus(error, 413) || calls.length === 1) throw error;
    await fillEffects(calls.slice(0, calls.length / 2));
    await fillEffects(calls.slice(calls.length / 2));
  }
}

/**
 * Returns the effect of each action, with the private values that the user may read.  An action
 * sees the changes of those before it, as far as they fit into one transaction.
 */
export async function dryRun(schema: Schema, actions: Action[]): Promise<Effect[]> {
  const values: ValuesByDigest = new Map();
  const effects = actions.map((): Effect => ({changes: []}));
  const calls: Call[] = [];
  for (const [index, effect] of effects.entries()) {
    try {
      calls.push({...await sealCall(schema, actions[index], values), effect});
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      effect.refusal = error.message;
    }
  }
  while (calls.length > 0)
    await fillEffects(calls.splice(0, countFitting(calls.map(({cost}) => cost))));
  await collectReplacedValues(effects, values);
  return reveal(effects, values);
}
