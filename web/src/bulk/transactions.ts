// SPDX-License-Identifier: Apache-2.0
// Signs, sends and finds the many transactions of bulk work with few requests.
import {UnconfirmedError} from "jotchain";
import type {AppliedTransactions} from "jotchain/api";
import {joinSdJwt} from "jotchain/disclosures";
import {SignedOutError, hasStatus} from "jotchain/errors";
import {type SealedAction, sendTransaction} from "jotchain/submit";
import type {Accepted, SignedTransaction, Transaction} from "jotchain/types";
import {client, walletId} from "../state/session";
import {requireTokenSigner} from "../state/signer";

const BATCH_BYTES_MAX = 524_288;
export const APPLIED_IDS_MAX = 64;

export type Signed = SignedTransaction & {disclosures: string[]; force?: string[]};
export type Applied = AppliedTransactions["transactions"][number];

/** Returns the wallet's next number, unless it has pending transactions.  Dry runs ignore those. */
export async function readSeqUnlessPending(): Promise<number | undefined> {
  const wallet = walletId.value;
  if (!wallet) throw new SignedOutError();
  const next = ((await client.record<{seq: number}>("seqs", wallet, {raw: true}))?.seq ?? 0) + 1;
  return (await client.member(wallet)).next_seq === next ? next : undefined;
}

/** Signs a transaction for each group.  The first one gets the number `seq`. */
export async function sign(groups: SealedAction[][], seq: number): Promise<Signed[]> {
  const signed = await requireTokenSigner().signTransactions(
    client,
    groups.map((group, index) => ({actions: group.map((one) => one.sealed), seq: seq + index})),
  );
  return signed.map((transaction, index) =>
    Object.assign(transaction, {disclosures: groups[index].flatMap((one) => one.disclosures)}),
  );
}

const resend = (signed: Signed): Promise<Accepted> =>
  sendTransaction(client, signed, signed.disclosures, signed.force);

export class BatchSender {
  /** These go alone, because the answer to their batch was lost or does not accept them. */
  #doubtful = new WeakSet<Signed>();
  /** A node keeps no transaction that follows a refused one. */
  #isFirstRefused = false;

  /**
   * Returns at least the first transaction, or throws why the node has refused it.  The caller must
   * send the others again.  A transaction without an answer counts as accepted.
   */
  async send(transactions: Signed[]): Promise<Accepted[]> {
    this.#isFirstRefused = false;
    const [first] = transactions;
    const isAlone = transactions.length === 1 || this.#doubtful.has(first);
    const accepted = isAlone ? [] : await this.#sendTogether(transactions);
    if (accepted.length > 0) return accepted;
    return [
      await resend(first).catch((error: unknown) => {
        if (error instanceof UnconfirmedError) return {id: error.id, resend: error.resend};
        this.#isFirstRefused = !hasStatus(error, 429);
        throw error;
      }),
    ];
  }

  mayHaveArrived(transaction: Signed): boolean {
    return !this.#isFirstRefused && this.#doubtful.has(transaction);
  }

  async #sendTogether(all: Signed[]): Promise<Accepted[]> {
    let bytes = '{"transactions":[]}'.length;
    const transactions = all
      .map(({token, disclosures}) => joinSdJwt(token, disclosures))
      .filter((text) => (bytes += text.length + 3) <= BATCH_BYTES_MAX);
    const force = [...new Set(all.flatMap((one) => one.force ?? []))].join() || undefined;
    const {accepted, refusal}: {accepted: Accepted[]; refusal?: {code: string}} = await client
      .request("/v1/batches", {body: {transactions}, query: {force}})
      .catch(() => ({accepted: []}));
    // After `seq_used`, an earlier copy of the batch may have brought the others too.
    const end = refusal && refusal.code !== "seq_used" ? accepted.length + 1 : transactions.length;
    for (const one of all.slice(accepted.length, end)) this.#doubtful.add(one);
    return accepted.map((one, index) =>
      Object.assign(one, {id: all[index].id, resend: () => resend(all[index])}),
    );
  }
}

export const findTransaction = (id: string, query = {}): Promise<Transaction | undefined> =>
  client
    .request(`/v1/transactions/${id}`, {query})
    .catch((error: unknown) => (hasStatus(error, 404) ? undefined : Promise.reject(error)));

/** Returns the transactions that recent blocks have applied.  Ask for each of the others alone. */
export async function findApplied(ids: string[]): Promise<Map<string, Applied>> {
  const applied = new Map<string, Applied>();
  for (let at = 0; at < ids.length; at += APPLIED_IDS_MAX) {
    const query = {id: ids.slice(at, at + APPLIED_IDS_MAX)};
    // oxlint-disable-next-line no-await-in-loop -- a browser has only six connections to a node
    const answer = await client.request("/v1/applied", {query, retrySeconds: 5}).catch(() => {});
    if (!answer) break;
    for (const one of answer.transactions as Applied[]) applied.set(one.id, one);
  }
  return applied;
}
