// SPDX-License-Identifier: Apache-2.0
import type {Schema} from "jotchain/types";
import type {VNode} from "preact";
import {t} from "../../texts";
import {
  type InputProps,
  type ValueType,
  describeLength,
  findLengthFault,
  makeAttributes,
  rangeOf,
} from "./value_type";

/** A field states its greatest length once its text has this share of it. */
const NEAR_LIMIT = 0.8;

const Area = (props: InputProps): VNode => <textarea {...makeAttributes(props)} rows={3} />;
/** A single line would drop the line breaks of a stored text. */
const Line = (props: InputProps): VNode =>
  props.value.includes("\n") ? <Area {...props} /> : <input {...makeAttributes(props)} />;

/** `mayBeLong` gives several lines to the field of a text that is not declared as `text`. */
export function makeTextType(schema: Schema, mayBeLong: boolean): ValueType {
  const isProse = schema.format === "text";
  const [min = 0, max = Infinity] = rangeOf(schema);
  return {
    isText: true,
    read: (text) => text,
    describeLimits: () => describeLength(schema, t.forms.characters),
    isFarFromLimits: (text) => min <= 1 && [...text].length < Math.floor(NEAR_LIMIT * max),
    findFault: (value, label, limits) => findLengthFault(schema, value, label, limits),
    Input: isProse || mayBeLong ? Area : Line,
    ...(isProse ? {cellClass: "prose"} : {condition: "oneOf"}),
  };
}
