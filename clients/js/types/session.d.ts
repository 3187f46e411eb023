import type { Client } from "./client.js";
import type { Login, RequestOptions, Signer } from "./types.js";
/**
 * Keeps an access token valid, until `end` is called or the node revokes the token.  It also renews
 * the token without requests, because a session with a command ends when the token expires.
 */
export declare class Session {
    #private;
    signer: Signer;
    /** @type {Login | null} */
    login: Login | null;
    /**
     * @param {Client} client @param {Signer} signer @param {(login: Login | null) => void} onLogin
     */
    constructor(client: Client, signer: Signer, onLogin: (login: Login | null) => void);
    /** Renews the token after half of its lifetime. */
    validLogin(): Promise<Login>;
    /** @param {string} path @param {RequestOptions} options @returns {Promise<any>} */
    request(path: string, options: RequestOptions, isRepeated?: boolean): Promise<any>;
    /** Ends the session at once, and then revokes its token. */
    logOut(): Promise<void>;
    /** @param {unknown} [cause] */
    end(cause?: unknown): void;
    throwIfEnded(): void;
}
