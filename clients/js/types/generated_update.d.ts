import type { Client } from "./client.js";
import type { Contract, LedgerFunction, Schema } from "./types.js";
export type Members = Record<string, any>;
/** @typedef {Record<string, any>} Members */
export declare class GeneratedUpdate {
    #private;
    collection: string;
    /** @type {string} */
    contract: string;
    /**
     * The description of the collection.
     * @type {{key: string[], schema: Schema, was: Record<string, string[]>, removed: string[],
     *   defaults: Members, readers: string[]}}
     */
    entry: {
        key: string[];
        schema: Schema;
        was: Record<string, string[]>;
        removed: string[];
        defaults: Members;
        readers: string[];
    };
    /** The members that the action takes. */
    members: Map<string, Schema>;
    /** @param {string} collection @param {Members} contract @param {Schema} params */
    constructor(collection: string, contract: Members, params: Schema);
    /** @param {Members} record */
    makeKey(record: Members): Promise<string>;
    /**
     * Returns the members under their present names, without removed ones.  A present name takes
     * precedence, because the caller has added it.
     * @param {Members} record
     */
    rename(record: Members): {
        [x: string]: any;
    };
    /**
     * Takes a record that was read, and leaves out what the contract sets itself.  If the caller has
     * changed such a member, it stays, so that the action is refused.
     * @param {Client} client @param {Members} record @returns {Promise<Members>}
     */
    stripRecord(client: Client, record: Members): Promise<Members>;
}
/**
 * Returns the contracts that describe a collection.
 * @param {Client} client @param {string} collection @returns {Promise<Contract[]>}
 */
export declare const requestContractsOf: (client: Client, collection: string) => Promise<Contract[]>;
/** Returns nothing for any other function. @param {Client} client @param {LedgerFunction} called */
export declare function findGeneratedUpdate(client: Client, called: LedgerFunction): Promise<GeneratedUpdate | undefined>;
