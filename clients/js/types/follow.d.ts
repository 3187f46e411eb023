import type { Client } from "./client.js";
import type { FollowOptions, Transaction } from "./types.js";
/**
 * The node delays its answer until the transaction has the state.  An older one answers at once.
 * @param {Client} client @param {string} id @param {FollowOptions} options
 */
export declare function followTransaction(client: Client, id: string, options: FollowOptions): Promise<Transaction>;
