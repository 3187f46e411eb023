// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {Login, RequestOptions, Signer} from "./types.js" */
import {SignedOutError, hasStatus, isTemporary} from "./errors.js";

const CHECK_INTERVAL_MS = 15_000;

/**
 * Keeps an access token valid, until `end` is called or the node revokes the token.  It also renews
 * the token without requests, because a session with a command ends when the token expires.
 */
export class Session {
  #client;
  #onLogin;
  #timer;
  #ended = new AbortController();
  #issuedMs = 0;
  /** @type {Promise<void> | undefined} */
  #renewal;
  /** @type {Login | null} */
  login = null;

  /**
   * @param {Client} client @param {Signer} signer @param {(login: Login | null) => void} onLogin
   */
  constructor(client, signer, onLogin) {
    this.#client = client;
    this.signer = signer;
    this.#onLogin = onLogin;
    // The next request reports a failure.
    this.#timer = setInterval(() => this.validLogin().catch(() => {}), CHECK_INTERVAL_MS);
    Object(this.#timer).unref?.();  // The timer must not keep Node.js running.
  }

  /** Renews the token after half of its lifetime. */
  async validLogin() {
    this.throwIfEnded();
    if (this.#usedLifetime() >= 0.5)
      await (this.#renewal ??= this.#renew().finally(() => this.#renewal = undefined));
    this.throwIfEnded();
    return /** @type {Login} */ (this.login);
  }

  /** @param {string} path @param {RequestOptions} options @returns {Promise<any>} */
  async request(path, options, isRepeated = false) {
    const login = await this.validLogin();
    try {
      const token = login.access_token;
      const answer = await this.#client.transport.request(path, {...options, token});
      // The next user of a page must not see what the previous one has asked for.
      if (!options.body) this.throwIfEnded();
      return answer;
    } catch (error) {
      if (!hasStatus(error, 401)) throw error;
      await this.#renewal;  // A renewal can replace the token while a request uses it.
      if (isRepeated || (this.login === login && !this.signer.logOut)) this.end(error);
      if (this.login === login) this.#issuedMs = 0;  // Its session can outlast the token.
      return this.request(path, options, true);
    }
  }

  /** Ends the session at once, and then revokes its token. */
  async logOut() {
    this.end();
    if (this.signer.logOut) return this.signer.logOut(this.#client);
    await this.#renewal?.catch(() => {});
    if (!this.login) return;
    await this.#client.transport.request("/v1/logout", {body: {}, token: this.login.access_token})
      .catch((error) => hasStatus(error, 401) || Promise.reject(error));
  }

  /** @param {unknown} [cause] */
  end(cause) {
    if (this.#ended.signal.aborted) return;
    clearInterval(this.#timer);
    this.#ended.abort(new SignedOutError("The session has ended. Sign in again.", {cause}));
    this.#onLogin(null);
  }

  throwIfEnded() {
    this.#ended.signal.throwIfAborted();
  }

  #usedLifetime() {
    return this.login ? (Date.now() - this.#issuedMs) / 1000 / this.login.expires_in : 1;
  }

  async #renew() {
    try {
      this.login = await this.signer.logIn(this.#client);
    } catch (error) {
      if (!this.login || !isTemporary(error)) this.end(error);
      if (!this.login || (isTemporary(error) && this.#usedLifetime() >= 1)) throw error;
      return;
    }
    this.#issuedMs = Date.now();
    if (!this.#ended.signal.aborted) this.#onLogin(this.login);
  }
}
