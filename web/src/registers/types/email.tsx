// SPDX-License-Identifier: Apache-2.0
import type {RegisterType} from "jotchain/api";
import {t} from "../../texts";
import {type ValueType, findLengthFault, makeAttributes} from "./value_type";

const ADDRESS = /^[^\p{Cc} @,;<>]+@[^\p{Cc} @,;<>.]+(\.[^\p{Cc} @,;<>.]+)+$/u;

/** A browser's own field for addresses would rewrite a domain with an umlaut. */
export const makeEmailType = (declared: RegisterType): ValueType => ({
  isText: true,
  read: (text) => text,
  describeLimits: () => t.forms.email,
  findFault: (value, label, limits) =>
    ADDRESS.test(String(value))
      ? findLengthFault(declared, value, label, limits)
      : t.forms.mustBe(label, limits),
  Input: (props) => <input {...makeAttributes(props)} inputMode="email" />,
  condition: "oneOf",
});
