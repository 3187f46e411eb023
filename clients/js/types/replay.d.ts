import type { CollectionDescription } from "./collection_description.js";
import type { Change, Entry, Label, Scope, Table } from "./statement_types.js";
/** @param {unknown} value @param {(hash: string, size: unknown) => void} visit */
export declare function visitFiles(value: unknown, visit: (hash: string, size: unknown) => void): void;
export declare class Replay {
    #private;
    /** @type {Change[]} */
    changes: Change[];
    /** The erasures that are foreign or not covered. @type {Change[]} */
    otherErasures: Change[];
    coveredCount: number;
    /** The number of an entry, or 0. */
    lastReplayed: number;
    undisclosedInChanges: number;
    /**
     * @param {Scope} scope
     * @param {CollectionDescription} description
     */
    constructor(scope: Scope, description: CollectionDescription);
    /** @param {Label} label */
    isForeign({ before, after }: Label): boolean;
    /** Whether the body is shown or withheld as it must be. @param {Entry} entry */
    allows({ label, body }: Entry): boolean;
    /** @param {string} hash @param {number} size */
    namesFile(hash: string, size: number): boolean;
    /** @param {Entry} entry */
    add({ number, label, body, disclosures }: Entry): void;
    /**
     * Follows the last entry.
     * @param {number} now the time of the proof
     * @returns {Pick<Table, "rows" | "totals" | "named" | "gaps" | "fates" | "privateValues">}
     */
    finish(now: number): Pick<Table, "rows" | "totals" | "named" | "gaps" | "fates" | "privateValues">;
}
