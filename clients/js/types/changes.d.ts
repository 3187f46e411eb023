import type { Client } from "./client.js";
import type { ChangeOptions, FinalChange } from "./types.js";
/**
 * Yields the final changes of records, oldest first.  It ends after the last one, or with `follow`
 * when `signal` aborts.
 * @param {Client} client @param {ChangeOptions} options @returns {AsyncGenerator<FinalChange>}
 */
export declare function readChanges(client: Client, { signal, follow, after, ...filter }?: ChangeOptions): AsyncGenerator<FinalChange>;
