// SPDX-License-Identifier: Apache-2.0
// Sends rows in as few transactions as possible.  A row that the contract refuses becomes faulty,
// and the other rows of its transaction are sent again.
//
// A row moves from the queue to the signed transactions, to the pending ones, and into a block.
// While the node saves one batch, the sender signs the next, and blocks take the earlier ones.
import {ApiError, RefusedError, UnconfirmedError} from "jotchain";
import {FunctionChangedError, isTemporary} from "jotchain/errors";
import {decideOutcome} from "jotchain/outcome";
import {type SealedAction, sealEach} from "jotchain/submit";
import {sleep} from "jotchain/time";
import type {Accepted, Action, Failure, LedgerFunction} from "jotchain/types";
import {ACTIONS_MAX, costOf, countFitting} from "../state/batch";
import {awaitTransaction} from "../state/changes";
import {notify} from "../state/events";
import {network} from "../state/network";
import {acceptsReaders} from "../state/readers";
import {client} from "../state/session";
import {requireTokenSigner} from "../state/signer";
import {t} from "../texts";
import {asSentence} from "../texts/format";
import type {Journal} from "./journal";
import type {Row} from "./row";
import {
  APPLIED_IDS_MAX, BatchSender, type Signed, findApplied, findTransaction, sign,
} from "./transactions";

/** The node executes them in about a tenth of a second, in which its other clients wait. */
const BATCH_SIZE = 16;
/** This is about two full blocks.  The pool takes 256 transactions of a wallet. */
const PENDING_MAX = 192;
const USELESS_ROUNDS_MAX = 3;
const POLL_SECONDS = 0.4;
const WAIT_MS_MAX = 600_000;

type Sent = {accepted: Accepted; rows: Row[]; seq: number};
type Result = {status?: string; failure?: Failure; height?: number};
type Settings = {
  /**
   * The wallet's next number at the time of the check.  The sender never asks for a newer one.  So
   * the node refuses to continue after a transaction that the check has not seen.
   */
  seq: number;
  /** The versions for which the user saw which columns become public.  The first is its choice. */
  functions: LedgerFunction[];
  addReason: (action: Action) => Action;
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
    refused.finding.gas = Infinity;  // The rows before it used the gas, so it is sent alone.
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
  #sealed = new Map<Row, SealedAction>();
  #signed: (Signed & {rows: Row[]})[] = [];
  #pending: Sent[] = [];
  #saved: Sent[] = [];
  /** The id of the transaction in which a row was lost. */
  #lostIn = new Map<Row, string>();
  #batches = new BatchSender();
  #batchSize = BATCH_SIZE;

  constructor(private queue: Row[], private settings: Settings) {}

  /** Returns when each row is faulty or in a block. */
  async send() {
    for (let uselessRounds = 0; this.queue.length > 0;) {
      if (uselessRounds === USELESS_ROUNDS_MAX) throw new Error(t.import.lost);
      const before = this.queue.length;
      const again: Row[] = [];
      while (again.length === 0 && this.queue.length + this.#signed.length > 0) {
        if (!await poll(this.settings.signal, () => this.#submitBatch())) break;
        if (this.#pending.length >= PENDING_MAX) again.push(...await this.#awaitOldest());
      }
      this.#takeBackSigned();
      if (this.#pending.length > 1) this.settings.onPending(this.#pending.at(-1)!.accepted);
      while (this.#pending.length > 0) again.push(...await this.#awaitOldest());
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
      const ids = this.#saved.map(({accepted}) => accepted.id);
      // The others are final with the last one, unless blocks are replaced.
      if (ids.length > 1) await client.follow(ids.at(-1)!, options).catch(() => {});
      const applied = await findApplied(ids);
      for (; this.#saved.length > 0; this.#saved.shift()) {
        const [sent] = this.#saved;
        const known = applied.get(sent.accepted.id);
        const {height} = known?.final ? known : await client.follow(sent.accepted.id, options);
        setReceipts(sent, height);
      }
    } catch (cause) {
      for (const sent of this.#saved) setReceipts(sent);
      throw new Error(t.import.lost, {cause});
    }
  }

  async #seal(rows: Row[]) {
    const {functions, addReason} = this.settings;
    const actions = rows.map(({finding}) => addReason(finding.action!));
    // A correction has another function than a new row.
    if (actions.some(({action}) => !functions.some(({name}) => name === action)))
      throw new Error(t.import.registerChanged);
    const sealed = await sealEach(client, requireTokenSigner().keyId, actions,
      {functions, acceptNewReaders: acceptsReaders(actions, functions)});
    rows.forEach((row, index) => this.#sealed.set(row, sealed[index]));
  }

  /** Returns the rows of the transaction that begins with the first of these. */
  #pack(rows: Row[]) {
    const end = rows.findIndex((row) => this.#lostIn.get(row) !== this.#lostIn.get(rows[0]));
    const costs = rows.slice(0, end < 0 ? undefined : end)
      .map((row) => costOf(this.#sealed.get(row)!, row.finding.gas));
    return rows.slice(0, Math.max(1, countFitting(costs, network.value.params.tx_gas_max)));
  }

  /** Signs rows of the queue until this many transactions are signed, and are in the journal. */
  async #signUntil(count: number) {
    const missing = count - this.#signed.length;
    if (missing <= 0 || this.queue.length === 0) return;
    const rest = this.queue.slice(0, missing * ACTIONS_MAX);
    await this.#seal(rest.filter((row) => !this.#sealed.has(row)));
    const groups: Row[][] = [];
    while (groups.length < missing && rest.length > 0)
      groups.push(rest.splice(0, this.#pack(rest.slice(0, ACTIONS_MAX)).length));
    const seq = this.settings.seq + this.#signed.length;
    const sealed = groups.map((rows) => rows.map((row) => this.#sealed.get(row)!));
    const signed = (await sign(sealed, seq)).map((one, index) => ({...one, rows: groups[index]}));
    await this.settings.journal.add(signed);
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
    } else if (sending.reason instanceof RefusedError) {
      const {rows} = this.#signed[0];
      this.#takeBackSigned();
      this.queue.splice(0, rows.length, ...removeRefused(rows, sending.reason.failure));
      this.#batchSize = 1;  // The next rows may fail too.
    } else {
      throw sending.reason;
    }
    this.settings.onProgress();
    return true;
  }

  #addPending(accepted: Accepted) {
    const sent = {accepted, rows: this.#signed.shift()!.rows, seq: this.settings.seq++};
    this.#pending.push(sent);
    if (this.#pending.length === 1) this.settings.onPending(accepted);
    setReceipts(sent);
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
    this.settings.onProgress();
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
  #useResult(sent: Sent, {status, failure, height}: Result) {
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
  #takeBack({accepted, seq, rows}: Sent) {
    this.settings.seq = Math.min(this.settings.seq, seq);
    for (const row of rows) this.#lostIn.set(row, accepted.id);
    return rows;
  }
}
