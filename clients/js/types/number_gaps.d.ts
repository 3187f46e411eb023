/** @import {CollectionDescription} from "./collection_description.js" */
/** @import {NumberGap} from "./statement_types.js" */
import type { CollectionDescription } from "./collection_description.js";
import type { NumberGap } from "./statement_types.js";
/**
 * @param {CollectionDescription} description @param {Set<string>} keys @param {string} [owner]
 * @returns {NumberGap[]}
 */
export declare function listNumberGaps({ entry, patterns }: CollectionDescription, keys: Set<string>, owner?: string): NumberGap[];
