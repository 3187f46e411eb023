// SPDX-License-Identifier: Apache-2.0
// The keys of new rows in a table whose keys people type.  A formula cannot count, so the page does.

const NUMBERED = /^(.*?)(\d+)$/s;
const collator = new Intl.Collator("en", {numeric: true});

/** Returns the keys after the highest one that ends in a number, such as F061 after F060. */
export function continueSeries(taken: string[], count: number): string[] {
  const highest = taken
    .filter((key) => /\d$/.test(key))
    .reduce((best, key) => (collator.compare(key, best) > 0 ? key : best), "");
  const [, prefix = "", digits = "0"] = NUMBERED.exec(highest) ?? [];
  return Array.from(
    {length: count},
    (_, at) => prefix + String(BigInt(digits) + BigInt(at + 1)).padStart(digits.length, "0"),
  );
}
