// SPDX-License-Identifier: Apache-2.0
// Translates the sentences that a node sends as codes with values (registers/sentence.hpp).
import type {CodedText} from "jotchain/types";

/** Translations by code.  `$1` is replaced by the first value. */
export type NodeSentences = Record<string, string>;

type Piece = string | {english: string};

export const asEnglish = (text: string): CodedText => ({code: "english", text, values: []});

/** Wraps a text that is in the user's language already. */
export const asTranslated = (text: string): CodedText => ({code: "sequence", text, values: [text]});

/** Returns the same sentence about other values. */
export function replaceValues(coded: CodedText, values: CodedText["values"]): CodedText {
  const texts = values.map((value) => (typeof value === "string" ? value : value.text));
  const text =
    coded.code === "sequence"
      ? texts.join(" ")
      : coded.wording?.replaceAll("{}", () => texts.shift() ?? "");
  return {...coded, text: text ?? coded.text, values};
}

export const joinTexts = (values: CodedText[]): CodedText => ({
  code: "sequence",
  text: values.map(({text}) => text).join(" "),
  values,
});

/** What has no translation stays English. */
export const toPlainText = (coded: CodedText, sentences: NodeSentences = {}): string =>
  translateText(coded, sentences)
    .map((piece) => (typeof piece === "string" ? piece : piece.english))
    .join("");

export function translateText(coded: CodedText | string, sentences: NodeSentences): Piece[] {
  if (typeof coded === "string") return [coded];
  const values = coded.values.map((value) => translateText(value, sentences));
  if (coded.code === "sequence") return values.flatMap((value) => [" ", ...value]).slice(1);
  if (!Object.hasOwn(sentences, coded.code)) return [{english: coded.text}];
  // Every second part is the number of a value.
  return sentences[coded.code]
    .split(/\$(\d)/)
    .flatMap((part, index) => (index % 2 === 0 ? [part] : values[Number(part) - 1]));
}
