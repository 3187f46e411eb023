import type { CollectionDescription } from "./collection_description.js";
import type { Change, SignOff, TableRow } from "./statement_types.js";
/**
 * @param {CollectionDescription} description @param {TableRow | undefined} last with its stored form
 * @param {Change} change @param {boolean} followsGap @returns {SignOff[]}
 */
export declare function carrySignOffs(description: CollectionDescription, last: TableRow | undefined, change: Change, followsGap: boolean): SignOff[];
/**
 * @param {CollectionDescription} description @param {TableRow | undefined} last
 * @param {Change} change
 */
export declare function isOutdatedAfter(description: CollectionDescription, last: TableRow | undefined, { transaction, height, actions, after }: Change): boolean;
/**
 * @param {CollectionDescription} description @param {TableRow | undefined} old
 * @param {Change} change
 */
export declare function findVacancies(description: CollectionDescription, old: TableRow | undefined, { transaction, ownerBefore, actions, after }: Change): Map<string, "cleared" | "erased" | "unknown">;
