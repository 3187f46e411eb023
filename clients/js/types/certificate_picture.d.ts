/** @param {Uint8Array} png @param {string} credential */
export function addCredentialToPng(png: Uint8Array, credential: string): Uint8Array;
/** Returns the credential of a PNG or SVG file, or the text of a file. @param {Uint8Array} file */
export function extractCredential(file: Uint8Array): string;
export function certificatePicture({ facts, credential }: {
    facts: CertificateFacts;
    credential: string;
}, { title, date }: {
    title: string;
    date: string;
}): string;
import type { CertificateFacts } from "./types.js";
