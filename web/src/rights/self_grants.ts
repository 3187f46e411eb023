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

/** What someone may change in one table. */
export type Writing = Pick<TableRights, "update" | "steps"> & {
  /** Those of the computed columns. */
  formulas: Map<string, string>;
  /** The columns that no update changes: keys and states. */
  fixed: string[];
};

const identify = (member: unknown, comparison: unknown): string =>
  JSON.stringify([
    member,
    ...["op", "variable"].map((part) => memberOf(comparison, part)),
    memberOf(comparison, "days") || 0,
    [memberOf(comparison, "value") ?? []].flat().map(String),
  ]);

/** `rest` is the path of the comparison from the written table on. */
function mayMeet(
  writing: Writing,
  rest: string[],
  comparison: unknown,
  condition: string,
): boolean {
  const {update, steps, formulas, fixed} = writing;
  const wanted = identify(rest.join("."), comparison);
  // A single `update` is described only by the source of its condition.
  const reachesOthers = (right: Right): boolean =>
    !right.condition ||
    (right.condition !== condition &&
      !right.where.some((one) => identify(memberOf(one, "member"), one) === wanted));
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
export function findSelfGrants(read: Right[], findWriting: (path: string) => Writing): string[] {
  const isNeedless = ({columns}: Right): boolean =>
    read.some(
      (other) =>
        other.where.length === 0 &&
        (!other.columns || columns?.every((name) => other.columns!.includes(name))),
    );
  function listChangeable({condition}: Right, comparison: unknown): string[] {
    const names = textOf(memberOf(comparison, "member")).split(".");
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
