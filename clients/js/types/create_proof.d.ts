import type { Client } from "./client.js";
import type { ProofOptions, TokenSigner } from "./types.js";
/**
 * Returns a proof of final records, or of the receipt of a transaction.  The wallet need not be
 * registered, because the signature only says who made the proof.
 * @param {Client} client @param {TokenSigner} wallet @param {ProofOptions} options
 */
export declare function createProof(client: Client, wallet: TokenSigner, { records, transaction, disclose, at, start }: ProofOptions): Promise<string>;
