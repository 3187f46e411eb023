// SPDX-License-Identifier: Apache-2.0
// Sends what the user saves, and follows it until it is final.
//
// Changes are sent in order.  While the node does not answer, they wait in this tab.  If it is not
// known whether a transaction has arrived, the same token is sent again, so it cannot count twice.
import {signal} from "@preact/signals";
import {ApiError, NetworkError, SignedOutError, UnconfirmedError} from "jotchain/errors";
import {hasStatus, isTemporary} from "jotchain/errors";
import {decideOutcome} from "jotchain/outcome";
import {TaskQueue} from "jotchain/time";
import type {Accepted, Action, LedgerFunction, RecordName, Transaction} from "jotchain/types";
import type {ComponentChildren} from "preact";
import {t} from "../texts";
import "../texts/en/forms";
import {allChanges, changes, isUnsent} from "./change_list";
import {answerDoubts} from "./doubts";
import {describeError, describeMessage} from "./errors";
import {keepRunning, markOffline, notify, offlineSince} from "./events";
import {functions, looksAfterNode, noteFinal} from "./network";
import {acceptsReaders} from "./readers";
import {client, isInTerminal, walletId} from "./session";
import {waitUntil} from "./wait_until";

/** A clerk reads "Saved" for `final`, and "Saving…" for `saved`. */
export type ChangeState = "waiting" | "saved" | "final" | "refused";
export type Description = {
  /** What was done, for "Your changes". */
  title: string;
  link?: string;
  /** The records that show the badge of this change. */
  records?: RecordName[];
  /** That of the entry of the inbox which the change accepts. */
  mark?: string;
  /** The number of a dropped transaction with these actions.  No higher one is used. */
  droppedSeq?: number;
  /** Returns a better description when the transaction has a receipt. */
  describeApplied?: (transaction: Transaction) => Description;
};

/** Something that the user should check although the change is saved. */
export type Warning = {title: string; details: ComponentChildren; link: string};
type MakeActions = () => Promise<Action[]>;

const SLOW_MS = 120_000;
const RETRY_MS = 3000;
const PROBE_INTERVAL_MS = 2000;
const PROBE_TIMEOUT_SECONDS = 8;

const waits = new TaskQueue();
/** Many final changes can lack a copy.  Their requests must leave connections for new ones. */
const copyChecks = new TaskQueue();

/**
 * Returns the transaction when it has reached the goal, or after 2 s.  A tab has one such request
 * at a time, because a browser has few connections.
 */
export const awaitTransaction = (id: string, wait: "block" | "saved"): Promise<Transaction> =>
  waits.run(() => client.requestShared(`/v1/transactions/${id}`, {query: {wait, timeout: 2}}));

let isProbing = false;

/** Tells a slow request from a silent node, long before the request itself gives up. */
function probeNode() {
  if (isProbing) return;  // Many rows can wait for their turn.
  isProbing = true;
  client.requestShared("/v1/status", {timeoutSeconds: PROBE_TIMEOUT_SECONDS, retrySeconds: 0})
    .catch((error) => error instanceof NetworkError && markOffline())
    .finally(() => isProbing = false);
}

/** Returns the result of the task, or undefined as soon as the node does not answer. */
export async function unlessOffline<T>(task: () => Promise<T>) {
  if (offlineSince.value) return;
  const isDone = signal(false);
  const timer = setInterval(probeNode, PROBE_INTERVAL_MS);
  try {
    return await Promise.race([task(), waitUntil(() => offlineSince.value || isDone.value)]) ??
      undefined;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    markOffline();
  } finally {
    clearInterval(timer);
    isDone.value = true;
  }
}

/** One transaction of the user. */
export class Change {
  readonly wallet = walletId.value;
  readonly time = Date.now() / 1000;
  readonly state = signal<ChangeState>("waiting");
  /** It is saved, but only this node has its private values, and the user can make a backup. */
  readonly isAlone = signal(false);
  /** Explains the state, for example why the change was refused. */
  readonly note = signal("");
  readonly accepted = signal<Accepted | undefined>(undefined);
  readonly warnings = signal<Warning[]>([]);
  transaction?: Transaction;
  /** The user has seen no state between "waiting" and "final". */
  isFinalAtOnce = true;
  /** Why the node has not accepted it. */
  error?: unknown;

  #describeApplied: Description["describeApplied"];
  /** It counts as refused, but another node can still apply it. */
  #isDropped = signal(false);

  constructor(public description: Description) {
    this.#describeApplied = description.describeApplied;
  }

  /** Waits for a block.  Returns false if the change is refused instead. */
  async waitUntilSaved() {
    await waitUntil(() => this.state.value !== "waiting");
    return this.state.value !== "refused";
  }

  async send(makeActions: MakeActions, seen: LedgerFunction[]) {
    let attempt = async () => {
      const actions = await makeActions();
      if (walletId.value !== this.wallet) throw new SignedOutError();
      const {mark, droppedSeq} = this.description;
      const seq = droppedSeq && Math.min(droppedSeq, (await client.member(this.wallet!)).next_seq);
      const options = {orPropose: true, exact: true, functions: seen, mark, seq,
        acceptNewReaders: acceptsReaders(actions, seen)};
      return client.submit(actions, options).catch((error) => {
        const force = error instanceof ApiError ? answerDoubts(actions, error.doubts) : [];
        if (force.length === 0) throw error;
        return client.submit(actions, {...options, force});
      });
    };
    while (!this.accepted.value) {
      if (offlineSince.value) this.note.value = t.sending.kept;
      await waitUntil(() => !offlineSince.value && walletId.value === this.wallet);
      const asksUser = isInTerminal();
      this.note.value = asksUser ? t.changes.inTerminal : "";
      try {
        await this.#restoreEarlier();
        this.accepted.value = await attempt();
      } catch (error) {
        if (error instanceof UnconfirmedError && error.resend) attempt = error.resend;
        else if (asksUser || !mayPassLater(error))
          return this.#refuse(describeError(this.error = error));
        markOffline();
      }
    }
    this.note.value = this.accepted.value.proposed ? t.sending.proposed : "";
    this.follow(this.accepted.value);
  }

