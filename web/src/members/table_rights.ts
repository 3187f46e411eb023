// SPDX-License-Identifier: Apache-2.0
// The rights that a table declares for its roles, and their words.  What one person may do on this
// node is the answer of /v1/rights instead.
import {computed} from "@preact/signals";
import type {RegisterRight, RegisterStep} from "jotchain/api";
import {labelColumns} from "../records/column_labels";
import {describeRule} from "../records/filters";
import {labelExpression} from "../registers/contract_words";
import {listFirstStates, listSteps, toRight} from "../registers/rights";
import {labelChoice, scopeOfCollection} from "../registers/scope";
import {
  type Verb,
  describeAction,
  describeCollection,
  findRegisterAction,
  hasDividedUpdate,
  isDeclared,
} from "../state/descriptions";
import {collections, functions} from "../state/network";
import {t} from "../texts";
import "../texts/en/rights";
import {formatList, labelOf} from "../texts/format";

export type TableRights = Record<
  "read" | "create" | "create_any" | "update" | "delete" | "erase",
  RegisterRight[]
> & {steps: RegisterStep[]};

export const listDeclaredTables = (): string[] => collections.value.filter(isDeclared);

const functionsByTable = computed(() =>
  Map.groupBy(functions.value, ({name}) => describeAction(name)?.collection),
);

function collectRights(table: string): TableRights {
  const {rights} = describeCollection(table);
  const generated = functionsByTable.value.get(table) ?? [];
  const readAction = (verb: Verb): RegisterRight[] =>
    generated
      .filter(({name}) => describeAction(name)?.verb === verb)
      .map(({name, roles}) => {
        const {condition, reason} = findRegisterAction(name) ?? {};
        return toRight({roles, condition, reason: reason === "required"});
      });
  return {
    read: rights?.read ?? [],
    create: readAction("create"),
    create_any: (rights?.states ?? [])
      .map(({column, creators}) => toRight({columns: [column], roles: creators}))
      .filter(({roles}) => roles.length > 0),
    update: rights && hasDividedUpdate(table) ? rights.update : readAction("update"),
    delete: readAction("delete"),
    erase: readAction("erase"),
    steps: listSteps(table),
  };
}

/** Pages ask for the rights of each table once for each role, and there can be hundreds of both. */
const rightsByTable = computed(
  () => new Map(listDeclaredTables().map((table) => [table, collectRights(table)])),
);

export const readTableRights = (table: string): TableRights =>
  rightsByTable.value.get(table) ?? collectRights(table);

/** The empty name means what everyone may do. */
export const isHeld = ({roles}: {roles: string[]}, held: string[]): boolean =>
  roles.length === 0 ? held.includes("") : roles.some((role) => held.includes(role));

export const selectRights = (rights: TableRights, roles: string[]): TableRights =>
  Object.fromEntries(
    Object.entries(rights).map(([verb, list]) => [verb, list.filter((one) => isHeld(one, roles))]),
  ) as TableRights;

export const nameColumns = (table: string, names: string[]): string =>
  formatList(labelColumns(table, names));

export const labelState = (table: string, column: string, state: string): string =>
  labelChoice(scopeOfCollection(table), [column], state);

function describeStep(table: string, {column, from, to, label}: RegisterStep): string {
  const states = from.map((state) => labelState(table, column, state));
  return `${label}: ${formatList(states, "disjunction")} → ${labelState(table, column, to)}`;
}

const hasConditionalReading = (roles: string[]): boolean =>
  listDeclaredTables()
    .flatMap((table) => describeCollection(table).rights?.read ?? [])
    .some((right) => right.where.length > 0 && isHeld(right, roles));

/** Returns one short line for each right.  Roles that see only some records may change others. */
export function describeRights(table: string, rights: TableRights, roles: string[]): string[] {
  const words = t.rights.lines;
  const reach = hasConditionalReading(roles) ? words.inAllRecords : "";
  const describe = <R extends RegisterRight>(
    list: R[],
    write: (right: R) => string,
    otherwise = "",
  ): string[] =>
    list.map((right) => {
      const records = describeRule(table, right) || labelExpression(table, right.condition);
      if (records) return words.where(write(right), records);
      return otherwise ? `${write(right)} (${otherwise})` : write(right);
    });
  const label = (names: string[] = []): string => nameColumns(table, names);
  const searched = new Set(
    rights.read.flatMap(({where}) => where.flatMap((one) => one.collection ?? [])),
  );
  const stepped = [...listFirstStates(table).keys()];
  const changesAll = stepped.length > 0 ? words.changesAllBut(label(stepped)) : words.changesAll;
  return [
    ...describe(rights.read, ({columns, without_history: isPresent}) => {
      const sees = columns ? words.sees(label(columns)) : words.seesAll;
      return isPresent ? words.withoutHistory(sees) : sees;
    }),
    ...[...searched].map((name) => words.searchOpens(labelOf(name))),
    ...describe(rights.create, () => words.create),
    ...describe(rights.create_any, ({columns}) => words.createsAny(label(columns))),
    ...describe(
      rights.update,
      ({columns}) => (columns ? words.changes(label(columns)) : changesAll),
      reach,
    ),
    ...describe(rights.steps, (step) => describeStep(table, step), reach),
    ...describe(rights.delete, () => words.delete, reach),
    ...describe(rights.erase, () => words.erase, reach),
  ];
}
