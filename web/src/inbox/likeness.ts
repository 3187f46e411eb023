// SPDX-License-Identifier: Apache-2.0
// Which records to fetch for the answers of an entry, and which of them are similar to it.
import type {ListOptions, Row} from "jotchain/types";
import {fold} from "../texts/unicode";

export type Answer = {
  name: string;
  label: string;
  kind: "key" | "title" | "date" | "text";
  text: string;
};
export type Candidate = Row<Record<string, unknown>>;
export type LookAlike = {row: Candidate; labels: string[]};

/** A value that more records share, such as a town, is no evidence unless it is in the title. */
const SHARED_MAX = 10;
const RARE_MAX = 2;
const SEARCHES_MAX = 16;
const WORD_SEARCHES_MAX = 4;
const LISTED_MAX = 10;
/** A piece of evidence has one point, unless it suffices alone. */
const POINTS_NEEDED = 2;
/** A phone number or a street with its number fits, but no postcode or usual department. */
const LONG_VALUE = /^(?=.*\d).{8}|.{40}/u;

const splitWords = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}'’]+/gu) ?? [];
const isTelling = (word: string): boolean => word.length > 2;

/** Mueller equals Müller, as in the search of the node. */
const foldWords = (value: unknown): string[] =>
  typeof value === "string" || typeof value === "number"
    ? splitWords(String(value)).map((word) => fold(word).replace(/([aou])e(?=.)/g, "$1"))
    : [];

/** Each search returns enough records to tell that a value is common. */
export function planSearches(answers: Answer[]): ListOptions[] {
  const select = (kind: Answer["kind"]): Answer[] => answers.filter((one) => one.kind === kind);
  const listTexts = (kind: Answer["kind"]): string[] => select(kind).map(({text}) => text);
  const title = listTexts("title").join(" ");
  const words = splitWords(title).filter(isTelling).slice(-WORD_SEARCHES_MAX);
  const search = (texts: string[]): ListOptions[] =>
    [...new Set(texts)].filter(Boolean).map((text) => ({q: `"${text}"`}));
  return [
    ...search([...listTexts("key"), splitWords(title).slice(0, 8).join(" "), ...words]),
    ...select("date").map(({name, text}) => ({where: {[name]: text}})),
    ...search(listTexts("text")),
  ]
    .slice(0, SEARCHES_MAX)
    .map((options) => Object.assign(options, {limit: 2 * SHARED_MAX}));
}

/** Returns the points that one answer gives each row. */
function weigh({name, kind, text}: Answer, rows: Candidate[], isOnlyTitle: boolean): number[] {
  const sent = foldWords(text);
  const whole = sent.join("");
  const cells = rows.map(({value}) => foldWords(value[name]));
  const isEqual = (cell: string[]): boolean => cell.join("") === whole;
  const shared = cells.filter(isEqual).length;
  if (kind === "title") {
    // A common first name in its own column does not suffice.
    const full = isOnlyTitle || shared <= RARE_MAX ? POINTS_NEEDED + sent.length : 1;
    return cells.map((cell) =>
      isEqual(cell)
        ? full
        : new Set(sent.filter((word) => isTelling(word) && cell.includes(word))).size,
    );
  }
  const isPersonal = /\S@\S/.test(text) || (shared <= RARE_MAX && LONG_VALUE.test(whole));
  const points = kind === "key" || (kind === "text" && isPersonal) ? 3 * POINTS_NEEDED : 1;
  return cells.map((cell) => (isEqual(cell) && shared <= SHARED_MAX ? points : 0));
}

/** `rows` has each result of the searches once.  The most similar one comes first. */
export function rankLookAlikes(answers: Answer[], rows: Candidate[]): LookAlike[] {
  const isOnlyTitle = answers.filter(({kind}) => kind === "title").length === 1;
  const weights = answers.map((answer) => weigh(answer, rows, isOnlyTitle));
  return rows
    .map((row, index) => ({
      row,
      labels: answers.filter((_, answer) => weights[answer][index] > 0).map(({label}) => label),
      points: weights.reduce((sum, points) => sum + points[index], 0),
    }))
    .filter(({points}) => points >= POINTS_NEEDED)
    .toSorted((a, b) => b.points - a.points)
    .slice(0, LISTED_MAX);
}
