import type { CertificateFacts } from "./types.js";
/**
 * Returns an SVG file that contains the credential.  The caller translates the title and the date.
 * @param {{facts: CertificateFacts, credential: string}} certificate
 * @param {{title: string, date: string}} texts
 */
export declare const certificatePicture: ({ facts, credential }: {
    facts: CertificateFacts;
    credential: string;
}, { title, date }: {
    title: string;
    date: string;
}) => string;
/** @param {Uint8Array} png @param {string} credential */
export declare function addCredentialToPng(png: Uint8Array, credential: string): Uint8Array<ArrayBuffer>;
/** Returns the credential of a PNG or SVG file, or the text of a file. @param {Uint8Array} file */
export declare function extractCredential(file: Uint8Array): string;
