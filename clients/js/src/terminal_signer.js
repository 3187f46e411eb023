// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {Accepted, Action, CertificateRequest, Login, Signer, SubmitOptions} from "./types.js" */
import {adaptArguments} from "./arguments.js";
import {InputError, JotchainError, RefusedError, isTemporary} from "./errors.js";
import {sealActions} from "./submit.js";
import {sleep} from "./time.js";

const REQUEST_PATH = "/v1/browser/request";
const POLL_SECONDS = 0.5;

/**
 * Asks `jotchain login --browser` to sign, which shows each transaction and certificate to its user.
 * @implements {Signer}
 */
export class TerminalSigner {
  #code;
  #token;
  hasKey = false;
  asksUser = true;

  /**
   * `code` is the end of the link ORIGIN/#login/CODE.  A page that is loaded again continues its
   * session with `token`, its last access token.
   * @param {{code?: string, token?: string}} credential
   */
  constructor({code, token}) {
    this.#code = code;
    this.#token = token;
  }

  /** @param {Client} client @returns {Promise<Login>} */
  async logIn({transport}) {
    const login = await (this.#token
      ? transport.request("/v1/browser/renew", {body: {}, token: this.#token})
      : transport.request("/v1/browser/enter", {body: {code: this.#code}}));
    this.#token = login.access_token;
    return login;
  }

  /**
   * @param {Client} client @param {Action[]} actions @param {SubmitOptions} options
   * @returns {Promise<Accepted>}
   */
  async submit(client, actions, options = {}) {
    const {signal, idempotencyKey} = options;
    if (idempotencyKey !== undefined) throw new InputError("An idempotency key needs a `Wallet`.");
    if (options.mark) throw new InputError("A terminal cannot accept an entry of the inbox.");
    const adapted = await adaptArguments(client, actions);
    // This reports wrong arguments as a wallet does.  The command must show the plain values.
    await sealActions(client, client.login?.wallet ?? "", adapted, options);
    return this.#ask(client, {actions: adapted}, signal);
  }

  /**
   * The command reads the records itself, asks once, signs the credential and submits it.
   * Returns the ids of the last transaction and of the certificate.
   * @param {Client} client @param {CertificateRequest} certificate @param {SubmitOptions} options
   * @returns {Promise<Accepted & {certificate: string}>}
   */
  issueCertificate(client, certificate, {signal} = {}) {
    return this.#ask(client, {certificate}, signal);
  }

  /** @param {Client} client @param {object} body @param {AbortSignal} [signal] */
  async #ask(client, body, signal) {
    let request = await client.request(REQUEST_PATH, {body, signal});
    const {number} = request;
    while (!request.result) {
      await sleep(POLL_SECONDS, signal);
      request = await client.request(REQUEST_PATH, {signal})
        .catch((error) => isTemporary(error) ? request : Promise.reject(error));
      if (request.number !== number)
        throw new JotchainError("Another page uses this session. The terminal shows the result.");
    }
    if (request.result.refusal) throw new RefusedError({message: request.result.refusal});
    return request.result;
  }

  /** @param {string} typ @returns {Promise<string>} */
  async signToken(typ) {
    throw new InputError(`The command does not sign a ${typ} for a page. Open a wallet file.`);
  }
}
