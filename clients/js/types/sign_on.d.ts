import type { Client } from "./client.js";
import type { Wallet } from "./wallet.js";
import type * as T from "./types.js";
import type { Signer, TokenSigner } from "./types.js";
import { JotchainError } from "./errors.js";
/** The provider has returned an error in place of a code.  `reason` has its words. */
export declare class ProviderError extends JotchainError {
    reason: string;
    /** @param {string} reason */
    constructor(reason: string);
}
/** The wallet of the account cannot be used yet.  The same session succeeds later. */
export declare class SignOnPendingError extends JotchainError {
    waiting: "block" | "manager" | undefined;
    code: string | undefined;
    /** @param {Pick<T.SignOnSession, "waiting" | "code">} answer */
    constructor({ waiting, code }: Pick<T.SignOnSession, "waiting" | "code">);
}
/**
 * Returns the address at which the person signs in.  Keep the result until the provider returns.
 * With `fresh`, the provider must ask even a person who is still signed in there.
 * @param {Client} client @param {{fresh?: boolean}} options @returns {Promise<T.SignOnAttempt>}
 */
export declare function beginSignOn({ transport, login }: Client, { fresh }?: {
    fresh?: boolean;
}): Promise<T.SignOnAttempt>;
/**
 * Returns the session for a `SignOnSigner`.
 * @param {Client} client @param {T.SignOnReturn} returned @returns {Promise<T.SignOnSession>}
 */
export declare const finishSignOn: ({ transport }: Client, returned: T.SignOnReturn) => Promise<T.SignOnSession>;
/**
 * Links the account to the wallet that is signed in, so that it gets no second one.
 * @param {Client} client @param {T.SignOnReturn} returned @returns {Promise<void>}
 */
export declare function linkAccount(client: Client, returned: T.SignOnReturn): Promise<void>;
/**
 * Lets the node sign actions of contracts, proofs and credentials.  In place of a transaction, the
 * node returns a ticket, which only it can open.  So nobody can keep a transaction for later.
 * @implements {Signer} @implements {TokenSigner}
 */
export declare class SignOnSigner implements Signer, TokenSigner {
    #private;
    /** It is a secret.  A later session of the same person can replace it. */
    session: string;
    hasKey: boolean;
    /** @param {string} session from `finishSignOn` */
    constructor(session: string);
    get keyId(): string;
    get jwk(): T.PublicKey;
    /** Throws SignOnPendingError until the wallet exists. @param {Client} client */
    logIn(client: Client): Promise<T.Login>;
    /** Ends the session for all its users. @param {Client} client */
    logOut({ transport }: Client): Promise<void>;
    /** @param {Client} client @param {T.Action[]} actions @param {T.SubmitOptions} options */
    submit(client: Client, actions: T.Action[], options?: T.SubmitOptions): Promise<T.Accepted>;
    /**
     * Allows sign-offs for a few minutes.  The attempt must have begun with `fresh`.
     * @param {T.SignOnReturn} returned
     */
    confirm(returned: T.SignOnReturn): Promise<void>;
    /**
     * Asks to replace the held key with that of `wallet`.  Returns the code for a manager.
     * @param {Wallet} wallet @returns {Promise<string>}
     */
    requestTakeOver(wallet: Wallet): Promise<string>;
    /**
     * @param {Client} client @param {T.UnsignedTransaction[]} transactions
     * @returns {Promise<T.SignedTransaction[]>}
     */
    signTransactions(client: Client, transactions: T.UnsignedTransaction[]): Promise<T.SignedTransaction[]>;
    /** @param {string} input @returns {Promise<string>} */
    signText(input: string): Promise<string>;
    /** @param {string} typ @param {object} payload */
    signToken(typ: string, payload: object): Promise<string>;
}
