// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {FollowOptions, Transaction} from "./types.js" */
import {
  ApiError, LostError, RefusedError, SignedOutError, UnconfirmedError, isTemporary,
} from "./errors.js";
import {decideOutcome} from "./outcome.js";
import {sleep} from "./time.js";
import {apiPath} from "./transport.js";

const POLL_SECONDS = 0.4;
const WAIT_SECONDS = 2;
/** A browser has only six connections to a node, so further calls poll. */
const WAITING_REQUESTS_MAX = 2;
/** @type {WeakMap<Client, number>} */
const waitingRequests = new WeakMap();

/** @param {Transaction} transaction @param {FollowOptions["until"]} until */
function isComplete(transaction, until) {
  const {id, reason, failure, receipt} = transaction;
  const outcome = decideOutcome(transaction);
  if (outcome === "lost")
    throw new LostError(`Transaction ${id} is no longer valid: ${reason}. Submit it again.`);
  if (outcome === "refused") throw new RefusedError(failure ?? {message: receipt?.message});
  return outcome === "final" || (outcome === "saved" && until === "block");
}

/**
 * @param {Client} client @param {string} id
 * @param {{wait?: string, timeout: number}} query @param {AbortSignal} [signal]
 * @returns {Promise<Transaction>}
 */
async function requestTransaction(client, id, query, signal) {
  const count = (change = 0) => {
    waitingRequests.set(client, (waitingRequests.get(client) ?? 0) + change);
    return waitingRequests.get(client) ?? 0;
  };
  const waits = query.wait && count() < WAITING_REQUESTS_MAX ? 1 : 0;
  count(waits);
  try {
    return await client.requestShared(apiPath("transactions", id),
      {query: waits ? query : {}, signal, retrySeconds: 0});
  } finally {
    count(-waits);
  }
}

/**
 * The node delays its answer until the transaction has the state.  An older one answers at once.
 * @param {Client} client @param {string} id @param {FollowOptions} options
 */
export async function followTransaction(client, id, options) {
  const {until, timeoutSeconds = 600, onChange, signal} = options;
  const deadline = Date.now() + 1000 * timeoutSeconds;
  let previous, cause;
  // With `onChange`, the requests wait for one state after the other.
  let wait = onChange ? undefined : until === "block" ? until : "final";
  do {
    const begun = Date.now(), waited = wait;
    const timeout = Math.max(0, Math.min(WAIT_SECONDS, Math.floor((deadline - begun) / 1000)));
    try {
      const found = await requestTransaction(client, id, {wait, timeout}, signal);
      const state = [found.status, found.block, found.shared, found.final, found.private].join();
      if (state !== previous) onChange?.(found);
      previous = state;
      if (isComplete(found, until)) return found;
      if (onChange) wait = found.shared ? "final" : "block";
    } catch (error) {
      if (error instanceof SignedOutError ||
        (error instanceof ApiError && error.code === "not_indexed"))
        throw new UnconfirmedError(id, error);
      if (!isTemporary(error)) throw error;
      cause = error;
    }
    if (wait === waited)
      await sleep(Math.max(0, POLL_SECONDS - (Date.now() - begun) / 1000), signal);
  } while (Date.now() < deadline);
  throw new UnconfirmedError(id, cause);
}
