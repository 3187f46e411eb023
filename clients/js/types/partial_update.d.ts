import type { Client } from "./client.js";
import type { Members } from "./generated_update.js";
import type { Action, FollowOptions, SubmitOptions } from "./types.js";
import { GeneratedUpdate } from "./generated_update.js";
export type Column = {
    name: string;
    presence: string;
    replaces: string;
    successor: string;
};
/**
 * Returns the argument `record` of a call, with the public members that it does not name, and
 * without those that it empties.
 * @param {Client} client @param {GeneratedUpdate} update @param {Action} call
 * @param {Members} [earlier] the record of a call before it, which makes the revision that it names
 * @returns {Promise<Members>}
 */
export declare function completeRecord(client: Client, update: GeneratedUpdate, call: Action, earlier?: Members): Promise<Members>;
/**
 * Returns the action that `updateRecord` submits.
 * @param {Client} client @param {string} collection @param {string} key @param {Members} changes
 * @param {{reason?: string}} options @returns {Promise<Action>}
 */
export declare function prepareUpdate(client: Client, collection: string, key: string, changes: Members, { reason }?: {
    reason?: string;
}): Promise<Action>;
/**
 * Changes only the given members, and returns the transaction as `follow` does.  `null` empties a
 * member.  If `changes` has a `revision`, the record must still have it.
 * @param {Client} client @param {string} collection @param {string} key @param {Members} changes
 * @param {{reason?: string} & Omit<SubmitOptions, "idempotencyKey"> & FollowOptions} options
 */
export declare function updateRecord(client: Client, collection: string, key: string, changes: Members, options?: {
    reason?: string;
} & Omit<SubmitOptions, "idempotencyKey"> & FollowOptions): Promise<Pick<{
    status: "dropped" | "lost";
    id: import("../types/api.js").components["schemas"]["Hash"];
    final: boolean;
    token?: import("../types/api.js").components["schemas"]["Token"];
    wallet: import("../types/api.js").components["schemas"]["Thumbprint"];
    seq: number;
    since: import("../types/api.js").components["schemas"]["Time"];
    reason: string;
    rule?: string;
    name?: import("../types/api.js").components["schemas"]["ErrorCode"];
    needs_check?: import("../types/api.js").components["schemas"]["NeedsCheck"];
    was_in_block?: import("../types/api.js").components["schemas"]["Height"];
    sent_again?: import("../types/api.js").components["schemas"]["Hash"];
    files?: import("../types/api.js").components["schemas"]["FileCopies"];
    private?: import("../types/api.js").components["schemas"]["PrivateCopies"];
} | {
    status: "in_block";
    organisation?: string;
    held?: import("../types/api.js").components["schemas"]["SignedByNode"];
    id: import("../types/api.js").components["schemas"]["Hash"];
    final: boolean;
    token: import("../types/api.js").components["schemas"]["Token"];
    block: import("../types/api.js").components["schemas"]["Hash"];
    height: import("../types/api.js").components["schemas"]["Height"];
    index: number;
    receipt: import("../types/api.js").components["schemas"]["Receipt"];
    shared: boolean;
    failure?: import("../types/api.js").components["schemas"]["Failure"];
    differences?: import("../types/api.js").components["schemas"]["ResultDifferences"];
    files?: import("../types/api.js").components["schemas"]["FileCopies"];
    private?: import("../types/api.js").components["schemas"]["PrivateCopies"];
} | {
    status: "pending";
    id: import("../types/api.js").components["schemas"]["Hash"];
    final: boolean;
    token: import("../types/api.js").components["schemas"]["Token"];
    files?: import("../types/api.js").components["schemas"]["FileCopies"];
    private?: import("../types/api.js").components["schemas"]["PrivateCopies"];
}, "final" | "id" | "status"> & Partial<Omit<{
    status: "in_block";
    organisation?: string;
    held?: import("../types/api.js").components["schemas"]["SignedByNode"];
    id: import("../types/api.js").components["schemas"]["Hash"];
    final: boolean;
    token: import("../types/api.js").components["schemas"]["Token"];
    block: import("../types/api.js").components["schemas"]["Hash"];
    height: import("../types/api.js").components["schemas"]["Height"];
    index: number;
    receipt: import("../types/api.js").components["schemas"]["Receipt"];
    shared: boolean;
    failure?: import("../types/api.js").components["schemas"]["Failure"];
    differences?: import("../types/api.js").components["schemas"]["ResultDifferences"];
    files?: import("../types/api.js").components["schemas"]["FileCopies"];
    private?: import("../types/api.js").components["schemas"]["PrivateCopies"];
}, "status"> & Omit<{
    status: "dropped" | "lost";
    id: import("../types/api.js").components["schemas"]["Hash"];
    final: boolean;
    token?: import("../types/api.js").components["schemas"]["Token"];
    wallet: import("../types/api.js").components["schemas"]["Thumbprint"];
    seq: number;
    since: import("../types/api.js").components["schemas"]["Time"];
    reason: string;
    rule?: string;
    name?: import("../types/api.js").components["schemas"]["ErrorCode"];
    needs_check?: import("../types/api.js").components["schemas"]["NeedsCheck"];
    was_in_block?: import("../types/api.js").components["schemas"]["Height"];
    sent_again?: import("../types/api.js").components["schemas"]["Hash"];
    files?: import("../types/api.js").components["schemas"]["FileCopies"];
    private?: import("../types/api.js").components["schemas"]["PrivateCopies"];
}, "status">> & {
    token: string;
    receipt?: import("./types.js").Receipt;
    failure?: import("./types.js").Failure;
} & {
    proposed?: true;
}>;
