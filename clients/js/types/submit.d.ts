import type { Client } from "./client.js";
import type { Wallet } from "./wallet.js";
import type { Accepted, Action, SubmitOptions, TokenSigner } from "./types.js";
import type { SignedTransaction, UnsignedTransaction } from "./types.js";
export type SealedAction = {
    sealed: Action;
    disclosures: string[];
};
/** @typedef {{sealed: Action, disclosures: string[]}} SealedAction */
/**
 * Seals any number of actions.  Asks for the schemas each time, because a new version can make an
 * argument private.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 * @param {SubmitOptions} options @returns {Promise<SealedAction[]>}
 */
export declare function sealEach(client: Client, sender: string, actions: Action[], options: SubmitOptions): Promise<SealedAction[]>;
/**
 * Seals the actions of one transaction.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 * @param {SubmitOptions} options
 */
export declare function sealActions(client: Client, sender: string, actions: Action[], options: SubmitOptions): Promise<{
    sealed: Action[];
    disclosures: string[];
}>;
/**
 * @param {Client} client @param {SignedTransaction} signed @param {string[]} disclosures
 * @param {SubmitOptions["force"]} [force] @returns {Promise<Accepted>}
 */
export declare function sendTransaction(client: Client, signed: SignedTransaction, disclosures: string[], force?: SubmitOptions["force"], isRepeated?: boolean): Promise<Accepted>;
/**
 * Returns another token each time.  The payload has no member for a nonce, so random whitespace
 * follows it.
 * @param {Client} client @param {Wallet} wallet @param {UnsignedTransaction} transaction
 * @returns {Promise<SignedTransaction>}
 */
export declare function signTransaction(client: Client, wallet: Wallet, { actions, seq, mark }: UnsignedTransaction): Promise<SignedTransaction>;
/**
 * @param {Client} client @param {TokenSigner} wallet @param {Action[]} actions
 * @param {SubmitOptions} options @returns {Promise<Accepted>}
 */
export declare function signAndSubmit(client: Client, wallet: TokenSigner, actions: Action[], options: SubmitOptions): Promise<Accepted>;
