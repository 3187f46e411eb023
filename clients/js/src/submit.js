// SPDX-License-Identifier: Apache-2.0
// Signs and sends actions so that they apply once.  docs/API.md, "Exactly once", has the rules.
/** @import {Attempt} from "./attempts.js" */
/** @import {Client} from "./client.js" */
/** @import {Wallet} from "./wallet.js" */
/** @import {Accepted, Action, SubmitOptions, Transaction} from "./types.js" */
import {isProtocolAction, proposeChange} from "./actions.js";
import {openAttemptLog} from "./attempts.js";
import {joinSdJwt} from "./disclosures.js";
import {hashText, randomBytes} from "./encoding.js";
import {
  ApiError, ArgumentError, FunctionChangedError, InputError, NetworkError, RefusedError,
  UnconfirmedError, VerificationError, isAbsent,
} from "./errors.js";
import {Sealer} from "./schema.js";
import {CLOCK_TOLERANCE_SECONDS, nowSeconds, sleep} from "./time.js";
import {isSignedBy, readToken, signingInput} from "./tokens.js";
import {apiPath} from "./transport.js";

const ACTIONS_MAX = 64;
const LIFETIME_SECONDS = 86_400;
const NONCE_CHARACTERS = 24;  // of two bits each
/** For how long a submission competes for a number, or waits until an attempt is excluded. */
const SUBMISSION_MS = 120_000;
const POLL_SECONDS = 0.5;

/** Nothing would seal the action of a contract inside a change. @param {Action} proposal */
function checkProposal(proposal) {
  for (const inner of /** @type {Action[]} */ ([proposal.actions ?? []].flat())) {
    if (!isProtocolAction(inner.action))
      throw new InputError("Admins can only approve actions of the protocol. " +
        `Submit ${inner.action} in another transaction.`);
    checkProposal(inner);
  }
  return proposal;
}

/**
 * Asks for the schemas each time, because a new version can make an argument private.
 * @param {Client} client @param {Action[]} actions @param {SubmitOptions["functions"]} expected
 */
export async function sealActions(client, actions, expected = []) {
  if (actions.length < 1 || actions.length > ACTIONS_MAX)
    throw new InputError(`A transaction has 1 to ${ACTIONS_MAX} actions, not ${actions.length}.`);
  const sealer = new Sealer();
  const schemas = new Map();
  /** @param {Action} call */
  const sealCall = async ({action, ...values}) => {
    if (!schemas.has(action)) {
      const {params, version} = await client.request(apiPath("functions", action));
      if (expected.some((one) => one.name === action && one.version !== version))
        throw new FunctionChangedError(`The function ${action} now has version ${version}.`);
      schemas.set(action, params);
    }
    return {action, ...await sealer.seal(schemas.get(action), values)};
  };
  /** @type {Action[]} */
  const sealed = [];
  try {
    for (const one of actions)
      sealed.push(isProtocolAction(one.action) ? checkProposal(one) : await sealCall(one));
  } catch (error) {
    if (error instanceof ArgumentError) error.action = sealed.length;
    throw error;
  }
  return {sealed, disclosures: sealer.disclosures};
}

/**
 * @param {Client} client @param {string} token @param {string[]} disclosures
 * @returns {Promise<Accepted>}
 */
async function sendTransaction(client, token, disclosures) {
  const id = await hashText(token);
  const resend = () => sendTransaction(client, token, disclosures);
  try {
    const answer = await client.request("/v1/tokens", {body: joinSdJwt(token, disclosures)});
    return {...answer, id, resend};
  } catch (error) {
    const problem = error instanceof ApiError ? error.problem : undefined;
    if (problem?.failure) throw new RefusedError(problem.failure);
    const status = problem?.status ?? 0;
    const isUncertain = error instanceof NetworkError || error instanceof VerificationError ||
      status === 408 || (status >= 500 && status !== 503);
    // The first copy of a repeated request may have used the number, and a node that stops answers
    // 503 at any point.
    const mayHaveArrived = problem?.name === "seq_used" || (status === 503 && !problem?.rule);
    if (!isUncertain && !mayHaveArrived) throw error;
    const found = await client.transport.request(apiPath("transactions", id)).catch((cause) => {
      if (!isAbsent(cause)) throw new UnconfirmedError(id, error, resend);
    });
    if (found && found.status !== "lost") return {id, private: found.private, resend};
    throw isUncertain ? new UnconfirmedError(id, error, resend) : error;
  }
}

/**
 * Returns another token each time.  The payload has no member for a nonce, so random whitespace
 * follows it.
 * @param {Wallet} wallet @param {object} payload
 */
async function signUnique(wallet, payload) {
  const nonce = Array.from(randomBytes(NONCE_CHARACTERS), (byte) => " \t\n\r"[byte & 3]).join("");
  const input = signingInput("transaction+jwt", wallet.keyId, payload, nonce);
  return `${input}.${await wallet.signText(input)}`;
}

/** One call of `Wallet.submit`. */
export class Submission {
  #client;
  #wallet;
  #options;
  #deadline = Date.now() + SUBMISSION_MS;
  /** The ids of attempts that can never apply. */
  #excluded = new Set();
  /** @type {Awaited<ReturnType<typeof openAttemptLog>> | undefined} */
  #log;

