/** Decodes UTF-8 or UTF-16. @param {string | Uint8Array} saved @returns {string} */
export function decodeSavedText(saved: string | Uint8Array): string;
/** Returns the spellings with which a wallet file may have been encrypted, the likeliest first.
 * @param {string} passphrase @returns {string[]} */
export function listSpellings(passphrase: string): string[];
export function unwrapToken(saved: string | Uint8Array): string;
export function cleanPassphrase(passphrase: string): string;
