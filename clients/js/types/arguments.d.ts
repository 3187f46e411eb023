import type { Client } from "./client.js";
import type { Action } from "./types.js";
/**
 * Pads decimals.  A generated update can have a record as it was read, or only some of its members.
 * @param {Client} client @param {Action[]} actions @param {boolean} [isExact]
 */
export declare function adaptArguments(client: Client, actions: Action[], isExact?: boolean): Promise<Action[]>;
/**
 * Returns the body of a request for a dry run.
 * @param {Client} client @param {string} wallet @param {Action[]} actions @param {boolean} [each]
 */
export declare function writeDryRun(client: Client, wallet: string, actions: Action[], each?: boolean): Promise<{
    wallet: string;
    each: boolean | undefined;
    actions: Action[];
}>;
