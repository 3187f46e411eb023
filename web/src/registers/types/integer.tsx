// SPDX-License-Identifier: Apache-2.0
import type {Schema} from "jotchain/types";
import type {VNode} from "preact";
import {t} from "../../texts";
import {
  type InputProps,
  type ValueType,
  describeRange,
  isInRange,
  makeAttributes,
  rangeOf,
} from "./value_type";

/** The keyboard for numbers of some phones has no minus. */
const Signed = (props: InputProps): VNode => <input {...makeAttributes(props)} />;
const Unsigned = (props: InputProps): VNode => (
  <input {...makeAttributes(props)} inputMode="numeric" />
);

export const makeIntegerType = (schema: Schema): ValueType => ({
  read: (text) => (/^-?\d+$/.test(text) ? Number(text) : undefined),
  describeLimits: () => t.forms.number(describeRange(...rangeOf(schema))),
  findFault: (value, label, limits) =>
    isInRange(schema, Number(value)) ? "" : t.forms.mustBe(label, limits),
  Input: (schema.minimum ?? -1) >= 0 ? Unsigned : Signed,
  condition: "range",
  cellClass: "number",
});
