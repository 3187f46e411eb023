// SPDX-License-Identifier: Apache-2.0
// A range of cells as the clipboard has it: text with tabs, and a table in HTML.
//
// Spreadsheet programs do not write CSV there.  Excel puts quotes only around a cell with a tab or
// a line break, so other quotes belong to the text.  LibreOffice writes no quotes at all, and
// turns the line breaks of a range into spaces.  Only its HTML still has them.
import {escapeFormulas} from "../ui/download";

/** `text` is for people.  A number or a date also has its `value` in the spelling of programs. */
export type CopiedCell = {text: string; kind: "text" | "number" | "date"; value?: string};

const ENTITIES = new Map(Object.entries({amp: "&", lt: "<", gt: ">", quot: '"', nbsp: "\u00a0"}));
const DAY_ZERO_MS = Date.UTC(1899, 11, 30),
  DAY_MS = 86_400_000;

/** Returns the end of the quoted cell that begins at `start`, or nothing if it is none. */
function findQuotedEnd(text: string, start: number): number | undefined {
  if (text[start] !== '"') return;
  let end = text.indexOf('"', start + 1);
  while (end >= 0 && text[end + 1] === '"') end = text.indexOf('"', end + 2);
  const inner = text.slice(start + 1, end);
  // Two cells with a ditto mark are not one cell with a line break.
  const needsQuotes = /[\t\n"]/.test(inner) && inner.trim() !== "";
  return end >= 0 && needsQuotes && "\t\n".includes(text.charAt(end + 1)) ? end + 1 : undefined;
}

function splitQuoted(text: string): string[][] {
  const rows: string[][] = [[]];
  const separator = /[\t\n]|$/g;
  for (let start = 0; start <= text.length;) {
    const quotedEnd = findQuotedEnd(text, start);
    separator.lastIndex = start;
    const end = quotedEnd ?? separator.exec(text)!.index;
    rows
      .at(-1)!
      .push(
        quotedEnd ? text.slice(start + 1, end - 1).replaceAll('""', '"') : text.slice(start, end),
      );
    if (text[end] === "\n") rows.push([]);
    start = end + 1;
  }
  return rows;
}

/** The HTML is only searched.  It never becomes a part of a document. */
function splitUnquoted(text: string, html: string): string[][] {
  const cells = html.split(/<td\b/).slice(1);
  if (cells.length === 1) return [[text]];
  const withBreaks = new Map(
    cells
      .filter((cell) => cell.includes("<br>"))
      .map((cell) => {
        const lines = `<${cell.split("</td>")[0]}`
          .replaceAll("<br>", "\n")
          .replace(/<[^<>]*>/g, "")
          .replace(/&(\w+);/g, (all, name: string) => ENTITIES.get(name) ?? all);
        return [lines.replaceAll("\n", " "), lines];
      }),
  );
  return text
    .split("\n")
    .map((line) => line.split("\t").map((cell) => withBreaks.get(cell) ?? cell));
}

/** Returns at least one cell.  The rows can have different lengths. */
export function readRange(plain: string, html = ""): string[][] {
  const text = plain.replace(/\r\n?/g, "\n").replace(/\n$/, "");
  return /name="generator" content="LibreOffice/.test(html) && html.includes("<td")
    ? splitUnquoted(text, html)
    : splitQuoted(text);
}

/** Plain text cannot mark a cell as text, so a formula gets the apostrophe of a CSV export. */
function writePlainCell({text, kind}: CopiedCell): string {
  const cell = kind === "text" ? escapeFormulas(text) : text;
  return /^"|[\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}

export const writeRange = (rows: CopiedCell[][]): string =>
  rows.map((row) => row.map(writePlainCell).join("\t") + "\n").join("");

/** LibreOffice would join repeated spaces. */
const escapeHtml = (text: string): string =>
  text.replace(/[&<>"]| (?= )|(?<= ) /g, (character) => `&#${character.charCodeAt(0)};`);

/** LibreOffice reads `sdnum` and `sdval`, and Excel the style and `x:num`. */
function writeHtmlCell({text, kind, value = ""}: CopiedCell): string {
  if (kind === "text") {
    // A program that knows neither could run this one.  A telephone number needs no apostrophe.
    const isFormula = /^\s*(=|[+@-].*(\p{L}\w*\s*\(|[|!]))/su.test(text.slice(0, 8192));
    const lines = escapeHtml(isFormula ? `'${text}` : text).split(/\r?\n/);
    return `<td sdnum="1033;0;@" style="mso-number-format:'\\@';white-space:pre-wrap">${lines.join(
      '<br style="mso-data-placement:same-cell">',
    )}</td>`;
  }
  const number = kind === "date" ? (Date.parse(value) - DAY_ZERO_MS) / DAY_MS : Number(value);
  const format = kind === "date" ? "YYYY-MM-DD" : value.replace(/^-?\d+/, "0").replace(/\d/g, "0");
  return (
    `<td sdval="${number}" sdnum="1033;1033;${escapeHtml(format)}" x:num="${number}" ` +
    `style="mso-number-format:'${escapeHtml(format)}'">${escapeHtml(text)}</td>`
  );
}

/** The mark lets a paste read `1,500` without asking. */
export const writeHtmlRange = (rows: CopiedCell[][], decimalMark: "point" | "comma"): string =>
  `<meta charset="utf-8"><table data-decimal-mark="${decimalMark}">${rows
    .map((row) => `<tr>${row.map(writeHtmlCell).join("")}</tr>`)
    .join("")}</table>`;

export const findDecimalMark = (html: string): string | undefined =>
  /<table data-decimal-mark="(point|comma)"/.exec(html)?.[1];
