// SPDX-License-Identifier: Apache-2.0
// The filters of a table: what they ask of the node, and how they read.
import type {RegisterCondition, RegisterView} from "jotchain/api";
import type {ListOptions} from "jotchain/types";
import type {VNode} from "preact";
import {type Column, isForPeople, withInnerReferences} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {isReadable} from "../registers/derived";
import {findPathEnd} from "../registers/paths";
import {isSimple} from "../registers/served_types";
import {type Titles, readTitles, showValue} from "../registers/titles";
import {itemsOf, textOf} from "../state/descriptions";
import type {Filter} from "../state/list_views";
import {useQuery} from "../state/query";
import {t} from "../texts";
import "../texts/en/register";
import {formatList, labelOf, showDirections} from "../texts/format";
import {Button} from "../ui/basics";

export type Condition = "range" | "oneOf" | "refers" | "empty" | "notEmpty";

/** Returns the conditions that suit a column, the most useful one first. */
export function listConditions(column: Column): Condition[] {
  const {declared, type, target} = column;
  const byPresence: Condition[] = ["empty", "notEmpty"];
  if (!isReadable(column) || isConcealed(column) || !isForPeople(column)) return [];
  if (target) return column.path.length > 1 ? ["refers"] : ["refers", ...byPresence];
  // A column of an unknown type can have texts or numbers.
  if (declared.kind === "any") return ["oneOf", "range", ...byPresence];
  if (!isSimple(column) || !type.condition) return byPresence;
  return [type.condition, ...byPresence];
}

/** A bound of a date in the condition of a button can be this. */
export const TODAY = "today";

/** Returns those that a button or a view for everyone can have.  They name no private text. */
export const listPublicConditions = (column: Column): Condition[] =>
  listConditions(column).filter(
    (one) =>
      !column.isPrivate ||
      !["oneOf", "refers"].includes(one) ||
      !!column.choices ||
      column.declared.kind === "bool",
  );

/** Whether the user can neither filter nor sort by this column, because it is private. */
export const isHiddenColumn = (columns: Column[], name: unknown): boolean =>
  columns.some((one) => one.name === name && one.isPrivate && listConditions(one).length === 0);

export const listFilterable = (columns: Column[]): Column[] =>
  withInnerReferences(columns).filter((column) => listConditions(column).length > 0);

export function toWhere(filters: Filter[]): ListOptions["where"] {
  return Object.fromEntries(
    filters.map(({member, from, to, oneOf, refers, isEmpty}) => [
      member,
      Object.fromEntries(
        Object.entries({ge: from, le: to, in: oneOf, refers, empty: isEmpty}).filter(
          ([, value]) => value !== undefined,
        ),
      ),
    ]),
  );
}

function describeFilter(column: Column, filter: Filter, titles?: Titles): string {
  const {from, to, oneOf, refers, isEmpty} = filter;
  const show = (value: unknown): string =>
    value === TODAY && column.kind === "date"
      ? t.register.today(0)
      : showValue(column, value, titles);
  const words = t.register.is;
  if (isEmpty !== undefined) return isEmpty ? words.empty() : words.notEmpty();
  if (oneOf) return words.eq(formatList(oneOf.map(show), "disjunction"));
  if (refers !== undefined) return words.eq(show(refers));
  if (from === undefined) return words.le(show(to));
  return to === undefined ? words.ge(show(from)) : words.range(show(from), show(to));
}

export function describeCondition(column: Column, condition: RegisterCondition): string {
  const {op, value, variable, days = 0} = condition;
  const words = t.register.is;
  if (op === "empty") return value === false ? words.notEmpty() : words.empty();
  if (op === "revoked") return words.revoked();
  const values = op === "in" ? itemsOf(value) : [value];
  const text =
    variable === "today"
      ? t.register.today(days)
      : variable
        ? t.register.variables[
            variable === "caller" || variable === "now" ? variable : "organisation"
          ]
        : formatList(
            values.map((one) => showValue(column, one)),
            "disjunction",
          );
  return words[(["ne", "lt", "le", "gt", "ge"] as const).find((one) => one === op) ?? "eq"](text);
}

function describeTest(collection: string, condition: RegisterCondition): string {
  const {collection: searched, where = [], op, member: path = ""} = condition;
  if (searched) {
    const tests = describeRule(searched, {where});
    return t.register.searches[op === "none" ? op : "some"](labelOf(searched), tests);
  }
  const column = findPathEnd(collection, path);
  return `${column.label} ${describeCondition(column, condition)}`;
}

/** Returns the conditions of a right or a view in words. */
export const describeRule = (collection: string, {where}: {where: RegisterCondition[]}): string =>
  formatList(where.map((condition) => describeTest(collection, condition)));

const Words = ({column, text}: {column: Pick<Column, "label">; text: string}): VNode => (
  <span>
    <b>{column.label}</b> <bdi>{showDirections(text)}</bdi>
  </span>
);

type ConditionProps = {collection: string; columns: Column[]; condition: RegisterCondition};

function ConditionWords({collection, columns, condition}: ConditionProps): VNode {
  const {collection: searched, op, member: name = ""} = condition;
  if (searched)
    return (
      <Words
        column={{label: labelOf(searched)}}
        text={t.register.matching[op === "none" ? op : "some"]}
      />
    );
  const column = columns.find((one) => one.name === name) ?? findPathEnd(collection, name);
  return <Words column={column} text={describeCondition(column, condition)} />;
}

type ChipsProps = {
  columns: Column[];
  filters: Filter[];
  view?: RegisterView;
  onEdit: (column: Column) => void;
  onRemove: (filter: Filter) => void;
};

/** Shows the conditions of a view, and the user's filters, which can be changed. */
export function FilterChips({columns, filters, view, onEdit, onRemove}: ChipsProps): VNode | null {
  const chosen = Object.fromEntries(filters.map(({member, refers}) => [member, refers]));
  const titles = useQuery([], (signal) => readTitles(columns, [chosen], {signal}), [chosen]).data;
  const find = (name: unknown): Column[] => columns.filter((one) => one.name === textOf(name));
  if (!filters.length && !view?.where.length) return null;
  return (
    <ul class="chips" aria-label={t.register.filters}>
      {view?.where.map((condition) => (
        <li class="fixed">
          <ConditionWords collection={view.table} columns={columns} condition={condition} />
        </li>
      ))}
      {filters.flatMap((filter) =>
        find(filter.member).map((column) => (
          <li key={column.name}>
            <Button onClick={() => onEdit(column)}>
              <Words column={column} text={describeFilter(column, filter, titles)} />
            </Button>
            <Button
              icon="close"
              label={t.register.removeFilter(column.label)}
              onClick={() => onRemove(filter)}
            />
          </li>
        )),
      )}
    </ul>
  );
}
