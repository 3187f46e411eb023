// SPDX-License-Identifier: Apache-2.0
// What the dialog shows of one role in one table, and the edits for what the user has changed.
import type {RegisterRight} from "jotchain/api";
import {convertCondition} from "../designer/conversion/convert_condition";
import type {Condition, Edit} from "../designer/requests";
import type {TableRights} from "../members/table_rights";

/** "all" also covers the columns that are added later. */
export type Columns = string[] | "all";
export type Reading = {columns: Columns; where: Condition[]};
export type RoleChoices = Record<"create" | "delete" | "erase", boolean> & {
  read: Reading[];
  update: Columns;
  /** Whether its updates and steps have the condition under which it reads. */
  isLimited: boolean;
  /** The columns with steps in which a new record may have any state. */
  anyState: string[];
};

const joinColumns = (rights: RegisterRight[]): string[] => [
  ...new Set(rights.flatMap(({columns}) => columns ?? [])),
];

const hasReadingCondition = ({read}: TableRights, {condition}: RegisterRight): boolean =>
  !!condition && read.some((one) => one.condition === condition);

function isLimited(rights: TableRights): boolean {
  const changes = [...rights.update, ...rights.steps];
  return changes.length > 0 && changes.every((one) => hasReadingCondition(rights, one));
}

/** Whether the source gives the updates or steps of a role conditions that no tick expresses. */
export const hasOwnConditions = (rights: TableRights): boolean =>
  [...rights.update, ...rights.steps].some(
    (one) => one.condition && !hasReadingCondition(rights, one),
  );

/** An edit can say neither a search nor `without history`, so it would open more than before. */
export const hasNarrowReading = ({read}: TableRights): boolean =>
  read.some((right) => right.without_history || right.where.some((one) => one.collection));

export const toRoleChoices = (rights: TableRights): RoleChoices => ({
  read: rights.read.map(({columns, where}) => ({
    columns: columns ?? "all",
    where: where.map(convertCondition),
  })),
  update: rights.update.some(({columns}) => !columns) ? "all" : joinColumns(rights.update),
  isLimited: isLimited(rights),
  anyState: joinColumns(rights.create_any),
  create: rights.create.length > 0,
  delete: rights.delete.length > 0,
  erase: rights.erase.length > 0,
});

export const hasColumns = (columns: Columns): boolean => columns === "all" || columns.length > 0;
export const listChosen = (columns: Columns): string[] | undefined =>
  columns === "all" ? undefined : columns;

export const listConditionalRules = ({read}: RoleChoices): Reading[] =>
  read.filter(({columns, where}) => hasColumns(columns) && where.length > 0);

/** A column that has become public has another name, and needs no reading right. */
export function followPublicColumn(chosen: RoleChoices, old: string, next: string): RoleChoices {
  const rename = (name: string): string => (name === old ? next : name);
  const follow = (one: Condition): Condition => ({...one, member: rename(one.member)});
  return {
    ...chosen,
    read: chosen.read.map(({columns, where}) => ({
      columns: listChosen(columns)?.filter((name) => name !== old) ?? "all",
      where: where.map(follow),
    })),
    update: listChosen(chosen.update)?.map(rename) ?? "all",
  };
}

/** What the user has not touched gets no edit.  The empty role means everyone. */
export function planRoleEdits(
  collection: string,
  role: string,
  before: RoleChoices,
  chosen: RoleChoices,
): Edit[] {
  const after = {...chosen, read: chosen.read.filter(({columns}) => hasColumns(columns))};
  const edits: Edit[] = [];
  const add = (isGiven: boolean, right: Edit["right"], rest?: Partial<Edit>): void => {
    const verb = isGiven ? "give_right" : "take_right";
    edits.push({verb, collection, right, roles: role ? [role] : [], ...rest});
  };
  const differs = (name: keyof RoleChoices): boolean =>
    JSON.stringify(before[name]) !== JSON.stringify(after[name]);
  const renewsLimit = differs("read") || differs("isLimited");
  if (renewsLimit && before.isLimited) add(false, "limit");
  if (differs("read")) {
    if (before.read.length > 0) add(false, "read");
    for (const {columns, where} of after.read)
      add(true, "read", {columns: listChosen(columns), where});
  }
  if (differs("update"))
    add(hasColumns(after.update), "update", {columns: listChosen(after.update)});
  if (renewsLimit && after.isLimited) add(true, "limit");
  for (const right of ["create", "delete", "erase"] as const)
    if (differs(right)) add(after[right], right);
  if (after.create && differs("anyState")) {
    if (before.anyState.length > 0) add(false, "create_any");
    if (after.anyState.length === 0) add(true, "create");
    for (const column of after.anyState) add(true, "create_any", {columns: [column]});
  }
  return edits;
}
