// SPDX-License-Identifier: Apache-2.0
// Saves files and tables.  It needs no Preact, because verify.html uses it too.

export function downloadFile(name: string, content: BlobPart): void {
  const href = URL.createObjectURL(new Blob([content], {type: "application/octet-stream"}));
  Object.assign(document.createElement("a"), {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** A spreadsheet may split at any separator, so a formula can begin after each of them. */
export const escapeFormulas = (cell: string): string =>
  /^-[\d.]*$/.test(cell) ? cell : cell.replace(/(^|[,;\t\r\n])(?=['" ]*[=+@-])/g, "$1'");
export const quoteCell = (text: string): string =>
  /[,;\t\r\n"]|^ | $/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
export const writeCell = (cell: string): string => quoteCell(escapeFormulas(cell));

export const downloadCsv = (
  name: string,
  rows: string[][],
  separator = ",",
  write = writeCell,
): void =>
  downloadFile(name, "\ufeff" + rows.map((row) => row.map(write).join(separator) + "\n").join(""));
