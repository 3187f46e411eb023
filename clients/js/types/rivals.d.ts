import type { Attempt } from "./attempts.js";
import type { Client } from "./client.js";
import type { TokenSigner, Transaction } from "./types.js";
/** @param {Transaction} transaction */
export declare const isUnapplied: ({ status }: Transaction) => boolean;
/**
 * The time alone does not show that, because another chain may have an older block with the attempt.
 * @param {Client} client @param {Attempt} attempt
 */
export declare function hasExpiredFinally(client: Client, { exp }: Attempt): Promise<boolean>;
/**
 * Returns nothing if the node does not know the transaction, or cannot search for it.
 * @param {Client} client @param {string} name @returns {Promise<Transaction | undefined>}
 */
export declare const findKnown: (client: Client, name: string) => Promise<Transaction | undefined>;
/**
 * Returns another transaction that this key has signed with the number of the attempt.
 * @param {Client} client @param {TokenSigner} wallet @param {Attempt} attempt
 */
export declare function findRival(client: Client, wallet: TokenSigner, { id, seq }: Attempt): Promise<Transaction | undefined>;
