// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import type {Client} from "jotchain/client";
import {SignedOutError} from "jotchain/errors";
import type {Login} from "jotchain/types";
import {Wallet} from "jotchain/wallet";
import {waitUntil} from "../state/wait_until";

/** The node may count the seconds of a token from a little earlier. */
const TOKEN_MARGIN_MS = 30_000;

/**
 * A wallet that can give up its key and its token.  Requests and signatures then wait until it has
 * the key again, so the page keeps its forms and its unsaved cells.
 */
export class LockableWallet extends Wallet {
  readonly #open = signal<Wallet | undefined>(undefined);
  readonly #hasEnded = signal(false);
  #login?: {token: string; validUntilMs: number};

  constructor(wallet: Wallet) {
    super(undefined as never, wallet.jwk, wallet.keyId);
    this.unlock(wallet);
  }

  get isLocked(): boolean {
    return !this.#open.peek();
  }

  get token(): string | undefined {
    return this.#login?.token;
  }

  unlock(wallet: Wallet): void {
    this.#open.value = wallet;
  }

  /** `lastRequest` may still use the token. */
  lock(client: Client, lastRequest = Promise.resolve()): void {
    const {token} = this;
    this.#open.value = this.#login = undefined;
    // The token expires if the node cannot revoke it.
    if (token)
      lastRequest
        .then(() => client.transport.request("/v1/logout", {body: {}, token}))
        .catch(() => {});
  }

  end(client: Client, lastRequest?: Promise<void>): void {
    this.#hasEnded.value = true;
    this.lock(client, lastRequest);
  }

  async #waitForKey(): Promise<Wallet> {
    await waitUntil(() => this.#open.value || this.#hasEnded.value);
    const wallet = this.#open.peek();
    if (!wallet) throw new SignedOutError("The session has ended. Sign in again.");
    return wallet;
  }

  async signText(input: string): Promise<string> {
    return (await this.#waitForKey()).signText(input);
  }

  /** Throws if somebody else has revoked the last token, as `jotchain logout` does. */
  async logIn(client: Client): Promise<Login> {
    const last = this.#login;
    if (last && Date.now() < last.validUntilMs)
      await client.transport
        .request("/v1/sessions", {token: last.token})
        .catch((error: unknown) => {
          if (this.#login === last) throw error;
        });
    const login = await (await this.#waitForKey()).logIn(client);
    this.#login = {
      token: login.access_token,
      validUntilMs: Date.now() + 1000 * login.expires_in - TOKEN_MARGIN_MS,
    };
    if (!this.isLocked) return login;
    this.lock(client);
    return this.logIn(client);
  }

  /** With this, the client keeps a session whose token is revoked.  The owner calls `end`. */
  async logOut(): Promise<void> {}
}
