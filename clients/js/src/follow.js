// SPDX-License-Identifier: Apache-2.0
/** @import {Transport} from "./transport.js" */
/** @import {FollowOptions, Transaction} from "./types.js" */
import {ApiError, LostError, RefusedError, UnconfirmedError, isTemporary} from "./errors.js";
import {sleep} from "./time.js";
import {apiPath} from "./transport.js";

const POLL_SECONDS = 0.4;

/** A refusal counts only at the end, because a reorganisation can change the result.
 * @param {Transaction} transaction @param {FollowOptions["until"]} until */
function isComplete({id, status, reason, final, shared, failure, receipt}, until) {
  if (status === "lost")
    throw new LostError(`Transaction ${id} is no longer valid: ${reason}. Submit it again.`);
  if (!final && !(until === "block" && shared)) return false;
  if (receipt?.status !== 0) throw new RefusedError(failure ?? {message: receipt?.message});
  return true;
}

/**
 * Polls instead of using events, because a browser has only six connections to a node.
 * @param {Transport} transport @param {string} id @param {FollowOptions} options
 */
export async function followTransaction(transport, id, options) {
  const {until, timeoutSeconds = 600, onChange, signal} = options;
  const deadline = Date.now() + 1000 * timeoutSeconds;
  let previous, cause;
  do {
    try {
      /** @type {Transaction} */
      const found = await transport.request(apiPath("transactions", id), {signal, retrySeconds: 0});
      const state = [found.status, found.block, found.shared, found.final, found.private].join();
      if (state !== previous) onChange?.(found);
      previous = state;
      if (isComplete(found, until)) return found;
    } catch (error) {
      if (error instanceof ApiError && error.code === "not_indexed")
        throw new UnconfirmedError(id, error);
      if (!isTemporary(error)) throw error;
      cause = error;
    }
    await sleep(POLL_SECONDS, signal);
  } while (Date.now() < deadline);
  throw new UnconfirmedError(id, cause);
}
