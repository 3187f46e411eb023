import type { Client } from "./client.js";
import type { Accepted, Action, CertificateRequest, Login, Signer, SubmitOptions } from "./types.js";
/**
 * Asks `jotchain login --browser` to sign, which shows each transaction and certificate to its user.
 * @implements {Signer}
 */
export declare class TerminalSigner implements Signer {
    #private;
    hasKey: boolean;
    asksUser: boolean;
    /**
     * `code` is the end of the link ORIGIN/#login/CODE.  A page that is loaded again continues its
     * session with `token`, its last access token.
     * @param {{code?: string, token?: string}} credential
     */
    constructor({ code, token }: {
        code?: string;
        token?: string;
    });
    /** @param {Client} client @returns {Promise<Login>} */
    logIn({ transport }: Client): Promise<Login>;
    /**
     * @param {Client} client @param {Action[]} actions @param {SubmitOptions} options
     * @returns {Promise<Accepted>}
     */
    submit(client: Client, actions: Action[], options?: SubmitOptions): Promise<Accepted>;
    /**
     * The command reads the records itself, asks once, signs the credential and submits it.
     * Returns the ids of the last transaction and of the certificate.
     * @param {Client} client @param {CertificateRequest} certificate @param {SubmitOptions} options
     * @returns {Promise<Accepted & {certificate: string}>}
     */
    issueCertificate(client: Client, certificate: CertificateRequest, { signal }?: SubmitOptions): Promise<Accepted & {
        certificate: string;
    }>;
    /** @param {string} typ @returns {Promise<string>} */
    signToken(typ: string): Promise<string>;
}
