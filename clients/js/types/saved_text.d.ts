/** Decodes UTF-8 or UTF-16. @param {string | Uint8Array} saved @returns {string} */
export declare function decodeSavedText(saved: string | Uint8Array): string;
/**
 * Returns a token, id or link without blanks, line ends and `>`, and without the quotes, brackets
 * and punctuation around it.  Typographic dashes become hyphens.
 * @param {string | Uint8Array} saved @returns {string}
 */
export declare const unwrapToken: (saved: string | Uint8Array) => string;
/** Removes the invisible characters that an editor puts around a passphrase.  Spaces remain.
 * @param {string} passphrase @returns {string} */
export declare const cleanPassphrase: (passphrase: string) => string;
/** Returns the spellings with which a wallet file may have been encrypted, the likeliest first.
 * @param {string} passphrase @returns {string[]} */
export declare function listSpellings(passphrase: string): string[];
