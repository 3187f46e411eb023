// SPDX-License-Identifier: Apache-2.0
// Reads CSV files as src/csv does.  Both are tested with tests/csv_cases.json.
import {t} from "../texts";
import "../texts/en_pages";
import {formatNumber} from "../texts/format";
import {paced} from "./pacer";

const MEBIBYTES_MAX = 32;
const ROWS_MAX = 100_000;
const COLUMNS_MAX = 256;

/** `number` is as a spreadsheet program shows it.  Empty cells at the end are left out. */
export type TableRow = {number: number; cells: string[]};
export type Table = {encoding: string; separator: string; header: string[]; rows: TableRow[]};

function tryDecoding(bytes: Uint8Array, encoding: string, order = "") {
  try {
    return {encoding, text: new TextDecoder(encoding + order, {fatal: true}).decode(bytes)};
  } catch {
    return undefined;
  }
}

function decode(bytes: Uint8Array) {
  const beginsWith = (...mark: number[]) => mark.every((byte, index) => bytes[index] === byte);
  // Without a byte order mark, the zero byte of the first letter shows the order.
  if (beginsWith(0xFE, 0xFF) || bytes[0] === 0) return tryDecoding(bytes, "UTF-16", "BE");
  if (beginsWith(0xFF, 0xFE) || bytes[1] === 0) return tryDecoding(bytes, "UTF-16", "LE");
  const unicode = tryDecoding(bytes, "UTF-8");
  if (unicode || beginsWith(0xEF, 0xBB, 0xBF)) return unicode;
  const hasUndefinedByte = [0x81, 0x8D, 0x8F, 0x90, 0x9D].some((byte) => bytes.includes(byte));
  return hasUndefinedByte ? undefined : tryDecoding(bytes, "Windows-1252");
}

/** Returns the separator that the header has most often outside of quotes. */
function findSeparator(text: string) {
  const counts: Record<string, number> = {",": 0, ";": 0, "\t": 0};
  let isQuoted = false;
  for (const character of text.replace(/^[ \r\n]+/, "")) {
    if (character === '"') isQuoted = !isQuoted;
    if (isQuoted) continue;
    if (character === "\r" || character === "\n") break;
    if (character in counts) ++counts[character];
  }
  return Object.keys(counts).sort((a, b) => counts[b] - counts[a])[0];
}

/** An export writes an apostrophe wherever a formula could begin. */
const unescapeFormulas = (cell: string) => cell.replace(/(^|[,;\t\r\n])'(?=['" ]*[=+\-@])/g, "$1");

/** A regular expression would need quadratic time for this. */
export function trimEnd(text: string, characters: string) {
  let end = text.length;
  while (end > 0 && characters.includes(text[end - 1])) --end;
  return text.slice(0, end);
}

class RowReader {
  #at = 0;
  #number = 0;

  constructor(private text: string, private separator: string) {
    // Excel takes the separator from such a line, and does not show the line.
    if (this.#skip(`sep=${separator}`) && !this.#skipLineEnd()) this.#at = 0;
  }

  * [Symbol.iterator](): Iterator<TableRow> {
    while (this.#at < this.text.length) yield {number: ++this.#number, cells: this.#readCells()};
  }

  #readCells() {
    const cells: string[] = [];
    for (let column = 0; ; ++column) {
      const cell = this.#readCell();
      if (cell) {
        if (column >= COLUMNS_MAX) throw new Error(t.import.tooWide(this.#number, COLUMNS_MAX));
        while (cells.length < column) cells.push("");
        cells.push(unescapeFormulas(cell));
      }
      if (this.#skipLineEnd()) return cells;
      if (!this.#skip(this.separator)) throw new Error(t.import.textAfterQuote(this.#number));
    }
  }

  #readCell() {
    while (this.#skip(" ")) continue;
    if (!this.#skip('"')) return trimEnd(this.#readUntil(this.separator + "\r\n"), " ");
    let cell = this.#readUntil('"');
    while (this.#skip('""')) cell += '"' + this.#readUntil('"');
    if (!this.#skip('"')) throw new Error(t.import.openQuote(this.#number));
    while (this.#skip(" ")) continue;
    return cell;
  }

  #readUntil(ends: string) {
    const begin = this.#at;
    while (this.#at < this.text.length && !ends.includes(this.text[this.#at])) ++this.#at;
    return this.text.slice(begin, this.#at);
  }

  #skip(expected: string) {
    const isThere = this.text.startsWith(expected, this.#at);
    if (isThere) this.#at += expected.length;
    return isThere;
  }

  #skipLineEnd() {
    return this.#at === this.text.length || ["\r\n", "\n", "\r"].some((end) => this.#skip(end));
  }
}

/** Recognises the encoding and the separator.  Throws an error with a message for the user. */
export async function readTable(file: Blob): Promise<Table> {
  if (file.size > MEBIBYTES_MAX << 20) throw new Error(t.import.tooLarge(MEBIBYTES_MAX));
  const decoded = decode(new Uint8Array(await file.arrayBuffer()));
  if (!decoded || decoded.text.includes("\0")) throw new Error(t.import.notCsv);
  const separator = findSeparator(decoded.text);
  const rows: TableRow[] = [];
  for await (const row of paced(new RowReader(decoded.text, separator))) {
    if (row.cells.length > 0) rows.push(row);
    if (rows.length > 1 + ROWS_MAX) throw new Error(t.import.tooManyRows(formatNumber(ROWS_MAX)));
  }
  if (rows.length === 0) throw new Error(t.import.emptyFile);
  return {encoding: decoded.encoding, separator, header: rows.shift()!.cells, rows};
}
