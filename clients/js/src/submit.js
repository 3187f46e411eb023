// SPDX-License-Identifier: Apache-2.0
// Signs and sends a transaction.  The actions are never signed with a second `seq`: a node could
// pretend that the first attempt has failed, and then have them executed twice.
/** @import {Client} from "./client.js" */
/** @import {Wallet} from "./wallet.js" */
/** @import {Accepted, Action, SubmitOptions} from "./types.js" */
import {isProtocolAction, proposeChange} from "./actions.js";
import {joinSdJwt} from "./disclosures.js";
import {hashText} from "./encoding.js";
import {
  ApiError, ArgumentError, FunctionChangedError, InputError, NetworkError, RefusedError,
  UnconfirmedError, VerificationError, hasStatus,
} from "./errors.js";
import {Sealer} from "./schema.js";
import {CLOCK_TOLERANCE_SECONDS, nowSeconds} from "./time.js";
import {apiPath} from "./transport.js";

const ACTIONS_MAX = 64;
const LIFETIME_SECONDS = 86_400;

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
    const isUncertain = error instanceof NetworkError || error instanceof VerificationError ||
      hasStatus(error, 500, 502, 504);
    // A request that was repeated can find that its first copy has used the number.
    if (!isUncertain && problem?.name !== "seq_used") throw error;
    const found = await client.transport.request(apiPath("transactions", id)).catch((cause) => {
      if (!hasStatus(cause, 404)) throw new UnconfirmedError(id, error, resend);
    });
    if (found) return {id, private: found.private, resend};
    throw isUncertain ? new UnconfirmedError(id, error, resend) : error;
  }
}

/**
 * @param {Client} client @param {Wallet} wallet @param {Action[]} actions
 * @param {SubmitOptions} options @returns {Promise<Accepted>}
 */
export async function signAndSubmit(client, wallet, actions, options) {
  const {orPropose, signal, onSigned, functions} = options;
  const {sealed, disclosures} = await sealActions(client, actions, functions);
  const iat = nowSeconds() - CLOCK_TOLERANCE_SECONDS;
  const seq = options.seq ?? (await client.member(wallet.keyId)).next_seq;
  const claims = {aud: await client.networkId(), seq, iat, exp: iat + LIFETIME_SECONDS};
  signal?.throwIfAborted();  // A transaction that was sent cannot be cancelled.
  /** @param {Action[]} actions */
  const send = async (actions) => {
    const token = await wallet.signToken("transaction+jwt", {...claims, actions});
    await onSigned?.(await hashText(token));
    return sendTransaction(client, token, disclosures);
  };
  try {
    return await send(sealed);
  } catch (error) {
    if (!(orPropose && error instanceof ApiError && error.code === "needs_approval")) throw error;
    return {...await send([checkProposal(proposeChange(sealed))]), proposed: true};
  }
}
