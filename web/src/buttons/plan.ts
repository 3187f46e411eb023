// SPDX-License-Identifier: Apache-2.0
// Works out what a button would do to each record.  The user sees the plan, and exactly its actions
// are sent.
import type {DesignRecordValues} from "jotchain/api";
import {ArgumentError} from "jotchain/errors";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction, RecordName} from "jotchain/types";
import {checkFirst} from "../bulk/check";
import {poll} from "../bulk/sender";
import {readSeqUnlessPending} from "../bulk/transactions";
import {describeFailure} from "../forms/refusals";
import {makeUpdate, revisionOf} from "../forms/revisions";
import type {TitledRecord} from "../records/action_sheets";
import {readTitledRecords} from "../records/bulk";
import {isSame} from "../records/differences";
import {listFirstStates} from "../registers/rights";
import {scopeOf} from "../registers/scope";
import {showKey} from "../registers/titles";
import {ACTIONS_MAX} from "../state/batch";
import {memberOf} from "../state/descriptions";
import {noteShown} from "../state/doubts";
import {describeDoubt} from "../state/errors";
import {listNextIdentifiers} from "../state/identifiers";
import {listChangeLog} from "../state/records";
import {walletId} from "../state/session";
import {t} from "../texts";
import {formatDay} from "../texts/format";
import {findTypedKey, isEntered} from "./columns";
import {applyCondition} from "./condition";
import {describeExposures} from "./exposures";
import {computeValues, describeCause, labelColumn} from "./formulas";
import {readRun} from "./journal";
import {type LastRow, describeLastRows, readLinkedRows} from "./last_rows";
import {findChanged} from "./progress";
import {findRecentRuns} from "./recent_runs";
import {type Assignment, listAssignments} from "./steps";
import {RUNS, type UsableButton} from "./store";
import {extendTitles} from "./titles";

/** The values by column.  An empty cell is undefined. */
type Cells = Map<string, unknown>;
/** `added` has the new record of each addition, without what the page sets. */
export type Planned = TitledRecord & {
  edits: Cells;
  added: Cells[];
  derived: DesignRecordValues["derived"];
};
/** `isRecent` says that the user can include it, although the button has just run for it. */
export type LeftOut = {key: string; title: string; why: string; isRecent?: boolean};
export type Plan = {
  planned: Planned[];
  /** An interrupted run has already changed these records. */
  done: string[];
  leftOut: LeftOut[];
  /** The first new key of each table whose series the user must confirm. */
  guessedKeys: string[];
  exposures: string[];
  /** The user answers them by confirming the plan. */
  doubts: string[];
  /** For each addition, by the key of the record. */
  lastRows: Map<string, LastRow>[];
  titles: Map<string, string>;
};
/** `calls` has the versions of the functions that the user sees, as `findCalls` returns them. */
export type Job = UsableButton & {
  keys: string[];
  calls: LedgerFunction[];
  /** The user has included these records, although the button has just run for them. */
  repeated?: string[];
};

/** The update is there also without an edit, so that the contract refuses a repetition. */
export function makeActions({id, steps, calls}: Job, planned: Planned): Action[] {
  const {key, stored, shown, edits, added} = planned;
  const [update, ...creates] = calls;
  const changed = [...edits].filter(([name, value]) => !isSame(value, memberOf(shown, name)));
  const rows = steps.add.map(({table, reference}, at) => ({
    action: creates[at].name,
    record: Object.fromEntries(
      [...listFirstStates(table), ...added[at], [reference, key]].filter(
        ([, value]) => value !== undefined,
      ),
    ),
    ...(isRestricted(creates[at].params) && {[READERS]: []}),
  }));
  const notes = creates
    .slice(rows.length)
    .map(() => ({action: RUNS.action, button: id, subject_key: key}));
  return [makeUpdate(update, stored, new Map(changed), {shown}), ...rows, ...notes];
}

