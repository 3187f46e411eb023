/**
 * Returns the action that `updateRecord` submits.
 * @param {Client} client @param {string} collection @param {string} key @param {Members} changes
 * @param {{reason?: string}} options @returns {Promise<Action>}
 */
export function prepareUpdate(client: Client, collection: string, key: string, changes: Members, { reason }?: {
    reason?: string;
}): Promise<Action>;
/**
 * Changes only the given members, and returns the transaction as `follow` does.  `null` empties a
 * member.  If `changes` has a `revision`, the record must still have it.
 * @param {Client} client @param {string} collection @param {string} key @param {Members} changes
 * @param {{reason?: string} & Omit<SubmitOptions, "idempotencyKey"> & FollowOptions} options
 */
export function updateRecord(client: Client, collection: string, key: string, changes: Members, options?: {
    reason?: string;
} & Omit<SubmitOptions, "idempotencyKey"> & FollowOptions): Promise<import("./types.js").Transaction & {
    proposed?: true;
}>;
import type { Client } from "./client.js";
import type { Members } from "./generated_update.js";
import type { Action } from "./types.js";
import type { SubmitOptions } from "./types.js";
import type { FollowOptions } from "./types.js";
