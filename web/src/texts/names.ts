// SPDX-License-Identifier: Apache-2.0
// Finds names that can be mistaken for others.  It knows only the common cases.
import {escapeCharacter} from "./format";

const INVISIBLE =
  /(?![\n\t ])[\p{Cc}\p{Z}\p{Co}\p{Default_Ignorable_Code_Point}\u2800\ufff9-\ufffc\u{1d159}]/gu;

/** Each Latin letter is followed by others that look like it, mostly Cyrillic and Greek ones. */
const SIMILAR = ["aаАαΑɑ", "bВЬΒ", "cсСςΣ", "dԁ", "eеЕΕ", "gɡ", "hһНΗ", "jјЈϳ", "kкКκΚ",
  "liI1|ıǀіІӏӀιΙ", "mмМΜ", "nΝ", "o0оОοΟ", "pрРρΡ", "qԛ", "rг", "sѕЅ", "tтТΤ", "uυ", "vν", "wԝԜ",
  "xхХχΧ", "yуУγΥ", "zΖ"];
const LATIN = new Map(SIMILAR.flatMap(([latin, ...rest]) => rest.map((one) => [one, latin])));

/** Whether a wallet, an organisation or a network can have this name. */
export const isValidName = (name: string) => /^\P{Cc}{1,64}$/u.test(name);

/** Writes out the characters that look blank, or that change the order of the others. */
export const showInvisible = (text: string) => text.replace(INVISIBLE, escapeCharacter);

/** Returns the same text for names that look alike. */
export function simplifyName(name: string) {
  const characters = [...name.replace(INVISIBLE, "").normalize("NFKD")];
  return characters.map((one) => LATIN.get(one) ?? one).join("").toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "").replaceAll("rn", "m");
}

/** Other scripts count as one, because Japanese names use several. */
export function mixesScripts(name: string) {
  const scripts = [/\p{sc=Latin}/u, /\p{sc=Cyrillic}/u, /\p{sc=Greek}/u, /\p{sc=Common}/u];
  const COMMON = scripts.length - 1;
  const used = new Set(name.match(/\p{L}/gu)
    ?.map((letter) => scripts.findIndex((script) => script.test(letter))));
  used.delete(COMMON);
  return used.size > 1;
}
