/**
 * Yields the final changes of records, oldest first.  It ends after the last one, or with `follow`
 * when `signal` aborts.
 * @param {Client} client @param {ChangeOptions} options @returns {AsyncGenerator<FinalChange>}
 */
export function readChanges(client: Client, { signal, follow, after, ...filter }?: ChangeOptions): AsyncGenerator<FinalChange>;
import type { Client } from "./client.js";
import type { ChangeOptions } from "./types.js";
import type { FinalChange } from "./types.js";
