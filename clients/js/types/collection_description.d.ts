import type { TableRow, Total } from "./statement_types.js";
export declare class CollectionDescription {
    #private;
    /** The description itself. */
    entry: any;
    defaults: Map<string, any>;
    /** The record of the contract, which also has the labels. @type {any} */
    contract: any;
    /** Each record that has described the collection, the oldest first. @type {any[]} */
    versions: any[];
    /** @type {{height: number, seconds: number}[]} */
    periods: {
        height: number;
        seconds: number;
    }[];
    /** By member. `since` is a height. @type {Map<string, {text: string, since: number}>} */
    formulas: Map<string, {
        text: string;
        since: number;
    }>;
    /** Those of the running numbers, the newest first. @type {string[]} */
    patterns: string[];
    /** @param {string} name @param {any[]} bodies all covered ones of `epochs`, in order */
    constructor(name?: string, bodies?: any[]);
    /** Returns the members under their current names, also removed ones. @param {unknown} record */
    rename(record: unknown): Map<string, any>;
    /** @param {unknown} record */
    dropRemoved(record: unknown): Map<string, any>;
    /** @param {any} record @returns {any} */
    currentForm(record: any): any;
    /** Returns the newest member of the column that has had this name. @param {string} name */
    findColumn(name: string): string;
    /** Returns `room` for the member `room_2` that has replaced it. @param {string} member */
    nameColumn(member: string): string;
    /**
     * Moves the values of former members to their columns, if those are empty.  A record that is no
     * object has one column.
     * @param {unknown} record @returns {Map<string, unknown>}
     */
    joinColumns(record: unknown): Map<string, unknown>;
    /** @param {unknown} record in its current form @param {string | undefined} organisation */
    namesOrganisation(record: unknown, organisation: string | undefined): boolean;
    /** @param {TableRow[]} rows @returns {Record<string, Total>} */
    addUpColumns(rows: TableRow[]): Record<string, Total>;
}
