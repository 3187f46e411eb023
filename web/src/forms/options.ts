// SPDX-License-Identifier: Apache-2.0
// Which of the options of a cell a typed text means.
import {cleanText, fold} from "../texts/unicode";

export type Option = {key: string; title: string};

/** The title of a record can begin with its key, which nobody types before a name. */
const listNames = ({key, title}: Option): string[] =>
  title.startsWith(`${key} `) ? [title, title.slice(key.length + 1)] : [title];

/**
 * Returns the only option that has this title, or whose title begins so.  A text with a digit is
 * never completed, because A1 is another code than A10.
 */
export function findTypedOption(
  options: Option[],
  typed: string,
  {completes = true} = {},
): Option | undefined {
  const text = cleanText(typed);
  const isCode = /\p{N}/u.test(text);
  // Folding drops a minus, which tells -1 from 1, and the grade A- from A.
  const simplify = (one: string): string => one.split("-").map(fold).join("-");
  const select = (fits: (name: string) => boolean): Option[] =>
    options.filter((option) => listNames(option).some(fits));
  const matches = [
    select((name) => name === text),
    select((name) => simplify(name) === simplify(text)),
    select((name) => completes && !isCode && simplify(name).startsWith(simplify(text))),
  ].find((some) => some.length > 0);
  return simplify(text) && matches?.length === 1 ? matches[0] : undefined;
}
