// SPDX-License-Identifier: Apache-2.0
// Reads the table that a spreadsheet program puts into the clipboard.  The HTML is only searched.
// It never becomes a part of a document, so it can neither run nor load anything.

/** `text` is what the cell shows, and `value` the number behind it. */
export type SheetCell = {text: string; value?: number};

const ENTITIES = new Map(Object.entries({amp: "&", lt: "<", gt: ">", quot: '"', nbsp: "\u00a0"}));
/** These are the attributes of LibreOffice, Excel and Google Sheets. */
const VALUE = /\s(?:sdval="|x:num="|data-sheets-value="\{"1":3,"3":)(-?\d[\d.,e+-]*)["}]/i;
const CODE_POINT_MAX = 0x10ffff;

const decodeEntities = (html: string): string =>
  html.replace(/&(#?)(\w+);/g, (all, hash: string, name: string) => {
    const code = hash ? Number(`0${name}`) : NaN;
    return code <= CODE_POINT_MAX ? String.fromCodePoint(code) : (ENTITIES.get(name) ?? all);
  });

function readCell(attributes: string, content: string): SheetCell {
  const value = VALUE.exec(decodeEntities(attributes))?.[1].replace(",", ".");
  return {
    text: decodeEntities(content.replace(/<br\b[^<>]*>/gi, "\n").replace(/<[^<>]*>/g, "")),
    value: value ? Number(value) : undefined,
  };
}

/** A merged cell is followed by empty ones.  A table with more than `cellsMax` cells is ignored. */
export function readHtmlTable(html: string, cellsMax: number): SheetCell[][] {
  const sources = html.split(/<tr\b/i).slice(1);
  const rows = sources.map((): SheetCell[] => []);
  let cellCount = 0;
  for (const [line, source] of sources.entries()) {
    let column = 0;
    for (const cell of source.split(/<t[dh]\b/i).slice(1)) {
      const attributes = cell.slice(0, cell.indexOf(">") + 1);
      const [width, height] = [/\scolspan="?(\d+)/i, /\srowspan="?(\d+)/i].map(
        (pattern) => Number(pattern.exec(attributes)?.[1]) || 1,
      );
      cellCount += width * height;
      if (cellCount > cellsMax) return [];
      while (rows[line][column]) ++column;
      for (const row of rows.slice(line, line + height))
        for (let at = column; at < column + width; ++at) row[at] = {text: ""};
      rows[line][column] = readCell(
        attributes,
        cell.slice(attributes.length).split(/<\/t[dh]/i)[0],
      );
    }
  }
  return rows;
}
