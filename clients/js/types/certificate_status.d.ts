/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */
import type { Client } from "./client.js";
import type * as T from "./types.js";
export declare const KEYS_PER_REQUEST = 40;
/** @param {Client} client @param {string} collection @param {string[]} keys */
export declare function readRows(client: Client, collection: string, keys: string[], isPrivate?: boolean): Promise<Map<string, T.Row<any>>>;
/**
 * Returns the corrections of those certificates that are out of date, by their ids.  Pass records
 * without private values, because credentials are long.  The user must be a reader of students,
 * grades and certificates.
 * @param {Client} client @param {T.CertificateRecord[]} records
 */
export declare function findOutdated(client: Client, records: T.CertificateRecord[]): Promise<Map<string, T.Correction[]>>;
/**
 * Returns whether the website knows the last change of a record, such as a withdrawal.
 * @param {T.CertificateSite | undefined} site @param {{height: number}} row
 */
export declare const isPublished: (site: T.CertificateSite | undefined, { height }: {
    height: number;
}) => boolean;
