// SPDX-License-Identifier: Apache-2.0
// Computes the derived columns of a certificate from its shown values.  The compiler writes their
// trees (docs/SPEC.md, "Linked rows"), and src/language/registers/derived has the same rules.
/** @import * as T from "./types.js" */
import {partOf} from "./certificate_kinds.js";

/**
 * The fraction n / d, or a text.  A truth value is 0 or 1.  An empty cell counts as 0.
 * @typedef {{n: bigint, d: bigint, text?: string, gap?: "empty" | "unknown"}} Operand
 */
/** @type {Operand} */
const EMPTY = {n: 0n, d: 1n, gap: "empty"};
/** @type {Operand} */
const UNKNOWN = {...EMPTY, gap: "unknown"};
const TAKE_UNKNOWN = new Set(["||", "&&", "==", "!=", "exists"]);

/** @param {bigint} n */
const signOf = (n) => (n < 0n ? -1n : BigInt(n > 0n));

/** @param {bigint} n @returns {Operand} */
function makeFraction(n, d = 1n) {
  if (d === 0n) throw new RangeError("The formula divides by zero.");
  let [common, rest] = [d, n];
  while (rest !== 0n) [common, rest] = [rest, common % rest];
  common *= signOf(common) * signOf(d);
  return {n: n / common, d: d / common};
}

/** @param {string | number | boolean} value */
function readNumber(value) {
  if (typeof value !== "string") return makeFraction(BigInt(value));
  const [whole, decimals = ""] = value.split(".");
  return makeFraction(BigInt(whole + decimals), 10n ** BigInt(decimals.length));
}

/** @param {string | undefined} text @returns {Operand} */
const readText = (text) => (text ? {n: 0n, d: 1n, text: text.toLowerCase().toUpperCase()} : EMPTY);
/** @param {Operand} a @param {Operand} b */
const compare = (a, b) => signOf(a.n * b.d - b.n * a.d);
/** @param {Operand} a @param {Operand} b */
const add = (a, b) => makeFraction(a.n * b.d + b.n * a.d, a.d * b.d);
/** @param {Operand} a @param {Operand} b */
const divide = (a, b) => makeFraction(a.n * b.d, a.d * b.n);
/** @param {Operand} a */
const floor = ({n, d}) => n / d - BigInt(n % d < 0n);
/** @param {Operand} a */
const fill = (a) => (a === EMPTY ? makeFraction(0n) : a);
/** @param {Operand} a @param {Operand} b */
const areEqual = (a, b) =>
  [a, b].includes(UNKNOWN) ? !!a.gap && !!b.gap : compare(a, b) === 0n && a.text === b.text;

/** @param {(rest: bigint, d: bigint) => boolean} grows @returns {(...all: Operand[]) => Operand} */
const makeRounding = (grows) => (a, digits) => {
  const power = 10n ** (digits.n * signOf(digits.n));
  const step = digits.n < 0n ? makeFraction(power) : makeFraction(1n, power);
  const {n, d} = divide(a, step);
  return makeFraction((n / d + (grows((n % d) * signOf(n), d) ? signOf(n) : 0n)) * step.n, step.d);
};

/** One deciding operand is enough.  @param {Operand[]} all @param {boolean} deciding */
function joinConditions(all, deciding) {
  if (all.some((one) => one !== UNKNOWN && !!one.n === deciding)) return readNumber(deciding);
  return all.includes(UNKNOWN) ? UNKNOWN : readNumber(!deciding);
}

/** @param {Operand[]} all @param {bigint} direction */
const pickExtreme = (all, direction) =>
  all.reduce((a, b) => (!b.gap && (a.gap || compare(b, a) === direction) ? b : a), EMPTY);

/** @type {Record<string, (...operands: Operand[]) => Operand>} */
const OPERATIONS = {
  "||": (...all) => joinConditions(all, true),
  "&&": (...all) => joinConditions(all, false),
  "!": (a) => readNumber(!a.n),
  "==": (a, b) => readNumber(areEqual(a, b)),
  "!=": (a, b) => readNumber(!areEqual(a, b)),
  "<": (a, b) => readNumber(compare(a, b) < 0n),
  "<=": (a, b) => readNumber(compare(a, b) <= 0n),
  ">": (a, b) => readNumber(compare(a, b) > 0n),
  ">=": (a, b) => readNumber(compare(a, b) >= 0n),
  "+": add,
  "-": (a, b) => (b ? add(a, makeFraction(-b.n, b.d)) : makeFraction(-a.n, a.d)),
  "*": (a, b) => makeFraction(a.n * b.n, a.d * b.d),
  "/": divide,
  exists: (a) => readNumber(!a.gap),
  abs: (a) => makeFraction(a.n * signOf(a.n), a.d),
  floor: (a) => makeFraction(floor(a)),
  mod: (a, b) => add(a, makeFraction(-b.n * floor(divide(a, b)), b.d)),
  round: makeRounding((rest, d) => 2n * rest >= d),
  round_up: makeRounding((rest) => rest > 0n),
  round_down: makeRounding(() => false),
  min: (...all) => fill(pickExtreme(all, -1n)),
  max: (...all) => fill(pickExtreme(all, 1n)),
};

/** Each gets the cells that are not empty.  @type {Record<string, (all: Operand[]) => Operand>} */
const AGGREGATES = {
  sum: (all) => all.reduce(add, makeFraction(0n)),
  count: (all) => readNumber(all.length),
  average: (all) => (all.length > 0 ? divide(all.reduce(add), readNumber(all.length)) : EMPTY),
  min: (all) => pickExtreme(all, -1n),
  max: (all) => pickExtreme(all, 1n),
};

