// SPDX-License-Identifier: Apache-2.0
// Writes requests of the plain API for a POSIX shell.  Keys and choices are the text of users.

export type PlainRequest = {url: string; method?: "PATCH"; body?: object};

/** A terminal could act on these characters, or hide them from the reader. */
const UNSAFE = /[\p{C}\p{Zl}\p{Zp}]/gu;

const escapeUnits = (character: string): string =>
  character.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export const isApiKey = (text: string): boolean => /^jotkey_[\w.-]{1,200}$/.test(text);

/** Without a valid key, the command reads it from the variable KEY. */
export function writeCurl({url, method, body}: PlainRequest, key: string): string {
  const words = ["curl", `-H "Authorization: Bearer ${isApiKey(key) ? key : "$KEY"}"`];
  if (method) words.push("-X", method);
  words.push(quote(url));
  if (body) words.push("--json", quote(JSON.stringify(body).replace(UNSAFE, escapeUnits)));
  return words.join(" ");
}
