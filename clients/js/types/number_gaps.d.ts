/**
 * @param {CollectionDescription} description @param {Set<string>} keys @param {string} [owner]
 * @returns {NumberGap[]}
 */
export function listNumberGaps({ entry, patterns }: CollectionDescription, keys: Set<string>, owner?: string | undefined): NumberGap[];
import type { CollectionDescription } from "./collection_description.js";
import type { NumberGap } from "./statement_types.js";
