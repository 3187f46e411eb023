// SPDX-License-Identifier: Apache-2.0
// Which of the options of a cell a typed text means.
import {cleanText, fold} from "../texts/unicode";

export type Option = {key: string; title: string};

/**
 * Returns the only option that has this title, or whose title begins so.  A text with a digit is
 * never completed, because A1 is another code than A10.
 */
export function findTypedOption(options: Option[], typed: string): Option | undefined {
  const text = cleanText(typed);
  const isCode = /\p{N}/u.test(text);
  // Folding drops a minus, which tells -1 from 1, and the grade A- from A.
  const simplify = (one: string): string => one.split("-").map(fold).join("-");
  const matches = [
    options.filter(({title}) => title === text),
    options.filter(({title}) => simplify(title) === simplify(text)),
    options.filter(({title}) => !isCode && simplify(title).startsWith(simplify(text))),
  ].find((some) => some.length > 0);
  return simplify(text) && matches?.length === 1 ? matches[0] : undefined;
}
