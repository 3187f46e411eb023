// SPDX-License-Identifier: Apache-2.0
// The transactions that were signed for an idempotency key, as docs/API.md describes them.
/** @import {Action, AttemptStore} from "./types.js" */
import {canonicalJson, hashText, parseJson, toBytes} from "./encoding.js";
import {InputError, verify} from "./errors.js";

/** @typedef {{id: string, seq: number, exp: number, proposed: boolean}} Attempt */

const KEY_BYTES_MAX = 255;

/** The entry for Node.js sets this. @type {{store?: AttemptStore}} */
export const attemptDefaults = {};

/**
 * Several programs can use a key at the same time.  Only a hash of the actions is stored.
 * @param {{network: string, wallet: string, key: string, actions: Action[]}} request
 */
export async function openAttemptLog({network, wallet, key, actions}, store = attemptDefaults.store) {
  if (typeof key !== "string" || !key || toBytes(key).length > KEY_BYTES_MAX)
    throw new InputError(`An idempotency key is a text of 1 to ${KEY_BYTES_MAX} bytes.`);
  if (!store) throw new InputError("Here, an idempotency key needs the option `attemptStore`.");
  const name = await hashText(canonicalJson([network, wallet, key]));
  const hash = await hashText(canonicalJson([key, actions]));
  /** @type {Attempt[]} */
  const attempts = [];
  const nextName = () => `${name}.${attempts.length}`;
  return {
    /** Returns all attempts, oldest first. */
    async read() {
      for (let text; typeof (text = await store.read(nextName())) === "string";) {
        const stored = parseJson(toBytes(text));
        verify(typeof stored?.id === "string" && [stored.seq, stored.exp].every(Number.isInteger),
          `The stored attempt ${nextName()} is damaged.`);
        if (stored.actions !== hash)
          throw new InputError("This idempotency key was used for other actions. Use a new key.");
        attempts.push(stored);
      }
      return attempts;
    },
    /** Returns false if another program has added one since `read`. @param {Attempt} attempt */
    async add(attempt) {
      const isNew = await store.create(nextName(), canonicalJson({...attempt, actions: hash}));
      if (isNew) attempts.push(attempt);
      return isNew;
    },
  };
}
