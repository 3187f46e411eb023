import type { Client } from "./client.js";
import type { Action, Invitation, Login, PublicKey, Signer, SubmitOptions } from "./types.js";
import type { TokenSigner, UnsignedTransaction } from "./types.js";
/**
 * A key that can sign, but that no script can read.  `openWallet` and `createWallet` return one.
 * @implements {Signer} @implements {TokenSigner}
 */
export declare class Wallet implements Signer, TokenSigner {
    #private;
    jwk: PublicKey;
    /** The thumbprint.  It is also the id of the wallet, unless it has replaced another key. */
    keyId: string;
    hasKey: boolean;
    /** @param {CryptoKey} key @param {PublicKey} jwk @param {string} keyId */
    constructor(key: CryptoKey, jwk: PublicKey, keyId: string);
    /** Returns the RS256 signature, for tokens with other headers. @param {string} input */
    signText(input: string): Promise<string>;
    /** @param {string} typ @param {object} payload */
    signToken(typ: string, payload: object): Promise<string>;
    /** @param {Client} client @param {UnsignedTransaction[]} transactions */
    signTransactions(client: Client, transactions: UnsignedTransaction[]): Promise<import("./types.js").SignedTransaction[]>;
    /**
     * Returns the token with which an admin registers this key.  With `replaces`, the token can only
     * replace the key of the wallet with this id.  Without `network`, only a new network takes it.
     * With `organisation`, the wallet agrees to take `post` in the organisation with this id.
     * @param {{name: string, network?: string, replaces?: string} & Partial<Invitation>} request
     */
    registrationRequest({ name, network, replaces, organisation, post }: {
        name: string;
        network?: string;
        replaces?: string;
    } & Partial<Invitation>): Promise<string>;
    /**
     * Signs the origin to which the client connects, so that the node cannot pass the login on.
     * @param {Client} client @returns {Promise<Login>}
     */
    logIn({ transport }: Client): Promise<Login>;
    /** @param {Client} client @param {Action[]} actions @param {SubmitOptions} options */
    submit(client: Client, actions: Action[], options?: SubmitOptions): Promise<import("./types.js").Accepted>;
}
