// SPDX-License-Identifier: Apache-2.0
// The transactions that were signed for an idempotency key, as docs/BEHAVIOUR.md describes them.
/** @import {Client} from "./client.js" */
/** @import {Accepted, Action, AttemptStore, SubmitOptions, TokenSigner} from "./types.js" */
import {canonicalJson, hashText, parseJson, toBytes} from "./encoding.js";
import {InputError, LostError, UnconfirmedError, verify} from "./errors.js";
import {findKnown, findRival, hasExpiredFinally, isUnapplied} from "./rivals.js";
import {sleep} from "./time.js";

/** @typedef {{id: string, seq: number, exp: number, proposed: boolean}} Attempt */

const KEY_BYTES_MAX = 255;
const POLL_SECONDS = 0.5;

/** The entry for Node.js sets this. @type {{store?: AttemptStore}} */
export const attemptDefaults = {};

/** Several programs can use a key at the same time.  Only a hash of the actions is stored. */
export class AttemptLog {
  #client;
  #wallet;
  #files;
  /** @type {Attempt[]} */
  #attempts = [];
  /** The ids of attempts that can never apply. */
  excluded = new Set();

  /**
   * @param {Client} client @param {TokenSigner} wallet
   * @param {{store: AttemptStore, name: string, actions: string}} files
   */
  constructor(client, wallet, files) {
    this.#client = client;
    this.#wallet = wallet;
    this.#files = files;
  }

  /**
   * @param {Client} client @param {TokenSigner} wallet @param {Action[]} actions
   * @param {SubmitOptions} options
   */
  static async open(client, wallet, actions, options) {
    const {idempotencyKey: key, attemptStore: store = attemptDefaults.store, seq} = options;
    if (typeof key !== "string" || !key || toBytes(key).length > KEY_BYTES_MAX)
      throw new InputError(`An idempotency key is a text of 1 to ${KEY_BYTES_MAX} bytes.`);
    if (!store) throw new InputError("Here, an idempotency key needs the option `attemptStore`.");
    if (seq !== undefined) throw new InputError("Pass either `seq` or `idempotencyKey`.");
    const owner = [await client.networkId(), (await client.member(wallet.keyId)).id];
    const name = await hashText(canonicalJson([...owner, key]));
    return new AttemptLog(client, wallet, {
      store,
      name,
      actions: await hashText(canonicalJson([key, actions])),
    });
  }

  /**
   * Returns the attempt that the node has accepted, or else a number that is safe for a new one.
   * @param {number} deadline @param {AbortSignal} [signal] @returns {Promise<Accepted | number>}
   */
  async review(deadline, signal) {
    for (; ; await sleep(POLL_SECONDS, signal)) {
      const attempts = (await this.#read()).filter(({id}) => !this.excluded.has(id));
      // An attempt that arrives after this request has this number, or the search finds it.
      const next = (await this.#client.member(this.#wallet.keyId)).next_seq;
      const accepted = await this.#findAccepted(attempts);
      if (accepted) return accepted;
      if (await this.#areExcluded(attempts, next, deadline)) return next;
    }
  }

  /** Returns false if another program has added one since `review`. @param {Attempt} attempt */
  async add(attempt) {
    const {store, actions} = this.#files;
    const isNew = await store.create(this.#nextName(), canonicalJson({...attempt, actions}));
    if (isNew) this.#attempts.push(attempt);
    return isNew;
  }

  #nextName() {
    return `${this.#files.name}.${this.#attempts.length}`;
  }

  async #read() {
    for (let text; typeof (text = await this.#files.store.read(this.#nextName())) === "string";) {
      const stored = parseJson(toBytes(text));
      verify(
        typeof stored?.id === "string" && [stored.seq, stored.exp].every(Number.isInteger),
        `The stored attempt ${this.#nextName()} is damaged.`,
      );
      if (stored.actions !== this.#files.actions)
        throw new InputError(
          "This idempotency key was used for other actions, which may have " +
            "applied. Use a new key only for a new request.",
        );
      this.#attempts.push(stored);
    }
    return this.#attempts;
  }

  /** @param {Attempt[]} attempts @returns {Promise<Accepted | undefined>} */
  async #findAccepted(attempts) {
    let copy; // of a lost attempt, which `jotchain resubmit` may have made
    for (const {id, proposed} of attempts) {
      const found = await findKnown(this.#client, id);
      if (found && !isUnapplied(found))
        return {id, private: found.private, ...(proposed && {proposed})};
      if (found?.needs_check && !found.sent_again)
        throw new LostError(`${found.reason}. Check that, and use a new idempotency key.`);
      if (!attempts.some((own) => own.id === found?.sent_again)) copy ??= found?.sent_again;
    }
    if (copy) throw new UnconfirmedError(copy);
  }

  /**
   * Returns whether no attempt can apply together with a transaction with the number `next`, or
   * false if that will be known soon.  An attempt may be waiting on another node.
   * @param {Attempt[]} attempts @param {number} next @param {number} deadline
   */
  async #areExcluded(attempts, next, deadline) {
    for (const attempt of attempts) {
      if (attempt.seq === next) continue;
      if (attempt.seq > next && (await hasExpiredFinally(this.#client, attempt))) continue;
      const rival = attempt.seq < next && (await findRival(this.#client, this.#wallet, attempt));
      if (!rival || (!rival.final && Date.now() > deadline)) throw new UnconfirmedError(attempt.id);
      if (!rival.final) return false;
      this.excluded.add(attempt.id);
    }
    return true;
  }
}
