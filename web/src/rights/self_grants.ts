// SPDX-License-Identifier: Apache-2.0
import type {RegisterCondition, RegisterRight, RegisterStep} from "jotchain/api";
import type {TableRights} from "../members/table_rights";

/** Whether the step takes a record that fails the comparison to a state that meets it. */
function leadsInto({from, to}: RegisterStep, comparison: RegisterCondition): boolean {
  const values = [comparison.value].flat();
  const meets = (state: string): boolean => values.includes(state) !== (comparison.op === "ne");
  return meets(to) && !from.every(meets);
}

/** What someone may change in one table. */
export type Writing = Pick<TableRights, "update" | "steps"> & {
  /** Those of the computed columns. */
  formulas: Map<string, string>;
  /** The columns that no update changes: keys and states. */
  fixed: string[];
};

const identify = ({member, op, variable, days = 0, value}: RegisterCondition): string =>
  JSON.stringify([member, op, variable, days, [value ?? []].flat().map(String)]);

/** `rest` is the path of the comparison from the written table on. */
function mayMeet(
  writing: Writing,
  rest: string[],
  comparison: RegisterCondition,
  condition: string,
): boolean {
  const {update, steps, formulas, fixed} = writing;
  const wanted = identify({...comparison, member: rest.join(".")});
  // A single `update` is described only by the source of its condition.
  const reachesOthers = (right: RegisterRight): boolean =>
    !right.condition ||
    (right.condition !== condition && !right.where.some((one) => identify(one) === wanted));
  const inputs = formulas.get(rest[0])?.match(/[a-z]\w*/g) ?? [rest[0]];
  return inputs.some((input) =>
    fixed.includes(input)
      ? steps
          .filter(reachesOthers)
          .some((step) => step.column === input && leadsInto(step, comparison))
      : update.filter(reachesOthers).some(({columns}) => !columns || columns.includes(input)),
  );
}

/**
 * Returns the paths of the columns that a reader can change so as to see a further record.
 * `findWriting` takes such a path, and gives the rights in the table at its end.
 */
export function findSelfGrants(
  read: RegisterRight[],
  findWriting: (path: string) => Writing,
): string[] {
  const isNeedless = ({columns}: RegisterRight): boolean =>
    read.some(
      (other) =>
        other.where.length === 0 &&
        (!other.columns || columns?.every((name) => other.columns!.includes(name))),
    );
  function listChangeable({condition}: RegisterRight, comparison: RegisterCondition): string[] {
    if (!comparison.member) return []; // The line of a right with a search has its own warning.
    const names = comparison.member.split(".");
    const paths = names.map((_, index) => names.slice(0, index + 1).join("."));
    return paths.filter((path, index) => {
      const there = index === 0 ? condition : condition.replaceAll(`${paths[index - 1]}.`, "");
      return mayMeet(findWriting(path), names.slice(index), comparison, there);
    });
  }
  const found = read
    .filter((right) => !isNeedless(right))
    .flatMap((right) => right.where.flatMap((one) => listChangeable(right, one)));
  return [...new Set(found)];
}
