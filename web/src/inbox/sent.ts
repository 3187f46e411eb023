// SPDX-License-Identifier: Apache-2.0
// What the page checks in the files and the numbers that strangers give it.

const PICTURE_SIGNATURES = {
  "image/jpeg": [0xff, 0xd8, 0xff],
  "image/png": [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a],
};
const EXTENSIONS = new Map([
  ["application/pdf", [".pdf"]],
  ["image/jpeg", [".jpg", ".jpeg"]],
  ["image/png", [".png"]],
]);
/** An entry's number has 12 digits of Crockford's Base32. */
const NUMBER = /^[\dA-HJKMNP-TV-Z]{12}$/;

/** Returns the media type of a JPEG or a PNG, and nothing for other bytes. */
export const findPictureType = (bytes: Uint8Array): string | undefined =>
  Object.entries(PICTURE_SIGNATURES).find(([, start]) =>
    start.every((byte, at) => bytes[at] === byte),
  )?.[0];

/** A PDF can also be a page or a script, so its name must not choose the program that opens it. */
export function nameFile({name, type}: {name: string; type: string}): string {
  const extensions = EXTENSIONS.get(type) ?? [".bin"];
  return extensions.some((one) => name.toLowerCase().endsWith(one)) ? name : name + extensions[0];
}

/** Returns the number of an entry in capitals and without dashes, or "" for any other text. */
export function readEntryNumber(text: string): string {
  const digits = text.trim().replaceAll("-", "").toUpperCase();
  return NUMBER.test(digits) ? digits : "";
}
