// SPDX-License-Identifier: Apache-2.0
// Shows what a proof has proven, or why it proves nothing.  Its data becomes text, never HTML.
import {JotchainError} from "jotchain/errors";
import type {Notarisation} from "jotchain/notary_proof";
import type {Json, Proven, RecordName} from "jotchain/types";
import {element} from "../ui/elements";

/**
 * Anyone can prove that a record with a strange key does not exist.  An invisible character must
 * not make it look like an existing record.
 */
export const escapeKey = (key: string) =>
  key.replace(/[^\x21-\x7e]/gu, (character) => `\\u{${character.codePointAt(0)!.toString(16)}}`);

/**
 * Shows JSON.  A value that is not disclosed is an element, which no text can imitate.  The
 * pattern cannot match inside a string, where each quotation mark has a backslash before it.
 */
function makeValue(value: unknown) {
  const texts = JSON.stringify(value, null, 2).split(/\[\s+\{\s+"\.\.\.": "[\w-]*"\s+\}\s+\]/);
  return element(
    "pre",
    {},
    ...texts.flatMap((text, i) => [i > 0 && element("em", {}, "not disclosed"), text]),
  );
}

function makeRow({collection, key, value}: RecordName & {value?: Json}) {
  const name = `${collection}/${value === undefined ? escapeKey(key) : key}`;
  const shown = value === undefined ? "There is no such record." : makeValue(value);
  return element("tr", {}, element("th", {}, element("bdi", {}, name)), element("td", {}, shown));
}

export function describeBasis({start, final}: Proven) {
  const known = start === 0 ? "the id of the network" : `the published id of block ${start}`;
  const votes = final === start ? "" : `, and on the votes of the witnesses up to block ${final}`;
  return `This rests on ${known}${votes}.`;
}

/** A verdict may be printed and filed, so it also says when it was given. */
export const showVerdict = (answer: "yes" | "no", text: string): HTMLElement =>
  element(
    "p",
    {class: `verdict ${answer}`},
    text,
    element("small", {}, `Checked on ${formatUtc(Date.now() / 1000)}, by this computer’s clock.`),
  );

export function showProven(proven: Proven) {
  const time = new Date(proven.time * 1000).toISOString().slice(0, 16).replace("T", " ");
  const rows = proven.records?.map(makeRow) ?? [
    element("tr", {}, element("td", {}, makeValue(proven.receipt))),
  ];
  return [
    showVerdict("yes", `Verified as of ${formatUtc(proven.time)}`),
    element(
      "p",
      {},
      proven.records
        ? `The ledger looked like this after block ${proven.height} (${time} UTC):`
        : `In block ${proven.height} (${time} UTC), a transaction had this result:`,
    ),
    element("table", {}, ...rows),
    element("p", {}, describeBasis(proven)),
  ];
}

export const formatUtc = (time: number) =>
  `${new Date(time * 1000).toISOString().slice(0, 19).replace("T", " ")} UTC`;

export function showNotarised(file: string, notarisation: Notarisation) {
  const {time, name, organisation, held, proven} = notarisation;
  const quote = (text: string) => ["“", element("bdi", {}, text), "”"];
  return [
    showVerdict("yes", `Verified as of ${formatUtc(proven.time)}`),
    element(
      "p",
      {},
      element("bdi", {}, file),
      ` was recorded on ${formatUtc(time)} by `,
      ...quote(name),
      ...(organisation ? [" of ", ...quote(organisation)] : []),
      !!held && " (signed by the organisation’s node)",
      proven.time !== time && `, as the ledger said on ${formatUtc(proven.time)}`,
      ".",
    ),
    element("p", {}, describeBasis(proven)),
  ];
}

function describeError(error: Error) {
  if (!(error instanceof JotchainError))
    return crypto.subtle
      ? `Something went wrong: ${error.message}.`
      : "This browser verifies only on pages from https, or from a file.";
  // The library tells a programmer which argument to pass.  Here, the user has to type it.
  return error.message.replace(/a block (\d+) that you do not know.*/, (_, height) =>
    height === "0"
      ? "block 0. Type the id of the network instead of a published block."
      : `block ${height}. Type the published id of this block as HEIGHT.ID. If you did, the proof ` +
        "belongs to another network, or to another chain.",
  );
}

export const showError = (error: Error) => [
  showVerdict("no", "Not verified"),
  element("p", {}, describeError(error)),
];
