// SPDX-License-Identifier: Apache-2.0
// Signs and sends actions so that they apply once.  docs/API.md, "Exactly once", has the rules.
/** @import {Client} from "./client.js" */
/** @import {Wallet} from "./wallet.js" */
/** @import {Accepted, Action, SubmitOptions, TokenSigner} from "./types.js" */
/** @import {SignedTransaction, UnsignedTransaction} from "./types.js" */
import {isProtocolAction, proposeChange} from "./actions.js";
import {adaptArguments} from "./arguments.js";
import {AttemptLog} from "./attempts.js";
import {joinSdJwt} from "./disclosures.js";
import {hashText, randomBytes} from "./encoding.js";
import {
  ApiError, ArgumentError, FunctionChangedError, InputError, NetworkError, RefusedError,
  UnconfirmedError, VerificationError, isAbsent,
} from "./errors.js";
import {addDeclaredReaders, checkReaders, checkReceiver} from "./readers.js";
import {omitRepeatedValues} from "./repeated_values.js";
import {findRival, isUnapplied} from "./rivals.js";
import {READERS, Sealer} from "./schema.js";
import {CLOCK_TOLERANCE_SECONDS, nowSeconds} from "./time.js";
import {signingInput} from "./tokens.js";
import {apiPath, functionPath} from "./transport.js";

const ACTIONS_MAX = 64;
const LIFETIME_SECONDS = 86_400;
const NONCE_CHARACTERS = 24;  // of two bits each
/** For how long a submission competes for a number, or waits until an attempt is excluded. */
const SUBMISSION_MS = 120_000;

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

/** @typedef {{sealed: Action, disclosures: string[]}} SealedAction */

/**
 * Seals any number of actions.  Asks for the schemas each time, because a new version can make an
 * argument private.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 * @param {SubmitOptions} options @returns {Promise<SealedAction[]>}
 */
export async function sealEach(client, sender, actions, options) {
  const {functions: expected = [], acceptNewReaders} = options;
  /** @param {string} name */
  const requestSchema = async (name) => {
    const called = await client.request(functionPath(name));
    if (expected.some((one) => one.name === name && one.version !== called.version))
      throw new FunctionChangedError(`The function ${name} now has version ${called.version}.`);
    if (!acceptNewReaders) await checkReaders(client, sender, called);
    return called.params;
  };
  const schemas = new Map();
  for (const {action} of actions) {
    if (!isProtocolAction(action) && !schemas.has(action))
      schemas.set(action, await requestSchema(action));
  }
  const calls = await Promise.all(
    actions.map((call) => addDeclaredReaders(client, schemas.get(call.action) ?? {}, call)));
  // A browser hashes on another thread, so the actions must not wait for each other.
  const results = await Promise.allSettled(calls.map(async (call) => {
    if (isProtocolAction(call.action)) return {sealed: checkProposal(call), disclosures: []};
    const {action, ...values} = call;
    const sealer = new Sealer();
    const sealed = {action, ...await sealer.seal(schemas.get(action), values)};
    return {sealed, disclosures: sealer.disclosures};
  }));
  const all = results.map((result, index) => {
    if (result.status === "fulfilled") return result.value;
    if (result.reason instanceof ArgumentError) result.reason.action = index;
    throw result.reason;
  });
  const restricted = calls.filter((_, index) => READERS in all[index].sealed);
  if (restricted.length > 0) await checkReceiver(client, sender, restricted);
  return all;
}

/**
 * Seals the actions of one transaction.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 * @param {SubmitOptions} options
 */
export async function sealActions(client, sender, actions, options) {
  if (actions.length < 1 || actions.length > ACTIONS_MAX)
    throw new InputError(`A transaction has 1 to ${ACTIONS_MAX} actions, not ${actions.length}.`);
  const all = await sealEach(client, sender, actions, options);
  return {sealed: all.map((one) => one.sealed), disclosures: all.flatMap((one) => one.disclosures)};
}

/**
 * @param {Client} client @param {SignedTransaction} signed @param {string[]} disclosures
 * @param {SubmitOptions["force"]} [force] @returns {Promise<Accepted>}
 */
