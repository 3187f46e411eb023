// SPDX-License-Identifier: Apache-2.0
// A phone has room for two columns.  So the first cell of a row also has its title and main values.
import type {VNode} from "preact";
import type {GridColumn, TitledRow} from "../records/columns";
import {type Column, isMain} from "../registers/columns";
import {makeTitle, makeTitleWithout, showKey} from "../registers/titles";
import {describeCollection, memberOf} from "../state/descriptions";
import {showDirections} from "../texts/format";
import {isComparable, isDayOrTime} from "./groups";
import type {ShownList} from "./shown_list";

const STATUS = /status|^(state|stage|stand|zustand)$/i;

const SUMMARY_MAX = 2;

/** The parts of a key that the title repeats would otherwise be right beside it. */
export function putTitleLast(collection: string, [first, ...others]: GridColumn[]): GridColumn[] {
  const {key, title} = describeCollection(collection);
  const isRepeated = ({column}: GridColumn): boolean =>
    !!column?.target && key.includes(column.name) && title.includes(`{${column.name}}`);
  return [first, ...others.filter((one) => !isRepeated(one)), ...others.filter(isRepeated)];
}

/** Returns the main columns, or else those of the status and of the date, if the list shows such. */
export function chooseSummary({gridColumns: columns, options}: ShownList): GridColumn[] {
  const main = columns.slice(1).filter(({column}) => column && isMain(column));
  if (main.length > 0)
    return main.filter(({class: kind}) => kind !== "prose").slice(0, SUMMARY_MAX);
  const readable = columns.slice(1).filter(({column}) => column && isComparable(column));
  const dates = readable.filter(({column}) => isDayOrTime(column!));
  const status =
    readable.find((one) => STATUS.test(one.title) && !dates.includes(one)) ??
    readable.find(({column}) => column!.choices);
  const date = dates.find(({sort}) => sort === options.sort?.replace(/^-/, "")) ?? dates.at(0);
  return [status, date].filter((gridColumn) => gridColumn !== undefined);
}

/** A choice speaks for itself. */
function needsLabel(column: Column, row: TitledRow): boolean {
  const {name, isDerived, choices} = column;
  const isShown = isDerived || memberOf(row.value, name) !== undefined || !!row.missing?.[name];
  return isShown && (isDayOrTime(column) || (isMain(column) && !choices));
}

type Props = {collection: string; row: TitledRow; columns: GridColumn[]};

export function RowSummary({collection, row, columns}: Props): VNode {
  const key = `${showKey(collection, row.key)} `;
  const [first, ...others] = describeCollection(collection).key;
  const title = `${others.length > 0 ? makeTitleWithout(collection, row, first) : makeTitle(collection, row.key, row.value, row.titles)} `;
  return (
    <>
      <bdi class="row-title">
        {showDirections(title.startsWith(key) ? title.slice(key.length) : title)}
      </bdi>
      <div class="row-summary">
        {columns.map(({column, cell}) => (
          <>
            {needsLabel(column!, row) && <small>{column!.label}</small>} {cell(row)}{" "}
          </>
        ))}
      </div>
    </>
  );
}
