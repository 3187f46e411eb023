// SPDX-License-Identifier: Apache-2.0
import type {Schema} from "jotchain/types";
import {t} from "../../texts";
import {type ValueType, findLengthFault, makeAttributes} from "./value_type";

const ADDRESS = /^[^\p{Cc} @,;<>]+@[^\p{Cc} @,;<>.]+(\.[^\p{Cc} @,;<>.]+)+$/u;

/** A browser's own field for addresses would rewrite a domain with an umlaut. */
export const makeEmailType = (schema: Schema): ValueType => ({
  isText: true,
  read: (text) => text,
  describeLimits: () => t.forms.email,
  findFault: (value, label, limits) =>
    ADDRESS.test(String(value))
      ? findLengthFault(schema, value, label, limits)
      : t.forms.mustBe(label, limits),
  isMistyped: (value) => /^\.|(:|\.\.).*@|\.@/.test(value),
  Input: (props) => <input {...makeAttributes(props)} inputMode="email" />,
  condition: "oneOf",
});
