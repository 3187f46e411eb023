// SPDX-License-Identifier: Apache-2.0
// A spreadsheet copies a number as it shows it: rounded, and with a currency.  A column of numbers
// gets the number itself.  Any other text stays, so that the importer reads or refuses it.
import type {Column} from "../../registers/columns";
import type {SheetCell} from "./html_table";

/** A spreadsheet has this many digits.  Further ones come from its binary arithmetic. */
const EXACT = new Intl.NumberFormat("en", {maximumSignificantDigits: 15, useGrouping: false});
/** Without its sign, 50¢ would become 50 dollars. */
const CURRENCY = /[A-Z]{0,2}(?![¢￠])\p{Sc}/u;
const NUMBER = /^[-−+(]?\d[\d.,'’\s]*\)?$/;

/** Returns nothing unless the column is a number. */
const countDecimals = (column?: Column): number | undefined =>
  column?.kind === "int" ? 0 : column?.kind === "decimal" ? column.declared.decimals : undefined;

function removeCurrency(text: string): string {
  const parts = text.split(CURRENCY).map((part) => part.trim());
  const isBesideNumber = parts.length === 2 && parts.filter((part) => /\d/.test(part)).length === 1;
  return isBesideNumber ? parts.join("") : text.trim();
}

/** Returns nothing unless `shown` is the rounded value.  A date has a value too. */
function findExact(shown: string, value: number, decimals: number): string | undefined {
  const digits = Number(shown.replace(/\D/g, ""));
  const places = [/[.,](\d+)\)?$/.exec(shown)?.[1].length ?? 0, 0].find(
    (count) => Math.abs(Number(EXACT.format(Math.abs(value) * 10 ** count)) - digits) <= 0.5,
  );
  if (places === undefined) return undefined;
  // The sheet has rounded 500/7 to 71.43, and the column can hold no more.
  const showsAll = decimals > 0 && places >= decimals;
  return EXACT.format(showsAll ? (Math.sign(value) * digits) / 10 ** places : value);
}

function writeNumber({text, value}: SheetCell, decimals: number, mark: string): string {
  const shown = removeCurrency(text);
  if (!NUMBER.test(shown)) return text;
  const exact = value !== undefined && findExact(shown, value, decimals);
  if (!exact) return shown;
  const [whole, written = ""] = exact.split(".");
  const fraction = written.padEnd(decimals, "0");
  // The importer could take three decimals for thousands.
  return fraction ? whole + mark + fraction + (fraction.length === 3 ? "0" : "") : whole;
}

/** `columns` are those below the cells, and `mark` is the user's decimal mark. */
export function writeNumbers(
  rows: SheetCell[][],
  columns: (Column | undefined)[],
  mark: string,
): string[][] {
  const decimals = columns.map((column, columnIndex) => {
    const currencies = new Set(
      rows.flatMap((row) => CURRENCY.exec(row[columnIndex]?.text ?? "") ?? []),
    );
    return currencies.size > 1 ? undefined : countDecimals(column);
  });
  return rows.map((row) =>
    row.map((cell, columnIndex) =>
      decimals[columnIndex] === undefined
        ? cell.text
        : writeNumber(cell, decimals[columnIndex], mark),
    ),
  );
}
