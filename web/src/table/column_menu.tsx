// SPDX-License-Identifier: Apache-2.0
// The menu in the heading of a column, and the button after the last heading.
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {
  listColumnTasks,
  mayChangeColumns,
  openColumnTask,
  openNewColumn,
} from "../designer/column_tasks";
import {listConditions} from "../records/filters";
import type {Column} from "../registers/columns";
import {isRequiredColumn} from "../registers/served_columns";
import {t} from "../texts";
import "../texts/en/columns";
import {Button, Icon} from "../ui/basics";
import {Menu} from "../ui/menu";
import type {ShownList} from "./shown_list";

export const hasColumnMenu = ({gridColumns: columns}: ShownList, column: number): boolean =>
  !!columns[column]?.column;

/** Returns false if the cell has no menu. */
export function openColumnMenu(cell: Element): boolean {
  const button = cell.querySelector<HTMLElement>(".options");
  button?.click();
  return !!button;
}

type Props = {
  column: Column;
  /** The ascending order of the column, if the user can sort by it. */
  sort?: string;
  onSort: (sort: string) => void;
  onFilter: (column: Column) => void;
  onHide?: (name: string) => void;
};

function Items({column, sort, onSort, onFilter, onHide}: Props): VNode {
  const {name, scope} = column;
  const collection = scope.name;
  const tasks = listColumnTasks(collection, name);
  const isRequired = isRequiredColumn(collection, name);
  useLayoutEffect(() => document.querySelector<HTMLElement>(":popover-open button")?.focus(), []);
  return (
    <>
      {tasks.map((task) => (
        <button
          key={task}
          type="button"
          aria-pressed={task === "required" ? isRequired : undefined}
          onClick={() => openColumnTask(collection, name, task)}
        >
          {t.column.tasks[task]}
          {task === "required" && isRequired && <Icon name="check" />}
        </button>
      ))}
      {tasks.length > 0 && <hr />}
      {sort !== undefined && (
        <>
          <Button onClick={() => onSort(sort)}>{t.column.ascending}</Button>
          <Button onClick={() => onSort(`-${sort}`)}>{t.column.descending}</Button>
        </>
      )}
      {listConditions(column).length > 0 && (
        <Button onClick={() => onFilter(column)}>{t.column.filter}</Button>
      )}
      {onHide && <Button onClick={() => onHide(name)}>{t.column.hide}</Button>}
      {mayChangeColumns(collection) && (
        <Button onClick={() => openNewColumn(collection)}>{t.column.add}</Button>
      )}
    </>
  );
}

/** The header renders at each key, so a closed menu has no items. */
export function ColumnMenu(props: Props): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <Menu class="options" icon="right" name={t.column.menu(props.column.label)} onToggle={setOpen}>
      {isOpen && <Items {...props} />}
    </Menu>
  );
}

export const NewColumnCell = ({collection}: {collection: string}): VNode | null =>
  !mayChangeColumns(collection) ? null : (
    <td class="new-column">
      <Button icon="plus" label={t.column.add} onClick={() => openNewColumn(collection)} />
    </td>
  );
