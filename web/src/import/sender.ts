// SPDX-License-Identifier: Apache-2.0
// Sends rows in as few transactions as possible.  A row that the contract refuses becomes faulty,
// and the other rows of its transaction are sent again.
import {ApiError, RefusedError, UnconfirmedError} from "jotchain";
import {FunctionChangedError, isTemporary} from "jotchain/errors";
import {decideOutcome} from "jotchain/outcome";
import {sleep} from "jotchain/time";
import type {Accepted, Action, Failure, LedgerFunction, Schema} from "jotchain/types";
import {ACTIONS_MAX, countFitting, measure} from "../state/batch";
import {awaitTransaction} from "../state/changes";
import {notify} from "../state/events";
import {network} from "../state/network";
import {acceptsReaders} from "../state/readers";
import {client} from "../state/session";
import {t} from "../texts";
import {asSentence} from "../texts/format";
import {type Journal, findTransaction} from "./journal";
import type {Row} from "./row";

/** This is about one block.  A node executes all that remain pending again after each block. */
const PENDING_MAX = 64;
const USELESS_ROUNDS_MAX = 3;
const POLL_SECONDS = 0.4;
const WAIT_MS_MAX = 600_000;

type Sent = {accepted: Accepted; rows: Row[]; seq: number};
type Settings = {
  /**
   * The wallet's next number at the time of the check.  The sender never asks for a newer one.  So
   * the node refuses to continue after a transaction that the check has not seen.
   */
  seq: number;
  /** The versions for which the user saw which columns become public.  The first is its choice. */
  functions: LedgerFunction[];
  journal: Journal;
  signal: AbortSignal;
  onProgress: () => void;
  /** Gets the first and the last one of the transactions that now wait for a block. */
  onPending: (accepted: Accepted) => void;
};

const hasCode = (error: unknown, code: string) => error instanceof ApiError && error.code === code;

/** Repeats `attempt` until it has a result, even while the node does not answer. */
export async function poll<T>(signal: AbortSignal, attempt: () => Promise<T | undefined>) {
  for (const end = Date.now() + WAIT_MS_MAX; Date.now() < end; await sleep(POLL_SECONDS, signal)) {
    signal.throwIfAborted();
    try {
      const result = await attempt();
      if (result !== undefined) return result;
    } catch (error) {
      if (hasCode(error, "seq_used")) throw new Error(t.import.walletUsed);
      if (hasCode(error, "low_disk_space")) notify([":status"]);  // The page then says so.
      if (error instanceof FunctionChangedError) throw new Error(t.import.registerChanged);
      if (!isTemporary(error) && !(error instanceof UnconfirmedError)) throw error;
    }
  }
  throw new Error(t.import.noProgress);
}

/** Returns the rows that must be sent again. */
function removeRefused(rows: Row[], {action = 0, message}: Partial<Failure>) {
  const refused = rows[action];
  if (action > 0 && message === "out of gas") {
    refused.finding.cost!.gas = Infinity;  // The rows before it used the gas, so it is sent alone.
    return rows;
  }
  refused.status = "faulty";
  refused.remark = {text: asSentence(message || t.states.refused)};
  return rows.filter((row) => row !== refused);
}

function setReceipts({accepted, rows}: Sent, height?: number) {
  rows.forEach((row, action) => row.receipt = {transaction: accepted.id, action, height});
}

export class Sender {
  #pending: Sent[] = [];
  #saved: Sent[] = [];
  #lostSeqs = new Map<Row, number>();

  constructor(private queue: Row[], private settings: Settings) {}

