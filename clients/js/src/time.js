// SPDX-License-Identifier: Apache-2.0

/** Tokens are valid from this long ago, because the clock of a miner may be behind ours. */
export const CLOCK_TOLERANCE_SECONDS = 300;

export const nowSeconds = () => Math.floor(Date.now() / 1000);

/** @param {number} seconds @param {AbortSignal} [signal] */
export async function sleep(seconds, signal) {
  signal?.throwIfAborted();
  await new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", finish);
      resolve(undefined);
    };
    const timer = setTimeout(finish, 1000 * seconds);
    signal?.addEventListener("abort", finish);
  });
  signal?.throwIfAborted();
}

/** The pause is random, so that clients do not all return at once. @param {number} failures */
export const backoffSeconds = (failures) => Math.min(2 ** failures / 4, 5) * (1 + Math.random());

/** Runs tasks one after the other, even if some of them fail. */
export class TaskQueue {
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();

  /** @template T @param {() => Promise<T>} task */
  run(task) {
    const result = this.#last.then(task);
    this.#last = result.catch(() => {});
    return result;
  }
}
