/** @param {Client} client @param {string} collection @param {string[]} keys */
export function readRows(client: Client, collection: string, keys: string[], isPrivate?: boolean): Promise<Map<string, T.Row<any>>>;
/**
 * Returns the corrections of those certificates that are out of date, by their ids.  Pass records
 * without private values, because credentials are long.  The user must be a reader of students,
 * grades and certificates.
 * @param {Client} client @param {T.CertificateRecord[]} records
 */
export function findOutdated(client: Client, records: T.CertificateRecord[]): Promise<Map<string, T.Correction[]>>;
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */
export const KEYS_PER_REQUEST: 40;
export function isPublished(site: T.CertificateSite | undefined, { height }: {
    height: number;
}): boolean;
import type { Client } from "./client.js";
import type * as T from "./types.js";