  /** Returns when each row is faulty or in a block. */
  async send() {
    for (let uselessRounds = 0; this.queue.length > 0;) {
      if (uselessRounds === USELESS_ROUNDS_MAX) throw new Error(t.import.lost);
      const before = this.queue.length;
      while (this.queue.length > 0 && this.#pending.length < PENDING_MAX)
        if (!await poll(this.settings.signal, () => this.#submitNext())) break;
      if (this.#pending.length > 1) this.settings.onPending(this.#pending.at(-1)!.accepted);
      const again: Row[] = [];
      for (; this.#pending.length > 0; this.#pending.shift()) {
        again.push(...await this.#waitForBlock(this.#pending[0]));
        this.settings.onProgress();
      }
      this.queue.unshift(...again);
      uselessRounds = this.queue.length < before ? 0 : uselessRounds + 1;
    }
  }

  /** Waits for the last transaction unless finality is late.  Returns whether it is final. */
  async isFinalAtOnce() {
    const last = this.#saved.at(-1);
    return !!last && awaitTransaction(last.accepted.id, "saved")
      .then((found) => decideOutcome(found) === "final", () => false);
  }

  /** Corrects the receipts if blocks are replaced.  Throws if rows are no longer saved. */
  async waitUntilFinal() {
    const options = {signal: this.settings.signal, timeoutSeconds: Infinity};
    try {
      for (; this.#saved.length > 0; this.#saved.shift()) {
        const [sent] = this.#saved;
        setReceipts(sent, (await client.follow(sent.accepted.id, options)).height);
      }
    } catch (cause) {
      for (const sent of this.#saved) setReceipts(sent);
      throw new Error(t.import.lost, {cause});
    }
  }

  /** A correction has another function than a new row. */
  #findSchema({action}: Action): Schema {
    const called = this.settings.functions.find(({name}) => name === action);
    if (!called) throw new Error(t.import.registerChanged);
    return called.params;
  }

  /** Returns false if the node has forgotten pending transactions, which must be sent first. */
  async #submitNext() {
    const costs = await Promise.all(this.queue.slice(0, ACTIONS_MAX)
      .filter((row) => this.#lostSeqs.get(row) === this.#lostSeqs.get(this.queue[0]))
      .map(async ({finding}) => finding.cost ??=
        await measure(this.#findSchema(finding.action!), finding.action!, finding.gas)));
    const count = Math.max(1, countFitting(costs, network.value.params.tx_gas_max));
    const rows = this.queue.slice(0, count);
    try {
      const sent = {accepted: await this.#submit(rows), rows, seq: this.settings.seq++};
      this.#pending.push(sent);
      if (this.#pending.length === 1) this.settings.onPending(sent.accepted);
      this.queue.splice(0, rows.length);
      setReceipts(sent);
    } catch (error) {
      if (hasCode(error, "seq_gap")) return this.#pending.length > 0 ? false : undefined;
      if (!(error instanceof RefusedError)) throw error;
      this.queue.splice(0, rows.length, ...removeRefused(rows, error.failure));
    }
    this.settings.onProgress();
    return true;
  }

  async #submit(rows: Row[]): Promise<Accepted> {
    const {seq, signal, journal, functions} = this.settings;
    const onSigned = (id: string) => journal.add(id, rows.map(({finding}) => finding));
    try {
      const actions = rows.map(({finding}) => finding.action!);
      return await client.submit(actions,
        {seq, signal, onSigned, functions, acceptNewReaders: acceptsReaders(actions, functions)});
    } catch (error) {
      if (!(error instanceof UnconfirmedError)) throw error;
      return {id: error.id, resend: error.resend};
    }
  }

  /** Returns the rows that must be sent again. */
  async #waitForBlock(sent: Sent) {
    const {status, failure, height} = await poll(this.settings.signal, async () => {
      const found = await findTransaction(sent.accepted.id, {wait: "block", timeout: 2});
      // A node that was killed may have forgotten them.  The same token cannot count twice.
      if (!found) for (const {accepted} of this.#pending) await accepted.resend!();
      return found && decideOutcome(found) !== "waiting" ? found : undefined;
    });
    for (const row of sent.rows) row.receipt = undefined;
    if (status === "lost") return this.#takeBack(sent);
    if (failure) return removeRefused(sent.rows, failure);
    setReceipts(sent, height);
    this.#saved.push(sent);
    return [];
  }

  /**
   * If another member makes a pending row fail, the node loses all transactions from there on.
   * Other nodes may still have them, so their rows stay together and get the same numbers again.
   */
  #takeBack({seq, rows}: Sent) {
    this.settings.seq = Math.min(this.settings.seq, seq);
    for (const row of rows) this.#lostSeqs.set(row, seq);
    return rows;
  }
}
