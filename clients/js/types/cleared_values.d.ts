import type { Client } from "./client.js";
/**
 * Changes the records that these members of the holders have.
 * @param {Client} client @param {string} collection @param {Record<string, any>[]} holders
 */
export declare function nullCleared(client: Client, collection: string, holders: Record<string, any>[], names?: string[]): Promise<void>;
