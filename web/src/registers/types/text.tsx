// SPDX-License-Identifier: Apache-2.0
import type {RegisterType} from "jotchain/api";
import type {VNode} from "preact";
import {t} from "../../texts";
import {
  type InputProps,
  type ValueType,
  describeLength,
  findLengthFault,
  makeAttributes,
} from "./value_type";

/** A field states its greatest length once its text has this share of it. */
const NEAR_LIMIT = 0.8;

const Area = (props: InputProps): VNode => <textarea {...makeAttributes(props)} rows={3} />;
/** A single line would drop the line breaks of a stored text. */
const Line = (props: InputProps): VNode =>
  props.value.includes("\n") ? <Area {...props} /> : <input {...makeAttributes(props)} />;

/** `mayBeLong` gives several lines to the field of a text that is not declared as `text`. */
export function makeTextType(declared: RegisterType, mayBeLong: boolean): ValueType {
  const isProse = declared.kind === "text";
  const {min = 0, max = Infinity} = declared;
  return {
    isText: true,
    read: (text) => text,
    describeLimits: () => describeLength(declared, t.forms.characters),
    isFarFromLimits: (text) => min <= 1 && [...text].length < Math.floor(NEAR_LIMIT * max),
    findFault: (value, label, limits) => findLengthFault(declared, value, label, limits),
    Input: isProse || mayBeLong ? Area : Line,
    ...(isProse ? {cellClass: "prose"} : {condition: "oneOf"}),
  };
}