  /** @param {Client} client @param {Wallet} wallet @param {SubmitOptions} options */
  constructor(client, wallet, options) {
    this.#client = client;
    this.#wallet = wallet;
    this.#options = options;
  }

  /** @param {Action[]} actions @returns {Promise<Accepted>} */
  async run(actions) {
    const {idempotencyKey: key, attemptStore, seq} = this.#options;
    if (key !== undefined) {
      if (seq !== undefined) throw new InputError("Pass either `seq` or `idempotencyKey`.");
      const network = await this.#client.networkId(), wallet = (await this.#member()).id;
      this.#log = await openAttemptLog({network, wallet, key, actions}, attemptStore);
    }
    for (;;) {
      const attempts = (await this.#log?.read() ?? []).filter(({id}) => !this.#excluded.has(id));
      // An attempt that arrives after this request has this number, or the search finds it.
      const next = seq ?? (await this.#member()).next_seq;
      const accepted = await this.#findAccepted(attempts) ??
        (await this.#areExcluded(attempts, next) && await this.#sealAndSend(actions, next));
      if (accepted) return accepted;
    }
  }

  #member() {
    return this.#client.member(this.#wallet.keyId);
  }

  /**
   * Returns nothing if the node does not know the transaction, or cannot search for it.
   * @param {string} name @returns {Promise<Transaction | undefined>}
   */
  #findKnown(name) {
    return this.#client.request(apiPath("transactions", name)).catch((error) => {
      if (!isAbsent(error) && !["not_indexed", "bad_hex"].includes(error.code)) throw error;
    });
  }

  /** @param {Attempt[]} attempts @returns {Promise<Accepted | undefined>} */
  async #findAccepted(attempts) {
    let copy;  // of a lost attempt, which `jotchain resubmit` may have made
    for (const {id, proposed} of attempts) {
      const found = await this.#findKnown(id);
      if (found && found.status !== "lost")
        return {id, private: found.private, ...proposed && {proposed}};
      if (!attempts.some((own) => own.id === found?.sent_again)) copy ??= found?.sent_again;
    }
    if (copy) throw new UnconfirmedError(copy);
  }

  /** Returns another transaction that this key has signed with the number. @param {Attempt} own */
  async #findRival({id, seq}) {
    const found = await this.#findKnown(`${(await this.#member()).id}@${seq}`);
    if (!found || await hashText(found.token) === id) return;
    const {payload, input, signature} = readToken(found.token, "transaction+jwt");
    if (payload.seq === seq && payload.aud === await this.#client.networkId() &&
      await isSignedBy(this.#wallet.jwk, input, signature)) return found;
  }

  /**
   * Returns whether no attempt can apply together with a transaction with the number `next`, or
   * false if that will be known soon.  An attempt may be waiting on another node.
   * @param {Attempt[]} attempts @param {number} next
   */
  async #areExcluded(attempts, next) {
    for (const attempt of attempts) {
      if (attempt.seq === next || (attempt.seq > next && attempt.exp < nowSeconds())) continue;
      const rival = attempt.seq < next ? await this.#findRival(attempt) : undefined;
      if (!rival || (!rival.final && Date.now() > this.#deadline))
        throw new UnconfirmedError(attempt.id);
      if (!rival.final) return sleep(POLL_SECONDS, this.#options.signal).then(() => false);
      this.#excluded.add(attempt.id);
    }
    return true;
  }

  /** @param {Action[]} actions @param {number} seq @returns {Promise<Accepted | undefined>} */
  async #sealAndSend(actions, seq) {
    const {orPropose, signal, functions} = this.#options;
    const {sealed, disclosures} = await sealActions(this.#client, actions, functions);
    const iat = nowSeconds() - CLOCK_TOLERANCE_SECONDS;
    const claims = {aud: await this.#client.networkId(), seq, iat, exp: iat + LIFETIME_SECONDS};
    signal?.throwIfAborted();  // A transaction that was sent cannot be cancelled.
    try {
      return await this.#send({...claims, actions: sealed}, disclosures, false);
    } catch (error) {
      if (!(orPropose && error instanceof ApiError && error.code === "needs_approval")) throw error;
      const proposal = checkProposal(proposeChange(sealed));
      return this.#send({...claims, actions: [proposal]}, disclosures, true);
    }
  }

  /**
   * Returns nothing if another program was faster.
   * @param {{seq: number, exp: number, actions: Action[]}} payload @param {string[]} disclosures
   * @param {boolean} proposed @returns {Promise<Accepted | undefined>}
   */
  async #send(payload, disclosures, proposed) {
    const token = await signUnique(this.#wallet, payload);
    const attempt = {id: await hashText(token), seq: payload.seq, exp: payload.exp, proposed};
    if (await this.#log?.add(attempt) === false) return;
    await this.#options.onSigned?.(attempt.id);
    try {
      return {...await sendTransaction(this.#client, token, disclosures), ...proposed && {proposed}};
    } catch (error) {
      const {code} = Object(error instanceof UnconfirmedError ? error.cause : error);
      const mayMoveOn = this.#options.seq === undefined && Date.now() < this.#deadline;
      if (code !== "seq_used" || !mayMoveOn || !await this.#findRival(attempt).catch(() => {}))
        throw error;
      this.#excluded.add(attempt.id);
    }
  }
}
