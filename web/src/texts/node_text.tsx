// SPDX-License-Identifier: Apache-2.0
// A node writes English.  The sentences that an admin decides on have codes, and are translated.
// The others are marked as English: advice for operators and developers, which names commands and
// source text.
import type {CodedText} from "jotchain/types";
import type {VNode} from "preact";
import {t} from ".";
import {asEnglish, translateText} from "./coded_text";
import {showInvisible} from "./names";

export function NodeText({text}: {text: CodedText | string}): VNode {
  const coded = typeof text === "string" ? asEnglish(text) : text;
  const pieces = t.nodeSentences ? translateText(coded, t.nodeSentences) : [coded.text];
  return (
    <>
      {pieces.map((piece) =>
        typeof piece === "string" ? (
          showInvisible(piece)
        ) : (
          <span lang="en">{showInvisible(piece.english)}</span>
        ),
      )}
    </>
  );
}