export async function sendTransaction(client, signed, disclosures, force, isRepeated = false) {
  const {id, token} = signed;
  const resend = () => sendTransaction(client, signed, disclosures, force, true);
  try {
    const answer = await client.request("/v1/tokens",
      {body: joinSdJwt(token, disclosures), query: {force: String(force || "") || undefined}});
    return {...answer, id, resend};
  } catch (error) {
    const problem = error instanceof ApiError ? error.problem : undefined;
    if (problem?.failure) throw new RefusedError(problem.failure);
    const status = problem?.status ?? 0;
    const isUncertain = error instanceof NetworkError || error instanceof VerificationError ||
      status === 408 || (status >= 500 && status !== 503);
    // The first copy of a repeated request may have used the number before the token expired, and a
    // node that stops answers 503 at any point.
    const mayHaveArrived = problem?.name === "seq_used" || (status === 503 && !problem?.rule) ||
      (isRepeated && problem?.name === "token_expired");
    if (!isUncertain && !mayHaveArrived) throw error;
    const found = await client.requestShared(apiPath("transactions", id)).catch((cause) => {
      if (!isAbsent(cause)) throw new UnconfirmedError(id, error, resend);
    });
    if (found && !isUnapplied(found)) return {id, private: found.private, resend};
    throw isUncertain ? new UnconfirmedError(id, error, resend) : error;
  }
}

/**
 * Returns another token each time.  The payload has no member for a nonce, so random whitespace
 * follows it.
 * @param {Client} client @param {Wallet} wallet @param {UnsignedTransaction} transaction
 * @returns {Promise<SignedTransaction>}
 */
export async function signTransaction(client, wallet, {actions, seq, mark = ""}) {
  if (/[^ \t\n\r]/.test(mark)) throw new InputError("A mark has only whitespace.");
  const iat = nowSeconds() - CLOCK_TOLERANCE_SECONDS, exp = iat + LIFETIME_SECONDS;
  const payload = {aud: await client.networkId(), seq, iat, exp, actions};
  const nonce = Array.from(randomBytes(NONCE_CHARACTERS), (byte) => " \t\n\r"[byte & 3]).join("");
  const input = signingInput("transaction+jwt", wallet.keyId, payload, nonce + mark);
  const token = `${input}.${await wallet.signText(input)}`;
  return {id: await hashText(token), exp, token};
}

/**
 * @param {Client} client @param {TokenSigner} wallet @param {Action[]} actions
 * @param {SubmitOptions} options @returns {Promise<Accepted>}
 */
export async function signAndSubmit(client, wallet, actions, options) {
  const {orPropose, signal, onSigned, idempotencyKey, mark} = options;
  const deadline = Date.now() + SUBMISSION_MS;
  const log = idempotencyKey === undefined ? undefined
    : await AttemptLog.open(client, wallet, actions, options);
  /** @param {unknown} error */
  const mayTakeNextNumber = (error) =>
    Object(error).code === "seq_used" && options.seq === undefined && Date.now() <= deadline;

  /**
   * Returns nothing if another program was faster.
   * @param {Action[]} actions @param {string[]} disclosures @param {number} seq
   * @returns {Promise<Accepted | undefined>}
   */
  const send = async (actions, disclosures, seq, proposed = false) => {
    // A node that holds the key does not sign for a number that is used.
    const [signed] = await wallet.signTransactions(client, [{actions, seq, ...mark && {mark}}])
      .catch((error) => mayTakeNextNumber(error) ? [] : Promise.reject(error));
    if (!signed) return;
    signal?.throwIfAborted();  // A transaction that was sent cannot be cancelled.
    const attempt = {id: signed.id, seq, exp: signed.exp, proposed};
    if (await log?.add(attempt) === false) return;
    await onSigned?.(attempt.id);
    try {
      const accepted = await sendTransaction(client, signed, disclosures, options.force);
      return {...accepted, ...proposed && {proposed}};
    } catch (error) {
      if (!mayTakeNextNumber(error instanceof UnconfirmedError ? error.cause : error) ||
        !await findRival(client, wallet, attempt).catch(() => {})) throw error;
      log?.excluded.add(attempt.id);
    }
  };

  for (;;) {
    const earlier = await log?.review(deadline, signal);
    if (typeof earlier === "object") return earlier;
    const adapted = await adaptArguments(client, actions, options.exact);
    const needed = await omitRepeatedValues(client, wallet.keyId, adapted);
    const {sealed, disclosures} = await sealActions(client, wallet.keyId, needed, options);
    const seq = options.seq ?? earlier ?? (await client.member(wallet.keyId)).next_seq;
    const accepted = await send(sealed, disclosures, seq).catch((error) => {
      if (!(orPropose && error instanceof ApiError && error.code === "needs_approval")) throw error;
      return send([checkProposal(proposeChange(sealed))], disclosures, seq, true);
    });
    if (accepted) return accepted;
  }
}
