// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {Action, Invitation, Login, PublicKey, Signer, SubmitOptions} from "./types.js" */
/** @import {TokenSigner, UnsignedTransaction} from "./types.js" */
import {toBase64url, toBytes} from "./encoding.js";
import {InputError} from "./errors.js";
import {signAndSubmit, signTransaction} from "./submit.js";
import {CLOCK_TOLERANCE_SECONDS, nowSeconds} from "./time.js";
import {RS256, signingInput} from "./tokens.js";

const LOGIN_SECONDS = 600;
const REGISTRATION_SECONDS = 2_592_000;  // 30 days

/**
 * A key that can sign, but that no script can read.  `openWallet` and `createWallet` return one.
 * @implements {Signer} @implements {TokenSigner}
 */
export class Wallet {
  #key;
  hasKey = true;

  /** @param {CryptoKey} key @param {PublicKey} jwk @param {string} keyId */
  constructor(key, jwk, keyId) {
    this.#key = key;
    this.jwk = jwk;
    /** The thumbprint.  It is also the id of the wallet, unless it has replaced another key. */
    this.keyId = keyId;
  }

  /** Returns the RS256 signature, for tokens with other headers. @param {string} input */
  async signText(input) {
    return toBase64url(new Uint8Array(await crypto.subtle.sign(RS256, this.#key, toBytes(input))));
  }

  /** @param {string} typ @param {object} payload */
  async signToken(typ, payload) {
    const input = signingInput(typ, this.keyId, payload);
    return `${input}.${await this.signText(input)}`;
  }

  /** @param {Client} client @param {UnsignedTransaction[]} transactions */
  signTransactions(client, transactions) {
    return Promise.all(transactions.map((one) => signTransaction(client, this, one)));
  }

  /**
   * Returns the token with which an admin registers this key.  With `replaces`, the token can only
   * replace the key of the wallet with this id.  Without `network`, only a new network takes it.
   * With `organisation`, the wallet agrees to take `post` in the organisation with this id.
   * @param {{name: string, network?: string, replaces?: string} & Partial<Invitation>} request
   */
  async registrationRequest({name, network, replaces, organisation, post = "staff"}) {
    if (!/^\P{Cc}{1,64}$/u.test(name))
      throw new InputError("A name has 1 to 64 characters and no control characters.");
    if (replaces && organisation)
      throw new InputError("A token either replaces a key or joins an organisation.");
    if (!["staff", "first_manager", "manager"].includes(post))
      throw new InputError("The post is staff, first_manager or manager.");
    const prefix = post === "staff" ? "organisation" : post;
    const sub = organisation ? `${prefix}.${organisation}` : replaces;
    const iat = nowSeconds() - CLOCK_TOLERANCE_SECONDS;
    return this.signToken("wallet+jwt",
      {name, jwk: this.jwk, aud: network, sub, iat, exp: iat + REGISTRATION_SECONDS});
  }

  /**
   * Signs the origin to which the client connects, so that the node cannot pass the login on.
   * @param {Client} client @returns {Promise<Login>}
   */
  async logIn({transport}) {
    const {nonce} = await transport.request("/v1/login/challenge");
    const iat = nowSeconds();
    const claims = {aud: transport.origin, nonce, scope: "private", iat, exp: iat + LOGIN_SECONDS};
    return transport.request("/v1/login", {body: await this.signToken("login+jwt", claims)});
  }

  /** @param {Client} client @param {Action[]} actions @param {SubmitOptions} options */
  submit(client, actions, options = {}) {
    return signAndSubmit(client, this, actions, options);
  }
}
