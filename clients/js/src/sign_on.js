// SPDX-License-Identifier: Apache-2.0
// Single sign-on (docs/SIGN_ON.md).  The organisation's node holds the key, and signs.
/** @import {Client} from "./client.js" */
/** @import {Wallet} from "./wallet.js" */
/** @import * as T from "./types.js" */
/** @import {Signer, TokenSigner} from "./types.js" */
import {canonicalJson, randomBytes, toBytes, toHex} from "./encoding.js";
import {ApiError, InputError, JotchainError, SignedOutError, hasStatus, verify} from "./errors.js";
import {signAndSubmit} from "./submit.js";
import {sleep} from "./time.js";
import {signingInput} from "./tokens.js";
import {apiPath} from "./transport.js";

const SIGNED_AT_ONCE = 32;
const REQUEST_BYTES_MAX = 500_000;
const REASON_CHARACTERS_MAX = 300;
const BUSY_SECONDS_MAX = 120;

/** The provider has returned an error in place of a code.  `reason` has its words. */
export class ProviderError extends JotchainError {
  /** @param {string} reason */
  constructor(reason) {
    super(`The provider has refused the sign-in: ${reason}`);
    this.reason = reason;
  }
}

/** The wallet of the account cannot be used yet.  The same session succeeds later. */
export class SignOnPendingError extends JotchainError {
  /** @param {Pick<T.SignOnSession, "waiting" | "code">} answer */
  constructor({waiting, code}) {
    super(`The sign-in waits for a ${waiting}. Try again later.`);
    this.waiting = waiting;
    this.code = code;
  }
}

/**
 * Repeats a request that a busy node has not begun, as when a whole class signs in from one address.
 * @template R @param {() => Promise<R>} send @returns {Promise<R>}
 */
async function repeatWhileBusy(send) {
  for (let waited = 0; ;) {
    try {
      return await send();
    } catch (error) {
      const isBusy = error instanceof ApiError && error.code !== "sign_on_unavailable";
      const seconds = isBusy ? error.retryAfterSeconds * (1 + Math.random()) : 0;
      waited += seconds;
      if (!seconds || waited > BUSY_SECONDS_MAX) throw error;
      await sleep(seconds);
    }
  }
}

/**
 * Returns the address at which the person signs in.  Keep the result until the provider returns.
 * With `fresh`, the provider must ask even a person who is still signed in there.
 * @param {Client} client @param {{fresh?: boolean}} options @returns {Promise<T.SignOnAttempt>}
 */
export async function beginSignOn({transport, login}, {fresh} = {}) {
  const secret = toHex(randomBytes(32));
  /** With a token, strangers cannot hold the request up. @param {string} [token] */
  const begin = (token) =>
    repeatWhileBusy(() =>
      transport.request("/v1/sign-on/begin", {body: {secret, fresh}, token, retrySeconds: 0}),
    );
  const {url, state} = await begin(login?.access_token).catch((error) =>
    hasStatus(error, 401) ? begin() : Promise.reject(error),
  );
  verify(/^https?:\/\//.test(url), "The address of the provider is not valid.");
  return {url, state, secret};
}

/** Anyone can make a link with a code or an error. @param {T.SignOnReturn} returned */
function readReturn({attempt: {secret, state}, query}) {
  const given = Object.fromEntries(new URLSearchParams(query));
  if (given.state !== state) throw new InputError("This answer belongs to another sign-in.");
  if (given.code && !given.error) return {secret, state, code: given.code, iss: given.iss};
  throw new ProviderError(
    (given.error_description || given.error || "").slice(0, REASON_CHARACTERS_MAX),
  );
}

/** A code works once, so a failed request is not repeated. @param {T.SignOnReturn} returned */
const redeem = (returned) => ({body: readReturn(returned), retrySeconds: 0, timeoutSeconds: 60});

/**
 * Returns the session for a `SignOnSigner`.
 * @param {Client} client @param {T.SignOnReturn} returned @returns {Promise<T.SignOnSession>}
 */
export const finishSignOn = async ({transport}, returned) =>
  repeatWhileBusy(() => transport.request("/v1/sign-on/finish", redeem(returned)));

/**
 * Links the account to the wallet that is signed in, so that it gets no second one.
 * @param {Client} client @param {T.SignOnReturn} returned @returns {Promise<void>}
 */
export async function linkAccount(client, returned) {
  await client.request("/v1/sign-on/link", redeem(returned));
}

/** @param {T.UnsignedTransaction[]} transactions */
function splitIntoRequests(transactions) {
  /** @type {T.UnsignedTransaction[][]} */
  const groups = [];
  let bytes = Infinity;
  for (const transaction of transactions) {
    const added = toBytes(canonicalJson(transaction)).length + 1;
    if (bytes + added > REQUEST_BYTES_MAX || groups.at(-1)?.length === SIGNED_AT_ONCE) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)?.push(transaction);
    bytes += added;
  }
  return groups;
}

