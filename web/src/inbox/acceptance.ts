// SPDX-License-Identifier: Apache-2.0
// Makes the one transaction that accepts an entry.
import {RefusedError, hasStatus} from "jotchain/errors";
import type {Action} from "jotchain/types";
import {describeCreation} from "../forms/call";
import {warnOfLeftOut} from "../forms/left_out";
import {describeRefusal} from "../forms/refusals";
import {type Description, save} from "../state/changes";
import {waitUntil} from "../state/wait_until";
import {describeCollection, isNumbered} from "../state/descriptions";
import {notify} from "../state/events";
import {linkToRecord, navigate} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {type Entry, readEntry} from "./entries";
import {Correction, Creation, type Write} from "./writes";

type Step = {write: Write; action: Action};

const withColumn = (action: Action, name: string, value: unknown): Action => ({
  ...action,
  record: {...(action.record as object), [name]: value},
});

async function explainConflict(error: unknown, number: string): Promise<never> {
  if (!hasStatus(error, 409)) throw error;
  const entry = await readEntry(number);
  notify([":inbox"]);
  if (entry && !entry.claimed) throw error;
  throw new Error(`${t.inbox.notSaved} ${entry ? t.inbox.acceptedFirst : t.inbox.gone}`);
}

function describe({write, action}: Step): Description {
  const {collection} = write;
  if (write instanceof Creation)
    return describeCreation(write.call.called, collection, action.record);
  const {key, title} = write.record;
  return {
    title: t.forms.corrected(title),
    link: linkToRecord(collection, key),
    records: [{collection, key}],
  };
}

async function send({mark, number}: Entry, steps: Step[]): Promise<void> {
  const last = steps.at(-1)!;
  const change = await save(
    steps.map(({action}) => action),
    {...describe(last), mark},
    steps.map(({write}) => write.call!.called),
  ).catch((error: unknown) => {
    // The first of two actions has passed its dry run, so a colleague was faster.
    if (error instanceof RefusedError && steps.length > 1 && error.failure.action === 0)
      throw new Error(`${describeRefusal(error.failure)} ${t.inbox.tryAgain}`);
    return explainConflict(error, number);
  });
  const created = steps.filter(({write}) => write instanceof Creation);
  if (created.includes(last)) void warnOfLeftOut(last.write.collection, change, created.length - 1);
  void waitUntil(() => !change.isOpen).then(() => notify([":inbox"]));
  navigate("#inbox");
}

/** Passes the valid action to `next`.  Returns false if a field shows a fault instead. */
const submit = (write: Write, next: (action: Action) => Promise<unknown>): Promise<unknown> =>
  write.call!.submit((entered) => next(write instanceof Correction ? write.action : entered));

/**
 * Returns the key of the record, and the action that gives it exactly this key.  So if a colleague
 * takes a running number first, the transaction is refused, and refers to no wrong record.
 */
async function tryLinked(write: Write, action: Action): Promise<[string, Action]> {
  const {failure, changes = []} = await client.dryRun(action);
  if (failure) throw new RefusedError(failure);
  if (write instanceof Correction) return [write.record.key, action];
  const {key} = changes.find(({collection}) => collection === write.collection)!;
  if (!isNumbered(write.collection)) return [key, action];
  const [name] = describeCollection(write.collection).key;
  const isInteger = write.call.draft.find(["record", name])?.kind === "int";
  return [key, withColumn(action, name, isInteger ? Number(key) : key)];
}

const changesRecord = (write?: Write): write is Write =>
  write instanceof Creation || !!write?.taken.value.length;

/** Returns false if a field shows a fault instead.  A new `own` record refers to `linked`. */
export async function acceptEntry(entry: Entry, own?: Write, linked?: Write): Promise<unknown> {
  function finish(earlier: Step[], key?: string): Promise<unknown> {
    if (!changesRecord(own)) return send(entry, earlier);
    const refers = own instanceof Creation && key !== undefined;
    return submit(own, (action) =>
      send(entry, [
        ...earlier,
        {write: own, action: refers ? withColumn(action, entry.linked!.reference, key) : action},
      ]),
    );
  }
  const present = linked instanceof Correction ? linked.record.key : undefined;
  if (changesRecord(linked))
    return submit(linked, async (entered) => {
      const [key, action] = await tryLinked(linked, entered);
      return finish([{write: linked, action}], key);
    });
  if (!changesRecord(own)) throw new Error(t.inbox.nothingTicked);
  return finish([], present);
}
