// SPDX-License-Identifier: Apache-2.0
import type {TableRights} from "../members/table_rights";
import type {Right, StateStep} from "../registers/rights";
import {memberOf, textOf} from "../state/descriptions";

/** Whether the step takes a record that fails the comparison to a state that meets it. */
function leadsInto({from, to}: StateStep, comparison: unknown): boolean {
  const values = [memberOf(comparison, "value")].flat();
  const meets = (state: string): boolean =>
    values.includes(state) !== (memberOf(comparison, "op") === "ne");
  return meets(to) && !from.every(meets);
}

/**
 * Returns the columns that someone with these rights can change so as to see a further record.
 * `formulas` has the computed columns, and `fixed` those that no update changes: keys and states.
 */
export function findSelfGrants(
  {read, update, steps}: Pick<TableRights, "read" | "update" | "steps">,
  formulas: Map<string, string>,
  fixed: string[],
): string[] {
  const isNeedless = ({columns}: Right): boolean =>
    read.some(
      (other) =>
        other.where.length === 0 &&
        (!other.columns || columns?.every((name) => other.columns!.includes(name))),
    );
  function mayMeet(comparison: unknown, reading: Right): boolean {
    const name = textOf(memberOf(comparison, "member"));
    const reachesOthers = ({condition}: Right): boolean =>
      !condition || condition !== reading.condition;
    const inputs = formulas.get(name)?.match(/[a-z]\w*/g) ?? [name];
    return inputs.some((input) =>
      fixed.includes(input)
        ? steps
            .filter(reachesOthers)
            .some((step) => step.column === input && leadsInto(step, comparison))
        : update.filter(reachesOthers).some(({columns}) => !columns || columns.includes(input)),
    );
  }
  const found = read
    .filter((right) => !isNeedless(right))
    .flatMap((right) =>
      right.where
        .filter((one) => mayMeet(one, right))
        .map((one) => textOf(memberOf(one, "member"))),
    );
  return [...new Set(found)];
}
