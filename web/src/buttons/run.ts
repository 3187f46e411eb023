// SPDX-License-Identifier: Apache-2.0
// Sends the plan of a button, and then issues the certificates.
import type {Action} from "jotchain/types";
import type {Monitor} from "../bulk/progress";
import {awaitRefusals, saveEach} from "../bulk/save_each";
import {type Issuer, prepareIssuer} from "../certificates/issue_ticked";
import {type SavedWording, findWording} from "../documents/store";
import {revisionOf} from "../forms/revisions";
import type {Description} from "../state/changes";
import type {ListedRows} from "../state/documents";
import {linkToList, linkToRecord} from "../state/router";
import {t} from "../texts";
import {noteRecords} from "./journal";
import {type Job, type LeftOut, type Planned, makeActions, readProgress} from "./plan";

/** The steps after the changes.  `obstacles` say why the user cannot take one of them. */
export type FurtherSteps = {issuer?: Issuer; wording?: SavedWording; obstacles: string[]};
export type Issued = {count: number; refused: LeftOut[]; isComplete: boolean};

export async function prepareFurtherSteps(
  {table, steps}: Job,
  signal: AbortSignal,
): Promise<FurtherSteps> {
  const [issuer, wording] = await Promise.all([
    steps.certificate ? prepareIssuer(table) : undefined,
    steps.wording ? findWording(table, steps.wording, signal) : undefined,
  ]);
  return {
    issuer: typeof issuer === "string" ? undefined : issuer,
    wording,
    obstacles: [
      ...(typeof issuer === "string" ? [`${t.buttons.noCertificates} ${issuer}`] : []),
      ...(steps.wording && !wording ? [t.buttons.noWording] : []),
    ],
  };
}

/** Returns the records that are not known to be changed, when blocks have the others. */
export async function saveChanges(
  job: Job,
  all: Planned[],
  addReason: (action: Action) => Action,
  monitor: Monitor,
): Promise<LeftOut[]> {
  const {id, name, table, calls} = job;
  const actions = new Map(all.map((one) => [one.key, makeActions(job, one).map(addReason)]));
  const describe = (count: number): Description =>
    all.length === 1
      ? {title: `${name}: ${all[0].title}`, link: linkToRecord(table, all[0].key)}
      : {title: `${name}: ${t.register.records(count)}`, link: linkToList(table)};
  noteRecords(id, new Map(all.map(({key, stored}) => [key, revisionOf(stored)])));
  const refusals = await awaitRefusals(
    await saveEach(table, actions, describe, {seen: calls, monitor}),
  );
  return all.flatMap(({key, title}) =>
    refusals.has(key) ? {key, title, why: refusals.get(key)!} : [],
  );
}

/** Returns the rows that the run has added, if its letters list only those. */
export async function readAddedRows(
  job: Job,
  changed: string[],
  signal: AbortSignal,
): Promise<ListedRows | undefined> {
  if (!job.steps.only_added) return undefined;
  const added = [...(await readProgress(job, changed, signal)).values()].flat();
  const listKeys = (table: string): string[] =>
    added.filter(({collection}) => collection === table).map(({key}) => key);
  return Object.fromEntries(job.steps.add.map(({table}) => [table, listKeys(table)]));
}

export async function issueCertificates(
  titles: Map<string, string>,
  {issue}: Issuer,
  keys: string[],
  monitor: Monitor,
  signal: AbortSignal,
): Promise<Issued> {
  const {count, unfit, unsaved} = await issue(keys, monitor, signal);
  const refused = [...unsaved, ...unfit].map(({record, why}) => ({
    key: record,
    title: titles.get(record)!,
    why,
  }));
  return {count, refused, isComplete: unsaved.length === 0};
}
