// SPDX-License-Identifier: Apache-2.0
import type {RegisterType} from "jotchain/api";
import type {VNode} from "preact";
import {t} from "../../texts";
import {
  type InputProps,
  type ValueType,
  describeRange,
  isInRange,
  makeAttributes,
} from "./value_type";

/** The keyboard for numbers of some phones has no minus. */
const Signed = (props: InputProps): VNode => <input {...makeAttributes(props)} />;
const Unsigned = (props: InputProps): VNode => (
  <input {...makeAttributes(props)} inputMode="numeric" />
);

export const makeIntegerType = (declared: RegisterType): ValueType => ({
  read: (text) => (/^-?\d+$/.test(text) ? Number(text) : undefined),
  describeLimits: () => t.forms.number(describeRange(declared.min, declared.max)),
  findFault: (value, label, limits) =>
    isInRange(declared, Number(value)) ? "" : t.forms.mustBe(label, limits),
  Input: (declared.min ?? -1) >= 0 ? Unsigned : Signed,
  condition: "range",
  cellClass: "number",
});
