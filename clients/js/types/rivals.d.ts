/**
 * Returns another transaction that this key has signed with the number of the attempt.
 * @param {Client} client @param {TokenSigner} wallet @param {Attempt} attempt
 */
export function findRival(client: Client, wallet: TokenSigner, { id, seq }: Attempt): Promise<Transaction | undefined>;
export function findKnown(client: Client, name: string): Promise<Transaction | undefined>;
import type { Client } from "./client.js";
import type { TokenSigner } from "./types.js";
import type { Attempt } from "./attempts.js";
import type { Transaction } from "./types.js";