/** Returns why the results cannot be used instead, if one of them is missing. */
function fillCells(
  {table, steps}: Job,
  record: TitledRecord,
  {values: results, derived}: Pick<DesignRecordValues, "values" | "derived">,
): Planned | string {
  const missing = results.findIndex(({cause}) => cause);
  if (missing >= 0) {
    const filled = listAssignments(table, steps)[missing];
    return `${labelColumn(filled.table, filled.column)}: ${describeCause(results[missing].cause!)}`;
  }
  const rest = [...results];
  const take = (set: Assignment[]): Cells =>
    new Map(set.map(({column}) => [column, rest.shift()!.value ?? undefined]));
  return {...record, edits: take(steps.set), added: steps.add.map(({set}) => take(set)), derived};
}

type Keys = {give: (all: Planned[]) => void; guessed: string[]};

/** `give` gives the new records their keys, where people would type them. */
async function prepareKeys({steps, keys}: Job, signal: AbortSignal): Promise<Keys> {
  const typed = steps.add.flatMap((addition, at) => {
    const column = findTypedKey(addition);
    return column ? {at, table: addition.table, column} : [];
  });
  const tables = await Promise.all(
    [...Map.groupBy(typed, ({table}) => table)].map(async ([table, additions]) => {
      const request = {column: additions[0].column.name, count: keys.length * additions.length};
      return {additions, series: await listNextIdentifiers(table, request, signal)};
    }),
  );
  function give(all: Planned[]): void {
    for (const {additions, series} of tables) {
      const next = [...series.next];
      for (const {added} of all)
        for (const {at, column} of additions)
          added[at].set(column.name, column.kind === "int" ? Number(next.shift()) : next.shift());
    }
  }
  return {
    give,
    guessed: tables.flatMap(({series}) => (series.needs_agreement ? series.next[0] : [])),
  };
}

/** Returns those of the journal's records that the run has changed, each with its new rows. */
export function readProgress(
  {id, table, steps}: Job,
  keys: string[],
  signal: AbortSignal,
): Promise<Map<string, RecordName[]>> {
  const run = readRun(id);
  const collection = [...new Set([table, ...steps.add.map((one) => one.table)])];
  return findChanged(
    {
      table,
      steps,
      wallet: walletId.value!,
      seen: new Map(keys.map((key) => [key, run.get(key)!])),
      isEntered: (column) => isEntered(table, column),
    },
    (after) => listChangeLog({collection, after, private: false, limit: 500, signal}),
  );
}

class Planner {
  #leftOut = new Map<string, LeftOut>();
  #exposures: string[] = [];
  #doubts: string[] = [];

  constructor(
    private job: Job,
    private addReason: (action: Action) => Action,
    private signal: AbortSignal,
  ) {}

