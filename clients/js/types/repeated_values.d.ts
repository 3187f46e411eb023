import type { Client } from "./client.js";
import type { Action, PrivateItem } from "./types.js";
export type Members = Record<string, any>;
export type KnownRecord = {
    stored: Members;
    shown: Members;
    items: Record<string, PrivateItem>;
};
/**
 * Returns the actions without the private values that their generated updates only repeat.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export declare function omitRepeatedValues(client: Client, sender: string, actions: Action[]): Promise<Action[]>;
