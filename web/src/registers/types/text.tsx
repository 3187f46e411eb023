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
} from "./value_type";

const Area = (props: InputProps): VNode => <textarea {...makeAttributes(props)} rows={3} />;
/** A single line would drop the line breaks of a stored text. */
const Line = (props: InputProps): VNode =>
  props.value.includes("\n") ? <Area {...props} /> : <input {...makeAttributes(props)} />;

/** `mayBeLong` gives several lines to the field of a text that is not declared as `text`. */
export function makeTextType(schema: Schema, mayBeLong: boolean): ValueType {
  const isProse = schema.format === "text";
  return {
    isText: true,
    read: (text) => text,
    describeLimits: () => describeLength(schema, t.forms.characters),
    findFault: (value, label, limits) => findLengthFault(schema, value, label, limits),
    Input: isProse || mayBeLong ? Area : Line,
    ...(isProse ? {cellClass: "prose"} : {condition: "oneOf"}),
  };
}
