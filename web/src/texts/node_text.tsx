// SPDX-License-Identifier: Apache-2.0
// A node writes English.  The page translates the sentences that an admin decides on, and marks the
// others as English: advice for operators and developers, which names commands and source text.
import type {VNode} from "preact";
import {t} from ".";
import {showInvisible} from "./names";

/**
 * Translations by the English pattern; the first one that matches counts.  `{}` stands for a name,
 * `{…}` for any text, and `{*}` for a text that `parts` translates if it can.
 */
type Patterns = Record<string, string>;
export type NodeSentences = {whole: Patterns; parts: Patterns};

/** A contract chooses its names and conditions, and matching must stay quick. */
const TRANSLATED_LENGTH_MAX = 600;
const PLACEHOLDERS = /\{[…*]?\}/g;

function translateWith(patterns: Patterns, text: string): string | undefined {
  for (const [pattern, translation] of Object.entries(patterns)) {
    const source = pattern
      .replace(/[.()]/g, "\\$&")
      .replace(PLACEHOLDERS, (kind) => (kind === "{}" ? "(\\S+?)" : "(.+?)"));
    const found = new RegExp(`^${source}$`).exec(text);
    const kinds = pattern.match(PLACEHOLDERS) ?? [];
    if (found)
      return translation.replace(
        /\$(\d)/g,
        (_, number: number) =>
          (kinds[number - 1] === "{*}" && translateWith(t.nodeSentences!.parts, found[number])) ||
          found[number],
      );
  }
}

export function NodeText({text}: {text: string}): VNode {
  const shown = showInvisible(text);
  if (!t.nodeSentences) return <>{shown}</>;
  return (
    <>
      {shown
        .split(/(?<=\.)( )(?=[A-Z])/)
        .map((sentence) =>
          sentence === " "
            ? sentence
            : (sentence.length <= TRANSLATED_LENGTH_MAX &&
                translateWith(t.nodeSentences!.whole, sentence)) || (
                <span lang="en">{sentence}</span>
              ),
        )}
    </>
  );
}
