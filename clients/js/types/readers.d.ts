import type { Client } from "./client.js";
import type { Action, LedgerFunction, Schema } from "./types.js";
/** @param {unknown} error @returns {undefined} */
export declare function ignoreAbsent(error: unknown): undefined;
/** @param {Client} client @param {string} sender a wallet or its key */
export declare function findOrganisation(client: Client, sender: string): Promise<string | undefined>;
/**
 * A digest counts too, because a contract cannot tell it from a new value.
 * @param {Schema | undefined} schema @param {unknown} value @returns {boolean}
 */
export declare function hasPrivateValues(schema: Schema | undefined, value: unknown): boolean;
/**
 * Returns the call with the readers that its function takes from arguments and stored records.
 * @param {Client} client @param {Schema} schema @param {Action} call @returns {Promise<Action>}
 */
export declare function addDeclaredReaders(client: Client, schema: Schema, call: Action): Promise<Action>;
/**
 * Returns the actions as `submit` would complete them.  Throws as `checkReceiver` does.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export declare function prepareDryRun(client: Client, sender: string, actions: Action[]): Promise<Action[]>;
/**
 * Throws if the sender may rely on an earlier version, which kept arguments within an organisation.
 * @param {Client} client @param {string} sender @param {LedgerFunction} called
 */
export declare function checkReaders(client: Client, sender: string, { name, opened }: LedgerFunction): Promise<void>;
/**
 * Throws if the actions have private values that the organisation of the node may not read.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export declare function checkReceiver(client: Client, sender: string, actions: Action[]): Promise<void>;
