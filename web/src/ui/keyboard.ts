// SPDX-License-Identifier: Apache-2.0
// What a key means with an input method, or on a keyboard without Latin letters.
const INPUT_METHOD_KEY_CODE = 229;

/** Safari ends a composition before it reports the Enter that has ended it. */
export const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === INPUT_METHOD_KEY_CODE;

/** Returns the key in lower case.  A letter of another script means the Latin one in its place. */
export function readShortcut({key = "", code}: KeyboardEvent): string {
  const isLatin = /[ -~\p{sc=Latn}]/u.test(key);
  return (!isLatin && /^Key[A-Z]$/.test(code) ? code.slice(-1) : key).toLowerCase();
}