/**
 * Returns a row for each group.  Of rows with the same rank, the greatest value counts.
 * @template {{value: Operand, rank: Operand, group: unknown}} Row
 * @param {Row[]} rows @param {bigint} direction
 */
function pickBestRows(rows, direction) {
  const ranked = rows.filter(({rank}) => !rank.gap);
  return [...new Set(ranked.map(({group}) => group))].map((name) => {
    const own = ranked.filter(({group}) => group === name);
    const best = pickExtreme(
      own.map(({rank}) => rank),
      direction,
    );
    const tied = own.filter(({rank}) => compare(rank, best) === 0n);
    const greatest = pickExtreme(
      tied.map(({value}) => value),
      1n,
    );
    return tied.find(({value}) => value === greatest) ?? tied[0];
  });
}

/**
 * Returns the rows that an aggregate takes, each with its value.
 * @param {any[]} tree @param {unknown[]} rows @returns {{row: unknown, value: Operand}[]}
 */
function selectRows([word, , value, condition, rank, group], rows) {
  const met = rows
    .filter((row) => holds(condition, row))
    .map((row) => ({row, value: compute(value, row, rows)}));
  if (word === "rows") return met;
  return pickBestRows(
    met.map((one) => ({...one, rank: compute(rank, one.row, rows), group: partOf(one.row, group)})),
    word === "lowest" ? -1n : 1n,
  );
}

/** @param {any} tree @param {unknown} values @param {unknown[]} rows @returns {Operand} */
function compute(tree, values, rows) {
  if (!Array.isArray(tree)) return tree === null ? UNKNOWN : readNumber(tree);
  const [word, ...parts] = tree;
  /** @param {number} index */
  const part = (index) => compute(parts[index], values, rows);
  switch (word) {
    case "quote":
      return readText(parts[0]);
    case "text":
      return readText(partOf(values, parts[0]));
    case "number": {
      const value = partOf(values, parts[0]);
      return value === undefined ? EMPTY : readNumber(value);
    }
    case "cell": {
      const result = part(0);
      return result.gap ? EMPTY : result;
    }
    case "rows":
    case "lowest":
    case "highest": {
      const cells = selectRows(tree, rows).map(({value}) => value);
      return partOf(AGGREGATES, parts[0])(cells.filter(({gap}) => !gap));
    }
    case "if": {
      const condition = part(0);
      return condition === UNKNOWN ? UNKNOWN : fill(part(condition.n ? 1 : 2));
    }
    case "if_error":
      return fill(tryCalculation(() => part(0)) ?? part(1));
    default: {
      const operands = parts.map((_, index) => part(index));
      if (operands.includes(UNKNOWN) && !TAKE_UNKNOWN.has(word)) return UNKNOWN;
      return partOf(OPERATIONS, word)(...operands);
    }
  }
}

/** The condition of rows ends at its first false part.
 * @param {any} tree @param {unknown} row @returns {boolean} */
const holds = (tree, row) =>
  tree?.[0] === "&&" ? holds(tree[1], row) && holds(tree[2], row) : !!compute(tree, row, []).n;

/** Returns nothing after a division by zero.  @template R @param {() => R} calculate */
function tryCalculation(calculate) {
  try {
    return calculate();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Spells a result like a stored value.  @param {Operand} result @param {number} decimals */
function writeResult(result, decimals) {
  const {n, d} = OPERATIONS.round(result, readNumber(decimals));
  if (decimals === 0) return Number(n);
  const digits = String((n * signOf(n) * 10n ** BigInt(decimals)) / d).padStart(decimals + 1, "0");
  return `${n < 0n ? "-" : ""}${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}

/**
 * Returns the results by name, without the empty ones.  Throws if a formula is not valid.
 * @param {T.LinkedRows} rows @param {Record<string, T.Json>} values
 * @returns {Record<string, string | number>}
 */
export function computeShownFormulas({collection, formulas}, values) {
  /** @type {[name: string, decimals: number, tree: unknown][]} */
  const list = JSON.parse(formulas);
  return Object.fromEntries(
    list.flatMap(([name, decimals, tree]) => {
      const result = tryCalculation(() => compute(tree, values, partOf(values, collection)));
      return !result || result.gap ? [] : [[name, writeResult(result, decimals)]];
    }),
  );
}

/** @param {any} tree @returns {any[][]} */
const listAggregates = (tree) =>
  !Array.isArray(tree)
    ? []
    : ["rows", "lowest", "highest"].includes(tree[0])
      ? [tree]
      : tree.slice(1).flatMap(listAggregates);

/**
 * Says for each row whether the formulas take it.  Returns nothing unless they all choose their
 * rows by one rule.
 * @param {T.LinkedRows} rows @param {unknown[]} shown the values of the rows
 * @returns {boolean[] | undefined}
 */
export function findCountedRows({formulas}, shown) {
  /** @type {[name: string, decimals: number, tree: unknown][]} */
  const list = JSON.parse(formulas);
  const aggregates = list.flatMap(([, , tree]) => listAggregates(tree));
  const rules = new Set(aggregates.map((tree) => JSON.stringify([tree[0], ...tree.slice(3)])));
  if (rules.size !== 1) return undefined;
  const counted = tryCalculation(() => selectRows(aggregates[0], shown));
  return counted && shown.map((one) => counted.some(({row}) => row === one));
}
