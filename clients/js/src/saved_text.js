// SPDX-License-Identifier: Apache-2.0
// Undoes what editors and mail programs do to a token, as src/foundation/text/saved_text.hpp describes.  It is
// only for what a user passes: tokens from a node have one spelling.

const ZERO_WIDTH = /[\n\r\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/;
/** U+0000 and U+FFFD remain of UTF-16 that a caller has read as UTF-8.  U+001A ends a DOS file. */
const IGNORED = new RegExp(`${ZERO_WIDTH.source}|[\\s>\\u0085\\0\\ufffd\\u001a]`, "g");
const AROUND_TOKEN = /["'`<()[\].,;:!?*«»‹›‘’‚“”„。「」]/;

/** A pattern that ends with `+$` would need quadratic time.
 * @param {string} text @param {RegExp} character */
function trimCharacters(text, character) {
  let [begin, end] = [0, text.length];
  while (begin < end && character.test(text[begin])) begin++;
  while (begin < end && character.test(text[end - 1])) end--;
  return text.slice(begin, end);
}

/** Decodes UTF-8 or UTF-16. @param {string | Uint8Array} saved @returns {string} */
export function decodeSavedText(saved) {
  if (typeof saved === "string") return saved;
  const [first, second] = saved;
  const encoding =
    (first === 0xff && second === 0xfe) || (first > 0 && second === 0)
      ? "utf-16le"
      : (first === 0xfe && second === 0xff) || (first === 0 && second > 0)
        ? "utf-16be"
        : "utf-8";
  return new TextDecoder(encoding).decode(saved);
}

/**
 * Returns a token, id or link without blanks, line ends and `>`, and without the quotes, brackets
 * and punctuation around it.  Typographic dashes become hyphens.
 * @param {string | Uint8Array} saved @returns {string}
 */
export const unwrapToken = (saved) =>
  trimCharacters(
    decodeSavedText(saved)
      .replace(IGNORED, "")
      .replace(/[\u2010-\u2013\u2212]/g, "-")
      .replaceAll("\u2014", "--"),
    AROUND_TOKEN,
  );

/** Removes the invisible characters that an editor puts around a passphrase.  Spaces remain.
 * @param {string} passphrase @returns {string} */
export const cleanPassphrase = (passphrase) => trimCharacters(passphrase, ZERO_WIDTH);

/** Returns the spellings with which a wallet file may have been encrypted, the likeliest first.
 * @param {string} passphrase @returns {string[]} */
export function listSpellings(passphrase) {
  const clean = cleanPassphrase(passphrase);
  const plain = clean.trim().replaceAll("\u00a0", " ");
  return [...new Set([clean, passphrase, plain, `\ufeff${clean}`])];
}