/**
 * Lets the node sign actions of contracts, proofs and credentials.  In place of a transaction, the
 * node returns a ticket, which only it can open.  So nobody can keep a transaction for later.
 * @implements {Signer} @implements {TokenSigner}
 */
export class SignOnSigner {
  /** @type {{client: Client, member: T.Member} | undefined} */
  #owner;
  /** @type {string | undefined} */
  #confirmation;
  hasKey = false;

  /** @param {string} session from `finishSignOn` */
  constructor(session) {
    /** It is a secret.  A later session of the same person can replace it. */
    this.session = session;
  }

  get keyId() {
    return this.#requireOwner().member.kid;
  }

  get jwk() {
    return this.#requireOwner().member.jwk;
  }

  /** Throws SignOnPendingError until the wallet exists. @param {Client} client */
  async logIn(client) {
    const {transport} = client;
    // Other requests wait for this one, and the last token may still be valid.
    const answer = await transport.request("/v1/sign-on/renew", {
      body: {session: this.session},
      retrySeconds: 0,
    });
    if (answer.waiting) throw new SignOnPendingError(answer);
    const {session: _, ...login} = answer;
    const member =
      this.#owner?.member ??
      (await transport.request(apiPath("wallets", login.wallet), {token: login.access_token}));
    if (member.id !== login.wallet) throw new SignedOutError("Another person has signed in.");
    this.#owner = {client, member};
    return /** @type {T.Login} */ (login);
  }

  /** Ends the session for all its users. @param {Client} client */
  async logOut({transport}) {
    await transport.request("/v1/sign-on/end", {body: {session: this.session}});
  }

  /** @param {Client} client @param {T.Action[]} actions @param {T.SubmitOptions} options */
  submit(client, actions, options = {}) {
    return signAndSubmit(client, this, actions, options);
  }

  /**
   * Allows sign-offs for a few minutes.  The attempt must have begun with `fresh`.
   * @param {T.SignOnReturn} returned
   */
  async confirm(returned) {
    this.#confirmation = (await this.#request("confirm", redeem(returned))).confirmation;
  }

  /**
   * Asks to replace the held key with that of `wallet`.  Returns the code for a manager.
   * @param {Wallet} wallet @returns {Promise<string>}
   */
  async requestTakeOver(wallet) {
    const {
      client,
      member: {id, name},
    } = this.#requireOwner();
    const token = await wallet.registrationRequest({
      name,
      network: await client.networkId(),
      replaces: id,
    });
    return (await this.#request("take-over", {body: {token}})).code;
  }

  /**
   * @param {Client} client @param {T.UnsignedTransaction[]} transactions
   * @returns {Promise<T.SignedTransaction[]>}
   */
  async signTransactions(client, transactions) {
    const answers = await Promise.all(
      splitIntoRequests(transactions).map((some) =>
        client.request("/v1/sign-on/sign", {
          body: {transactions: some, confirmation: this.#confirmation},
        }),
      ),
    );
    const signed = answers.flatMap((answer) => answer.transactions);
    verify(signed.length === transactions.length, "The node has not signed all transactions.");
    return signed.map(({id, exp, ticket}) => ({id, exp, token: ticket}));
  }

  /** @param {string} input @returns {Promise<string>} */
  async signText(input) {
    return (await this.#request("token", {body: {input}})).signature;
  }

  /** @param {string} typ @param {object} payload */
  async signToken(typ, payload) {
    const input = signingInput(typ, this.keyId, payload);
    return `${input}.${await this.signText(input)}`;
  }

  /** @param {string} step @param {T.RequestOptions} options */
  #request(step, options) {
    return this.#requireOwner().client.request(`/v1/sign-on/${step}`, options);
  }

  #requireOwner() {
    if (!this.#owner) throw new SignedOutError("Nobody is signed in. Call `signIn` first.");
    return this.#owner;
  }
}
