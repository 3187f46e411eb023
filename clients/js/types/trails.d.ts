import type { Entry, Head } from "./statement_types.js";
import type { ZipPart } from "./zip.js";
/** @param {string} name @returns {Head} */
export declare const emptyHead: (name: string) => Head;
/**
 * Returns the links after these numbers of entries, as far as the trail has them.
 * @param {string} name @param {ZipPart} part @param {Head} head @param {Set<number>} counts
 */
export declare function verifyTrail(name: string, part: ZipPart, head: Head, counts: Set<number>): Promise<Map<number, string>>;
/** @param {ZipPart} part which `verifyTrail` has accepted @param {(entry: Entry) => void} take */
export declare function readEntries(part: ZipPart, take: (entry: Entry) => void): Promise<void>;
