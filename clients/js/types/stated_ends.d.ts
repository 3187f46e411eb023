import type { Client } from "./client.js";
import type * as T from "./types.js";
export type End = {
    expires?: string;
    isHidden?: boolean;
    isLost?: boolean;
};
/** @typedef {{expires?: string, isHidden?: boolean, isLost?: boolean}} End */
/** Only an empty cell gives no end.  The day of one that is erased or cannot be computed is lost.
 * @param {T.CertificateKind} kind @param {Partial<T.Row<unknown>>} row @returns {End} */
export declare function findEnd(kind: T.CertificateKind, { value, derived, missing }: Partial<T.Row<unknown>>): End;
/**
 * Returns the ends by the keys of their records.  It is empty if the user may not read the table.
 * @param {Client} client @param {T.CertificateKind} kind @param {string[]} keys
 * @param {boolean} isPrivate whether the table has private columns
 */
export declare function readStatedEnds(client: Client, kind: T.CertificateKind, keys: string[], isPrivate: boolean): Promise<Map<string, End>>;
