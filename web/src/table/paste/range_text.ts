// SPDX-License-Identifier: Apache-2.0
// A range of cells as the clipboard has it: text with tabs, and a table in HTML.
//
// Spreadsheet programs do not write CSV there.  Excel puts quotes only around a cell with a tab or
// a line break, so other quotes belong to the text.  LibreOffice writes no quotes at all, and
// turns the line breaks of a range into spaces.  Only its HTML still has them.  So the texts come
// from the plain form, and the HTML adds what that form leaves open.
import {escapeFormulas} from "../../ui/download";
import {type SheetCell, readHtmlTable} from "./html_table";

/** `text` is for people.  A number or a date also has its `value` in the spelling of programs. */
export type CopiedCell = {text: string; kind: "text" | "number" | "date"; value?: string};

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

const countLeadingQuotes = (text = ""): number => text.trimStart().search(/[^"]|$/);

function splitQuoted(text: string, table: SheetCell[][]): string[][] {
  const rows: string[][] = [[]];
  const separator = /[\t\n]|$/g;
  for (let start = 0; start <= text.length;) {
    separator.lastIndex = start;
    const plainEnd = separator.exec(text)!.index;
    const shown = table[rows.length - 1]?.[rows.at(-1)!.length]?.text;
    const isLiteral = countLeadingQuotes(text.slice(start, plainEnd)) === countLeadingQuotes(shown);
    const quotedEnd = isLiteral ? undefined : findQuotedEnd(text, start);
    const end = quotedEnd ?? plainEnd;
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

function splitUnquoted(text: string, table: SheetCell[][]): string[][] {
  const cells = table.flat().map((cell) => cell.text);
  if (cells.length === 1) return [[text]];
  const withBreaks = new Map(
    cells.filter((cell) => cell.includes("\n")).map((cell) => [cell.replaceAll("\n", " "), cell]),
  );
  return text
    .split("\n")
    .map((line) => line.split("\t").map((cell) => withBreaks.get(cell) ?? cell));
}

const removeSpaces = (text: string): string => text.replace(/\s/g, "");

/** Returns at least one cell.  The rows can have different lengths. */
export function readRange(plain: string, html = ""): SheetCell[][] {
  const whole = plain.replace(/\r\n?/g, "\n").replace(/\n$/, "");
  const table = readHtmlTable(html, whole.length + 1);
  const isUnquoted = /name="generator" content="LibreOffice/.test(html) && table.length > 0;
  const rows = (isUnquoted ? splitUnquoted : splitQuoted)(whole, table);
  return rows.map((row, line) => {
    const isAligned = table.length === rows.length && table[line].length === row.length;
    return row.map((text, column) => {
      const cell = isAligned && table[line][column];
      return cell && removeSpaces(cell.text) === removeSpaces(text) ? {...cell, text} : {text};
    });
  });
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
