// SPDX-License-Identifier: Apache-2.0
// The number on the receipt of an entry, as a person types it.

/** An entry's number has 12 digits of Crockford's Base32. */
const NUMBER = /^[\dA-HJKMNP-TV-Z]{12}$/;

/** Returns the number of an entry in capitals and without dashes, or "" for any other text. */
export function readEntryNumber(text: string): string {
  const digits = text.trim().replaceAll("-", "").toUpperCase();
  return NUMBER.test(digits) ? digits : "";
}