  async plan(): Promise<Plan> {
    const {job, signal} = this;
    await poll(signal, readSeqUnlessPending); // They can be those of an interrupted run.
    const read = await readTitledRecords(job.table, {key: job.keys, signal});
    const records = await extendTitles(job.table, read, signal);
    const {open, done} = await this.#sortByJournal(records);
    const due = await this.#applyCondition(open);
    const [computed, newKeys] = await Promise.all([this.#compute(due), prepareKeys(job, signal)]);
    const dueKeys = computed.map(({key}) => key);
    const linked = await Promise.all(
      job.steps.add.map((one) => readLinkedRows(one, dueKeys, signal)),
    );
    const fresh = this.#skipRecent(computed, await findRecentRuns(job, computed, linked, signal));
    newKeys.give(fresh);
    const planned = await this.#check(fresh);
    newKeys.give(planned); // A refused record leaves no gap.
    const existing = new Set(records.map(({key}) => key));
    for (const key of job.keys.filter((one) => !existing.has(one)))
      this.#leaveOut({key, title: showKey(job.table, key)}, t.forms.deletedMeanwhile);
    const leftOut = job.keys.flatMap((key) => this.#leftOut.get(key) ?? []);
    return {
      planned,
      done,
      leftOut,
      guessedKeys: planned.length > 0 ? newKeys.guessed : [],
      exposures: this.#exposures,
      doubts: this.#doubts,
      lastRows: await Promise.all(
        job.steps.add.map((one, at) => describeLastRows(one, linked[at], signal)),
      ),
      titles: new Map(records.map(({key, title}) => [key, title])),
    };
  }

  /** A record that has changed in another way is left out, because a colleague may have renewed it. */
  async #sortByJournal(records: TitledRecord[]): Promise<{open: TitledRecord[]; done: string[]}> {
    const run = readRun(this.job.id);
    const isOpen = ({key, stored}: TitledRecord): boolean =>
      !run.has(key) || run.get(key) === revisionOf(stored);
    const later = records.filter((one) => !isOpen(one));
    const done = await readProgress(
      this.job,
      later.map(({key}) => key),
      this.signal,
    );
    for (const one of later) if (!done.has(one.key)) this.#leaveOut(one, t.buttons.overtaken);
    return {open: records.filter(isOpen), done: [...done.keys()]};
  }

  /** The update names the revision that was read before, so a later change cannot slip through. */
  async #applyCondition(records: TitledRecord[]): Promise<TitledRecord[]> {
    const {table, steps} = this.job;
    if (!steps.when) return records;
    const keys = records.map(({key}) => key);
    const verdicts = await applyCondition(table, steps.when, keys, this.signal);
    if (!verdicts) throw new Error(t.buttons.condition.isLost);
    return records.flatMap((record) => {
      const verdict = verdicts.get(record.key)!;
      return verdict === "met" ? record : this.#leaveOut(record, t.buttons.condition[verdict]);
    });
  }

  async #compute(records: TitledRecord[]): Promise<Planned[]> {
    const {table, steps} = this.job;
    const keys = records.map(({key}) => key);
    const {values, formulas} = await computeValues(table, steps, keys, this.signal);
    this.#exposures = describeExposures(table, steps, formulas);
    return records.flatMap((record) => {
      const results = values.get(record.key);
      const isCurrent =
        results?.revision === revisionOf(record.stored) ||
        listAssignments(table, steps).length === 0;
      const filled = isCurrent
        ? fillCells(this.job, record, results ?? {values: []})
        : t.buttons.changedWhileRead;
      return typeof filled === "string" ? this.#leaveOut(record, filled) : filled;
    });
  }

  #skipRecent(all: Planned[], runs: Map<string, number>): Planned[] {
    return all.filter(({key, title}) => {
      if (!runs.has(key) || this.job.repeated?.includes(key)) return true;
      const why = t.buttons.recent.ranOn(formatDay(runs.get(key)!));
      this.#leftOut.set(key, {key, title, why, isRecent: true});
      return false;
    });
  }

  /** Returns the records that pass the dry run. */
  async #check(all: Planned[]): Promise<Planned[]> {
    const rows = all.flatMap((planned) => {
      try {
        return {planned, actions: makeActions(this.job, planned).map(this.addReason)};
      } catch (error) {
        return this.#leaveOut(planned, describeFailure(error));
      }
    });
    const rowsMax = Math.floor(ACTIONS_MAX / this.job.calls.length);
    while (rows.length > 0) {
      this.signal.throwIfAborted();
      // oxlint-disable-next-line no-await-in-loop -- each dry run says how many rows it has taken
      for (const {error, doubts = []} of await checkFirst(rows.slice(0, rowsMax), this.job.calls)) {
        const {planned, actions} = rows.shift()!;
        noteShown(actions, doubts);
        this.#doubts.push(...doubts.map((one) => `${planned.title}: ${describeDoubt(one)}`));
        const called = this.job.calls[error instanceof ArgumentError ? error.action : 0];
        if (error) this.#leaveOut(planned, describeFailure(error, scopeOf(called)));
      }
    }
    return all.filter(({key}) => !this.#leftOut.has(key));
  }

  #leaveOut({key, title}: {key: string; title: string}, why: string): [] {
    this.#leftOut.set(key, {key, title, why});
    return [];
  }
}

export const makePlan = (
  job: Job,
  addReason: (action: Action) => Action,
  signal: AbortSignal,
): Promise<Plan> => new Planner(job, addReason, signal).plan();
