// SPDX-License-Identifier: Apache-2.0
// Sends rows in as few transactions as possible.  A row that the contract refuses is reported,
// and the other rows of its transaction are sent again.
//
// A row moves from the queue to the signed transactions, to the pending ones, and into a block.
// While the node saves one batch, the sender signs the next, and blocks take the earlier ones.
import {ApiError, RefusedError, UnconfirmedError} from "jotchain";
import {isTemporary} from "jotchain/errors";
import {decideOutcome} from "jotchain/outcome";
import type {SealedAction} from "jotchain/submit";
import {sleep} from "jotchain/time";
import type {Accepted, Failure, LedgerFunction} from "jotchain/types";
import {ACTIONS_MAX, countFitting} from "../state/batch";
import {awaitTransaction} from "../state/changes";
import {describeDoubt, isOutOfGas} from "../state/errors";
import {network} from "../state/network";
import {settleChange} from "../state/open_questions";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/transfer";
import {type BulkRow, costOfRow, findRowOf, sealRows} from "./rows";
import {
  APPLIED_IDS_MAX, BatchSender, type Signed, findApplied, findTransaction, sign,
} from "./transactions";

/** The node executes them in about a tenth of a second, in which its other clients wait. */
const BATCH_SIZE = 16;
/** This is about two full blocks.  The pool takes 256 transactions of a wallet. */
const PENDING_MAX = 192;
const USELESS_ROUNDS_MAX = 3;
const POLL_SECONDS = 0.4;
/** A node that cannot save, for example because its disk is full, gets this long to recover. */
const WAIT_MS_MAX = 600_000;

/** `action` is the position of the row in the transaction. */
export type Receipt = {transaction: string; action: number; height?: number};
type Sent<Row> = {accepted: Accepted; rows: Row[]; seq: number};
type Result = {status?: string; failure?: Failure; height?: number};
type Settings<Row> = {
  /**
   * The wallet's next number at the time of the check.  The sender never asks for a newer one.  So
   * the node refuses to continue after a transaction that the check has not seen.
   */
  seq: number;
  /** The versions for which the user saw which columns become public.  The first is its choice. */
  functions: LedgerFunction[];
  signal: AbortSignal;
  /** The transactions are sent only when it has returned. */
  onSigned?: (transactions: {id: string; rows: Row[]}[]) => Promise<void>;
  /** A row loses its receipt if its transaction fails or is lost. */
  onReceipt?: (row: Row, receipt?: Receipt) => void;
  onRefused: (row: Row, failure: Partial<Failure>) => void;
  onSaved?: (accepted: Accepted, rows: Row[]) => void;
  onProgress?: () => void;
  /** Gets the first and the last one of the transactions that now wait for a block. */
  onPending?: (accepted: Accepted) => void;
};

export const hasCode = (error: unknown, code: string) =>
  error instanceof ApiError && error.code === code;

/** A doubt that the check has not found counts as the failure of its row. */
function findFailure(error: unknown): Partial<Failure> | undefined {
  if (error instanceof RefusedError) return error.failure;
  const doubt = error instanceof ApiError ? error.doubts.at(0) : undefined;
  return doubt && {action: doubt.action, message: describeDoubt(doubt)};
}

/** Repeats `attempt` until it has a result, even while the node does not answer. */
export async function poll<T>(signal: AbortSignal, attempt: () => Promise<T | undefined>) {
  for (const end = Date.now() + WAIT_MS_MAX; Date.now() < end; await sleep(POLL_SECONDS, signal)) {
    signal.throwIfAborted();
    try {
      const result = await attempt();
      if (result !== undefined) return result;
    } catch (error) {
      if (!isTemporary(error) && !(error instanceof UnconfirmedError)) throw error;
    }
  }
  throw new Error(t.batches.noProgress);
}

export class Sender<Row extends BulkRow> {
  #sealed = new Map<Row, SealedAction[]>();
  #signed: (Signed & {rows: Row[]})[] = [];
  #pending: Sent<Row>[] = [];
  #saved: Sent<Row>[] = [];
  /** The id of the transaction in which a row was lost. */
  #lostIn = new Map<Row, string>();
  #batches = new BatchSender();
  #batchSize = BATCH_SIZE;

  constructor(private queue: Row[], private settings: Settings<Row>) {}

