// SPDX-License-Identifier: Apache-2.0
// What the application knows about one type of simple value.  Choices, references, files, lists and
// objects have a structure of their own, and are not such types.
import type {RegisterType} from "jotchain/api";
import type {ComponentType} from "preact";
import {t} from "../../texts";
import "../../texts/en/forms";
import {formatNumber} from "../../texts/format";
import type {Control} from "../../ui/field";

export type InputProps = {
  control: Control & {"aria-required": boolean};
  label: string;
  value: string;
  onChange: (text: string) => void;
};

export type ValueType = {
  /** Only a text can be empty, can look like a key, or can be joined from several columns. */
  isText?: boolean;
  /** Its values begin with a year of four digits. */
  hasYear?: boolean;
  /** Returns a stored text in the user's spelling.  Without this, it is shown as it is stored. */
  show?: (stored: string) => string;
  /** The same for a field, in a form that `read` accepts. */
  edit?: (stored: string) => string;
  /** Returns the value for a text that the user has typed.  `findFault` checks it. */
  read: (text: string) => unknown;
  /** The values that it allows, in words: "up to 32 characters". */
  describeLimits: () => string;
  /** Whether a field with this text need not state its limits. */
  isFarFromLimits?: (text: string) => boolean;
  /** Returns a sentence or "".  `limits` is the result of `describeLimits`. */
  findFault: (value: unknown, label: string, limits: string) => string;
  Input: ComponentType<InputProps>;
  /** All that a field with this text offers.  A `key` is a text that `read` accepts. */
  listOptions?: (text: string) => {key: string; title: string}[];
  /** What a filter can ask, apart from whether there is a value. */
  condition?: "range" | "oneOf";
  /** The class of its cells in a table. */
  cellClass?: "number" | "prose" | "whole";
};

/** Browsers store what they complete, and some send the text to a server to check its spelling. */
export const makeAttributes = ({control, value, onChange}: InputProps): object => ({
  ...control,
  value,
  autocomplete: "off",
  spellcheck: false,
  onInput: (event: {currentTarget: {value: string}}) => onChange(event.currentTarget.value),
});

/** `size` is a number, or the length of a text or a list. */
export const isInRange = ({min = -Infinity, max = Infinity}: RegisterType, size: number): boolean =>
  Number.isSafeInteger(size) && size >= min && size <= max;

/** A limit of four digits may be a year. */
const formatLimit = (limit: number): string =>
  Math.abs(limit) < 10_000 ? String(limit) : formatNumber(limit);

export function describeRange(min?: number, max?: number): string {
  if (min === undefined) return max === undefined ? "" : t.forms.atMost(formatLimit(max));
  if (max === undefined) return t.forms.atLeast(formatLimit(min));
  return min === max
    ? t.forms.exactly(formatLimit(min))
    : t.forms.between(formatLimit(min), formatLimit(max));
}

/** `count` adds the unit.  It goes without saying that a text or a list is not empty. */
export function describeLength({min, max}: RegisterType, count: (range: string) => string): string {
  const range = describeRange(min === max || (min ?? 0) > 1 ? min : undefined, max);
  return range && count(range);
}

export function findLengthFault(
  declared: RegisterType,
  value: unknown,
  label: string,
  limits: string,
): string {
  const size = [...(value as Iterable<unknown>)].length;
  return isInRange(declared, size) ? "" : t.forms.mustHave(label, limits, size);
}
