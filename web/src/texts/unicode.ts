// SPDX-License-Identifier: Apache-2.0
// Treats text as the module `text` of the program does, for what the node does not see.

/** A variation selector or a tag is invisible too, but it belongs to the character before it. */
const BLANK = /\p{White_Space}|\u200d|(?![\p{VS}\p{Emoji_Component}])\p{DI}/u;

/** Returns the text in NFC, without spaces and invisible characters at its ends. */
export function cleanText(text: string): string {
  const characters = Array.from(text);
  while (BLANK.test(characters.at(-1) ?? "")) characters.pop();
  return characters
    .slice(characters.findIndex((one) => !BLANK.test(one)))
    .join("")
    .normalize();
}

/** English has the rules for no particular language, by which the node sorts. */
const collator = new Intl.Collator("en", {numeric: true});

/** Sorts by the Unicode collation, with numbers by value: CAL-2 comes before CAL-10. */
export const compareTexts = (a: string, b: string): number =>
  collator.compare(a.trim(), b.trim()) || Number(a > b) - Number(a < b);

const OPTIONAL_MARKS = /([\p{sc=Latn}\p{sc=Grek}\p{sc=Arab}\p{sc=Hebr}е])\p{M}+/gu;
const SPELLINGS: Partial<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  ħ: "h",
  ς: "σ",
  "\u0629": "\u0647",
  "\u0649": "\u064a",
  "\u06a9": "\u0643",
  "\u06cc": "\u064a",
};

/** Removes case, optional marks, apostrophes and hyphens, to search a short list in the page. */
export const fold = (text: string): string =>
  text
    .normalize("NFKD")
    .toUpperCase()
    .toLowerCase()
    .replace(/['’ʼʻ\u0640\p{Pd}\p{DI}]/gu, "")
    .replace(OPTIONAL_MARKS, "$1")
    .replace(/[^ -~]/gu, (letter) => SPELLINGS[letter] ?? letter)
    .normalize();
