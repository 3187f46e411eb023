// SPDX-License-Identifier: Apache-2.0
// Saves any number of rows.  Most work is one transaction, and is saved as a form saves it.  If the
// node does not take it as one, dry runs check the rows, and the sender saves those that pass.
//
// A dry run sees only its own rows and the blocks.  So the rows that it refuses are checked again
// when the others are saved, until none passes.
import {toBytes} from "jotchain/encoding";
import {ApiError, ArgumentError, RefusedError, SignedOutError} from "jotchain/errors";
import type {Accepted, LedgerFunction, RecordName} from "jotchain/types";
import {describeFailure} from "../forms/refusals";
import {staySignedIn} from "../state/activity";
import {ACTIONS_MAX, countFitting, measure, sumCosts} from "../state/batch";
import {type Change, type Description, save, sendInTurn, track} from "../state/changes";
import {answerDoubts} from "../state/doubts";
import {describeDoubts} from "../state/errors";
import {findFunction, network} from "../state/network";
import {isInTerminal, walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/transfer";
import {checkFirst} from "./check";
import type {Monitor} from "./progress";
import type {BulkRow} from "./rows";
import {Sender, poll} from "./sender";
import {readSeqUnlessPending} from "./transactions";

/** A request to `jotchain login --browser` has at most 8 KiB. */
const TERMINAL_BYTES_MAX = 8000;

export type Outcome = {change?: Change; refusal?: string};
export type RecordRow = BulkRow & {record: RecordName};
export type Settings = {
  describe: (count: number) => Description;
  /** The versions of the functions that the user saw. */
  seen: LedgerFunction[];
  monitor: Monitor;
  /** Each row needs those before it, so the first refusal ends the work. */
  isChain?: boolean;
  /**
   * A `Change` asks the node after each block.  So normally only the last transaction gets one,
   * because the others are final with it.  With this, each gets its own.
   */
  tracksEach?: boolean;
};

/** Returns the first rows that `save` can send together. */
async function pack(rows: RecordRow[]): Promise<RecordRow[]> {
  let bytes = 0;
  const first = rows
    .slice(0, ACTIONS_MAX)
    .filter(
      ({actions}) =>
        !isInTerminal() || (bytes += toBytes(JSON.stringify(actions)).length) <= TERMINAL_BYTES_MAX,
    );
  const costs = first.map(async ({actions, gas}) => {
    const each = actions.map((one) => measure(findFunction(one.action)?.params ?? {}, one));
    return sumCosts(await Promise.all(each), gas);
  });
  return rows.slice(
    0,
    countFitting(await Promise.all(costs), network.value.params.tx_gas_max) || 1,
  );
}

export class Work {
  #outcomes = new Map<RecordRow, Outcome>();
  /** The user has not seen their doubts yet, so they are not checked again. */
  #doubtful = new Set<RecordRow>();
  #saved = 0;
  #sending = new AbortController();
  #session = new AbortController();

  constructor(
    private rows: RecordRow[],
    private settings: Settings,
  ) {}

  /** Returns the outcome of each row.  It does not throw. */
  async run(): Promise<Outcome[]> {
    const {monitor} = this.settings;
    monitor.stop = () => this.#sending.abort(new Error(t.batches.stopped));
    const wallet = walletId.value;
    const unsubscribe = walletId.subscribe((now) => {
      if (now !== wallet)
        for (const controller of [this.#sending, this.#session])
          controller.abort(new SignedOutError());
    });
    let refusal: string | undefined;
    try {
      if (this.rows.length > 0 && !(await this.#saveAsOne())) await staySignedIn(this.#saveAll());
    } catch (error) {
      refusal = describeFailure(error);
    }
    unsubscribe();
    monitor.count.value = undefined;
    return this.rows.map((row) => this.#outcomes.get(row) ?? {refusal});
  }

  async #saveAsOne(): Promise<boolean> {
    // The user of a terminal would have to confirm the attempt.
    if (isInTerminal() || this.rows.length > ACTIONS_MAX) return false;
    try {
      if ((await pack(this.rows)).length < this.rows.length) return false;
      await this.#save(this.rows);
      return true;
    } catch (error) {
      const isAboutRow =
        error instanceof RefusedError ||
        error instanceof ArgumentError ||
        (error instanceof ApiError && error.doubts.length > 0 && !this.settings.isChain);
      if (!isAboutRow || this.rows.length === 1) throw error;
      return false;
    }
  }

  async #saveAll(): Promise<void> {
    this.#show("checking", 0, this.rows.length);
    if (isInTerminal()) return this.#saveInRounds((rows) => this.#askTerminal(rows));
    return sendInTurn(() => this.#saveInRounds((rows, seq) => this.#send(rows, seq)));
  }

  async #saveInRounds(send: (rows: RecordRow[], seq: number) => Promise<void>): Promise<void> {
    for (let open = this.rows; open.length > 0;) {
      const seq = await poll(this.#sending.signal, readSeqUnlessPending);
      await this.#check(open);
      const passed = open.filter((row) => !this.#outcomes.has(row));
      if (passed.length === 0) return;
      open = open.filter((row) => this.#outcomes.has(row) && !this.#doubtful.has(row));
      this.#show("saving", this.#saved, this.rows.length);
      await send(passed, seq);
    }
  }

  async #check(rows: RecordRow[]): Promise<void> {
    const {seen, isChain} = this.settings;
    for (let done = 0; done < rows.length;) {
      if (this.#saved === 0) this.#show("checking", done, rows.length);
      const next = rows.slice(done, done + ACTIONS_MAX);
      for (const finding of await poll(this.#sending.signal, () => checkFirst(next, seen))) {
        const {gas, error, doubts = []} = finding;
        const row = rows[done++];
        row.gas = gas;
        row.force = answerDoubts(row.actions, doubts);
        if (error && !isChain) this.#refuse(row, error);
        else this.#outcomes.delete(row);
        if (error || doubts.length === 0 || row.force.length > 0) continue;
        this.#doubtful.add(row);
        this.#refuse(row, new Error(describeDoubts(doubts)));
      }
    }
  }

  async #send(rows: RecordRow[], seq: number): Promise<void> {
    const untracked: RecordRow[] = [];
    let last: Accepted;
    const trackSaved = (): void => {
      this.#session.signal.throwIfAborted(); // The next user must not see the title.
      const saved = untracked.splice(0);
      if (saved.length > 0) this.#accept(saved, track(last, this.#describe(saved)));
    };
    const sender = new Sender(rows, {
      seq,
      functions: this.settings.seen,
      signal: this.#sending.signal,
      onRefused: (row, failure) => this.#refuse(row, new RefusedError(failure)),
      onSaved: (accepted, saved) => {
        last = accepted;
        untracked.push(...saved);
        this.#countSaved(saved.length);
        if (this.settings.tracksEach) trackSaved();
      },
    });
    try {
      await sender.send();
    } catch (error) {
      await sender.settle(this.#session.signal).catch(() => {});
      for (const row of sender.unconfirmed)
        this.#outcomes.set(row, {refusal: t.batches.unconfirmed});
      throw error;
    } finally {
      trackSaved();
    }
  }

  /** The command signs and sends each transaction itself. */
  async #askTerminal(rows: RecordRow[]): Promise<void> {
    while (rows.length > 0) {
      const {length} = await pack(rows);
      this.#sending.signal.throwIfAborted();
      await this.#save(rows.splice(0, length));
      this.#countSaved(length);
    }
  }

  async #save(rows: RecordRow[]): Promise<void> {
    const actions = rows.flatMap((row) => row.actions);
    this.#accept(rows, await save(actions, this.#describe(rows), this.settings.seen));
  }

  #describe(rows: RecordRow[]): Description {
    return {...this.settings.describe(rows.length), records: rows.map(({record}) => record)};
  }

  #accept(rows: RecordRow[], change: Change): void {
    for (const row of rows) this.#outcomes.set(row, {change});
  }

  #countSaved(count: number): void {
    this.#saved += count;
    this.#show("saving", this.#saved, this.rows.length);
  }

  #refuse(row: RecordRow, error: Error): void {
    this.#outcomes.set(row, {refusal: describeFailure(error) || t.states.refused});
    if (this.settings.isChain) this.#sending.abort(error);
  }

  #show(phase: "checking" | "saving", done: number, all: number): void {
    this.settings.monitor.count.value = {phase, done, all};
  }
}
