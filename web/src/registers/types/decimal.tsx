// SPDX-License-Identifier: Apache-2.0
// Decimals as people write them.  The ledger has texts such as "1234.50".
import type {RegisterType} from "jotchain/api";
import type {VNode} from "preact";
import {t} from "../../texts";
import "../../texts/en/register";
import {findSign, formatDecimalIn} from "../../texts/locale_spelling";
import {type InputProps, type ValueType, makeAttributes} from "./value_type";

const DIGITS_MAX = 18;

const formatDecimal = (decimal: string, useGrouping = true): string =>
  formatDecimalIn(t.locale, decimal, useGrouping);

/** Thousands may be marked only before decimals: "1.500" could be meant in another language. */
function parseDecimal(text: string, decimals: number): string | undefined {
  const [mark, group] = [findSign(t.locale, "decimal"), findSign(t.locale, "group")];
  const pattern = `^([-+]?)(\\d*|\\d{1,3}(?:[${group}]\\d{3})+(?=[${mark}]))(?:[${mark}](\\d+))?$`;
  const [, sign, whole = "", written = ""] = new RegExp(pattern).exec(text) ?? [];
  const fraction = written.replace(/0+$/, "").padEnd(decimals, "0");
  const digits = String(BigInt(whole.replaceAll(group, "")));
  const isValid =
    (whole || written) &&
    fraction.length === decimals &&
    String(BigInt(digits + fraction)).length <= DIGITS_MAX;
  if (!isValid) return;
  return `${sign === "-" && BigInt(digits + fraction) > 0 ? "-" : ""}${digits}.${fraction}`;
}

const Input = (props: InputProps): VNode => (
  <input {...makeAttributes(props)} inputMode="decimal" />
);

const describeDecimal = ({decimals, range}: RegisterType): string =>
  range
    ? t.register.decimalInRange(decimals!, formatDecimal(range[0]), formatDecimal(range[1]))
    : t.register.decimal(decimals!, formatDecimal(`12.${"5".padEnd(decimals!, "0")}`));

const toUnits = (decimal: string): bigint => BigInt(decimal.replace(".", ""));

const isWithin = ({range}: RegisterType, decimal: string): boolean =>
  !range || (toUnits(range[0]) <= toUnits(decimal) && toUnits(decimal) <= toUnits(range[1]));

export const makeDecimalType = (declared: RegisterType): ValueType => ({
  show: (stored) => formatDecimal(stored),
  edit: (stored) => formatDecimal(stored, false),
  read: (text) => parseDecimal(text, declared.decimals!),
  describeLimits: () => describeDecimal(declared),
  findFault: (value, label, limits) =>
    typeof value === "string" && isWithin(declared, value) ? "" : t.forms.mustBe(label, limits),
  Input,
  condition: "range",
  cellClass: "number",
});
