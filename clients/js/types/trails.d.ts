/**
 * Returns the links after these numbers of entries, as far as the trail has them.
 * @param {string} name @param {ZipPart} part @param {Head} head @param {Set<number>} counts
 */
export function verifyTrail(name: string, part: ZipPart, head: Head, counts: Set<number>): Promise<Map<number, string>>;
/** @param {ZipPart} part which `verifyTrail` has accepted @param {(entry: Entry) => void} take */
export function readEntries(part: ZipPart, take: (entry: Entry) => void): Promise<void>;
export function emptyHead(name: string): Head;
import type { ZipPart } from "./zip.js";
import type { Head } from "./statement_types.js";
import type { Entry } from "./statement_types.js";