  /** Returns when each row is refused or in a block. */
  async send() {
    for (let uselessRounds = 0; this.queue.length > 0;) {
      if (uselessRounds === USELESS_ROUNDS_MAX) throw new Error(t.batches.lost);
      const before = this.queue.length;
      const again: Row[] = [];
      while (again.length === 0 && this.queue.length + this.#signed.length > 0) {
        await this.#collectSaved();
        if (!await poll(this.settings.signal, () => this.#submitBatch())) break;
        if (this.#pending.length >= PENDING_MAX) again.push(...await this.#awaitOldest());
      }
      this.#takeBackSigned();
      if (this.#pending.length > 1) this.settings.onPending?.(this.#pending.at(-1)!.accepted);
      while (this.#pending.length > 0) again.push(...await this.#awaitOldest());
      this.queue.unshift(...again);
      uselessRounds = this.queue.length < before ? 0 : uselessRounds + 1;
    }
  }

  /** Waits for the blocks of what was sent before `send` has thrown. */
  async settle(signal: AbortSignal): Promise<void> {
    this.settings.signal = signal;
    while (this.#pending.length > 0) await this.#awaitOldest();
  }

  /** The rows that are in no block yet, but that the node may have. */
  get unconfirmed(): Row[] {
    const doubtful = this.#signed.filter((one) => this.#batches.mayHaveArrived(one));
    return [...this.#pending, ...doubtful].flatMap(({rows}) => rows);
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
      const ids = this.#saved.map(({accepted}) => accepted.id);
      // The others are final with the last one, unless blocks are replaced.
      if (ids.length > 1) await client.follow(ids.at(-1)!, options).catch(() => {});
      const applied = await findApplied(ids);
      for (; this.#saved.length > 0; this.#saved.shift()) {
        const [sent] = this.#saved;
        const known = applied.get(sent.accepted.id);
        const {height} = known?.final ? known : await client.follow(sent.accepted.id, options);
        this.#setReceipts(sent, height);
      }
    } catch (cause) {
      for (const sent of this.#saved) this.#setReceipts(sent);
      throw new Error(t.batches.lost, {cause});
    }
  }

  /** Returns the rows that must be sent again. */
  #removeRefused(rows: Row[], failure: Partial<Failure>) {
    const refused = findRowOf(rows, failure.action ?? 0);
    if (rows.length > 1 && isOutOfGas(failure.message)) {
      refused.gas = Infinity;  // The other rows used the gas, so it is sent alone.
      return rows;
    }
    this.settings.onRefused(refused, failure);
    return rows.filter((row) => row !== refused);
  }

  #setReceipts({accepted, rows}: Sent<Row>, height?: number) {
    rows.forEach((row, action) =>
      this.settings.onReceipt?.(row, {transaction: accepted.id, action, height}));
  }

  async #seal(rows: Row[]) {
    const sealed = await sealRows(rows, this.settings.functions);
    rows.forEach((row, index) => this.#sealed.set(row, sealed[index]));
  }

  /** Returns the rows of the transaction that begins with the first of these. */
  #pack(rows: Row[]) {
    const end = rows.findIndex((row) => this.#lostIn.get(row) !== this.#lostIn.get(rows[0]));
    const costs = rows.slice(0, end < 0 ? undefined : end)
      .map((row) => costOfRow(this.#sealed.get(row)!, row.gas));
    return rows.slice(0, Math.max(1, countFitting(costs, network.value.params.tx_gas_max)));
  }

  /** Signs rows of the queue until this many transactions are signed. */
  async #signUntil(count: number) {
    const missing = count - this.#signed.length;
    if (missing <= 0 || this.queue.length === 0) return;
    const rest = this.queue.slice(0, missing * ACTIONS_MAX);
    await this.#seal(rest.filter((row) => !this.#sealed.has(row)));
    const groups: Row[][] = [];
    while (groups.length < missing && rest.length > 0)
      groups.push(rest.splice(0, this.#pack(rest.slice(0, ACTIONS_MAX)).length));
    const seq = this.settings.seq + this.#signed.length;
    const sealed = groups.map((rows) => rows.flatMap((row) => this.#sealed.get(row)!));
    const signed = (await sign(sealed, seq)).map((one, index) => ({...one, rows: groups[index],
      force: [...new Set(groups[index].flatMap(({force = []}) => force))]}));
    await this.settings.onSigned?.(signed);
    for (const row of this.queue.splice(0, groups.flat().length)) this.#sealed.delete(row);
    this.#signed.push(...signed);
  }

  /** The rows stay together, as those of a lost transaction do. */
  #takeBackSigned() {
    const signed = this.#signed.splice(0);
    for (const {id, rows} of signed) for (const row of rows) this.#lostIn.set(row, id);
    this.queue.unshift(...signed.flatMap(({rows}) => rows));
  }

  /** Returns false if the node has forgotten pending transactions, which must be sent first. */
  async #submitBatch() {
    const sendPendingFirst = () => this.#pending.length > 0 ? false : undefined;
    try {
      await this.#signUntil(this.#batchSize);
    } catch (error) {
      // A node that holds the key does not sign far ahead.
      if (hasCode(error, "seq_gap")) return sendPendingFirst();
      throw error;
    }
    this.settings.signal.throwIfAborted();  // A transaction that was sent cannot be cancelled.
    // If signing fails, the next call tries again, and reports it.
    const [sending] = await Promise.allSettled([
      this.#batches.send(this.#signed.slice(0, this.#batchSize)),
      this.#signUntil(2 * this.#batchSize),
    ]);
    if (sending.status === "fulfilled") {
      for (const accepted of sending.value) this.#addPending(accepted);
      this.#batchSize = Math.min(2 * this.#batchSize, BATCH_SIZE);
    } else if (hasCode(sending.reason, "seq_gap")) {
      return sendPendingFirst();
    } else {
      const failure = findFailure(sending.reason);
      if (!failure) throw sending.reason;
      const {rows} = this.#signed[0];
      this.#takeBackSigned();
      this.queue.splice(0, rows.length, ...this.#removeRefused(rows, failure));
      this.#batchSize = 1;  // The next rows may fail too.
    }
    this.settings.onProgress?.();
    return true;
  }

  #addPending(accepted: Accepted) {
    const sent = {accepted, rows: this.#signed.shift()!.rows, seq: this.settings.seq++};
    this.#pending.push(sent);
    if (this.#pending.length === 1) this.settings.onPending?.(accepted);
    this.#setReceipts(sent);
  }

  /** Lets the progress follow the blocks while rows are still being sent. */
  async #collectSaved() {
    if (this.#pending.length < BATCH_SIZE) return;
    const applied = await findApplied(this.#pending.slice(0, -1).map(({accepted}) => accepted.id));
    for (const sent of [...this.#pending]) {
      const known = applied.get(sent.accepted.id);
      if (!known?.shared) return;
      this.#useResult(this.#pending.shift()!, known);
    }
  }

  /** Waits for the blocks of pending transactions.  Returns the rows that must be sent again. */
  async #awaitOldest() {
    const ids = this.#pending.slice(0, APPLIED_IDS_MAX).map(({accepted}) => accepted.id);
    let applied = await findApplied(ids);
    if (!applied.get(ids.at(-1)!)?.shared) {
      await this.#waitForResult(ids.at(-1)!);  // The earlier ones of a wallet enter blocks first.
      applied = await findApplied(ids);
    }
    const again: Row[] = [];
    for (const id of ids) {
      const known = applied.get(id);
      const result = known?.shared ? known : await this.#waitForResult(id);
      again.push(...this.#useResult(this.#pending.shift()!, result));
    }
    this.settings.onProgress?.();
    return again;
  }

  #waitForResult(id: string) {
    return poll(this.settings.signal, async () => {
      const found = await findTransaction(id, {wait: "block", timeout: 2});
      // A node that was killed may have forgotten them.  The same token cannot count twice.
      if (!found) for (const {accepted} of this.#pending) await accepted.resend!();
      return found && decideOutcome(found) !== "waiting" ? found : undefined;
    });
  }

  /** Returns the rows that must be sent again. */
  #useResult(sent: Sent<Row>, {status, failure, height}: Result) {
    for (const row of sent.rows) this.settings.onReceipt?.(row);
    if (failure) settleChange(sent.accepted.id);
    if (status === "dropped" || status === "lost") return this.#takeBack(sent);
    if (failure) return this.#removeRefused(sent.rows, failure);
    this.#setReceipts(sent, height);
    this.#saved.push(sent);
    this.settings.onSaved?.(sent.accepted, sent.rows);
    return [];
  }

  /**
   * If the node drops a transaction, it drops all transactions from there on.
   * Other nodes may still have them, so their rows stay together and get the same numbers again.
   */
  #takeBack({accepted, seq, rows}: Sent<Row>) {
    this.settings.seq = Math.min(this.settings.seq, seq);
    for (const row of rows) this.#lostIn.set(row, accepted.id);
    return rows;
  }
}
