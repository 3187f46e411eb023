/**
 * Returns undefined if the collection has no certificate.
 * @param {unknown} contract @param {string} collection @returns {T.CertificateKind | undefined}
 */
export function readCertificateKind(contract: unknown, collection: string): T.CertificateKind | undefined;
export function partOf(value: unknown, ...path: string[]): any;
export function textsIn(list: unknown): string[];
import type * as T from "./types.js";
