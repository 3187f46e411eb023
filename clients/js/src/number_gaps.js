// SPDX-License-Identifier: Apache-2.0
// The running numbers that no entry has (docs/SPEC.md, section 15, Gaps).
/** @import {CollectionDescription} from "./collection_description.js" */
/** @import {NumberGap} from "./statement_types.js" */

/** @param {string} pattern such as `TR-{year}-{0000}` */
const toExpression = (pattern) =>
  pattern
    .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
    .replace("\\{year\\}", "(?<year>\\d{4})")
    .replace(/\\{0+\\}/, "(?<number>\\d{1,15})");

/**
 * @param {CollectionDescription} description @param {Set<string>} keys @param {string} [owner]
 * @returns {NumberGap[]}
 */
export function listNumberGaps({entry, patterns}, keys, owner) {
  const prefix = entry.owned === true ? `(?<owner>${owner ?? "[a-z][a-z0-9_]{0,63}"})-` : "";
  const expressions = [...new Set(patterns)].map(
    (one) => new RegExp(`^${prefix}${toExpression(one)}$`),
  );
  /** @type {Map<string, number[]>} */
  const ranges = new Map();
  for (const key of keys) {
    const parts = expressions.map((one) => one.exec(key)?.groups).find((one) => one?.number);
    if (!parts) continue;
    const range = [parts.owner, parts.year].filter(Boolean).join(" ");
    if (!ranges.has(range)) ranges.set(range, []);
    ranges.get(range)?.push(Number(parts.number));
  }
  return [...ranges]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([range, numbers]) =>
      numbers
        .sort((a, b) => a - b)
        .map((number, index) => ({range, first: (numbers[index - 1] ?? 0) + 1, last: number - 1}))
        .filter(({first, last}) => first <= last),
    );
}
