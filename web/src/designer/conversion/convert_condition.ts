// SPDX-License-Identifier: Apache-2.0
import type {RegisterCondition} from "jotchain/api";
import type {Condition} from "../requests";

/** Returns a declared condition in the form that edits have. */
export function convertCondition(condition: RegisterCondition): Condition {
  const {member = "", op, value, variable, days = 0} = condition;
  if (op === "empty") return {member, op: value === false ? "not_empty" : "empty"};
  const operand = variable ? {variable, days} : {values: [value].flat().map(String)};
  return {member, op, ...operand} as Condition;
}