  /** Reads the state from the node.  If the node has lost the transaction, it gets it again. */
  async #refresh({id, resend}: Accepted, isShown = true) {
    try {
      const query = {height: this.transaction?.height};
      // The first state that the user sees is final, unless finality is late.
      const found = await (isShown && !this.transaction ? awaitTransaction(id, "saved")
        : client.requestShared(`/v1/transactions/${id}`, {query}));
      if (isShown) this.#update(found);
    } catch (error) {
      // An old block may have the transaction, so a refusal of its token would prove nothing.
      if (error instanceof ApiError && error.code === "not_indexed")
        return void await resend?.().catch(() => {});
      if (!hasStatus(error, 404)) throw error;
      if (!resend) return this.#refuse(t.errors.token_expired);
      await resend().catch((refusal) => {
        if (mayPassLater(refusal)) throw new NetworkError(refusal.message);
        if (refusal.code !== "seq_gap") this.#refuse(describeError(refusal));
      });
    }
  }

  /** Otherwise this change could take the number of an earlier one that a restarted node lacks. */
  async #restoreEarlier() {
    for (const other of [...changes.value].reverse()) {
      const accepted = other.accepted.value;
      if (accepted && other.state.value === "waiting") await other.#refresh(accepted, false);
    }
  }

  async follow(accepted: Accepted) {
    const refresh = () =>
      this.#refresh(accepted).catch(() => setTimeout(notify, RETRY_MS, [`:${accepted.id}`]));
    const stop = keepRunning([":transaction", `:${accepted.id}`], () =>
      this.transaction?.final ? copyChecks.run(refresh) : refresh());
    const timer = setTimeout(() => {
      if (!this.transaction?.final) this.note.value = t.sending.slow;
    }, SLOW_MS);
    await waitUntil(() => !this.isOpen && !this.isAlone.value && !this.#isDropped.value);
    clearTimeout(timer);
    stop();
  }

  get isOpen() {
    return this.state.value !== "final" && this.state.value !== "refused";
  }

  #update(transaction: Transaction) {
    const {id, status, shared, failure} = this.transaction = transaction;
    const state = decideOutcome(transaction);
    if (transaction.final) noteFinal(transaction.height);
    this.#isDropped.value = state === "dropped";
    if (state === "dropped" || state === "lost") return this.#refuse(t.sending.dropped);
    if (state === "refused")
      return this.#refuse(describeMessage(failure?.message ?? t.states.refused));
    if (state !== "waiting")
      this.description = this.#describeApplied?.(transaction) ?? this.description;
    // No event says that a second node has received the block.
    if (status === "in_block" && !shared) setTimeout(notify, 500, [`:${id}`]);
    this.isAlone.value =
      state !== "waiting" && transaction.private === "only_here" && looksAfterNode();
    if (state !== this.state.value && !this.accepted.value?.proposed)
      this.note.value = state === "waiting" ? t.sending.again : "";
    if (state === "saved") this.isFinalAtOnce = false;
    this.state.value = state;
  }

  #refuse(reason: string) {
    this.note.value = reason;
    this.isAlone.value = false;
    this.state.value = "refused";
  }
}

const mayPassLater = (error: unknown) =>
  isTemporary(error) || error instanceof UnconfirmedError || error instanceof SignedOutError;

const queues = new Map<string | undefined, TaskQueue>();  // by wallet

/** Runs a task that uses the next numbers of the wallet.  The user's later changes wait for it. */
export function sendInTurn<T>(task: () => Promise<T>): Promise<T> {
  if (!queues.has(walletId.value)) queues.set(walletId.value, new TaskQueue());
  return queues.get(walletId.value)!.run(task);
}

/**
 * Saves the actions as one transaction, or proposes them if more admins must approve.  Returns when
 * the node has accepted it, or does not answer.  Throws if the node refuses it at once.
 * A function in place of the actions is called just before they are signed.
 * `seen` has the versions that the user saw.  A later one could publish a private argument.
 */
export async function save(
  actions: Action | Action[] | MakeActions, description: Description, seen = functions.value,
) {
  if (!walletId.value) throw new SignedOutError();
  const change = new Change(description);
  allChanges.value = [change, ...allChanges.value];
  const makeActions = typeof actions === "function" ? actions : async () => [actions].flat();
  sendInTurn(() => change.send(makeActions, seen));
  await unlessOffline(() => waitUntil(() => !isUnsent(change)));
  if (isUnsent(change)) change.note.value = t.sending.kept;
  if (!change.error) return change;
  allChanges.value = allChanges.value.filter((other) => other !== change);
  throw change.error;
}

/** Shows a transaction among the changes that was not sent by `save`. */
export function track(accepted: Accepted, description: Description) {
  const change = new Change(description);
  change.follow(change.accepted.value = accepted);
  allChanges.value = [change, ...allChanges.value];
  return change;
}
