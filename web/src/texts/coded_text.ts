// SPDX-License-Identifier: Apache-2.0
// Translates the sentences that a node sends as codes with values (registers/sentence.hpp).
import type {CodedText} from "jotchain/types";

/** Translations by code.  `$1` is replaced by the first value. */
export type NodeSentences = Record<string, string>;

type Piece = string | {english: string};

export const asEnglish = (text: string): CodedText => ({code: "english", text, values: []});

export const joinTexts = (values: CodedText[]): CodedText => ({
  code: "sequence",
  text: values.map(({text}) => text).join(" "),
  values,
});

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
