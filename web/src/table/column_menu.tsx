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
import {isRequiredColumn} from "../registers/columns";
import type {Member} from "../registers/members";
import {t} from "../texts";
import "../texts/en/columns";
import {Button, Icon} from "../ui/basics";
import {Menu} from "../ui/menu";
import type {ShownList} from "./shown_list";

export const hasColumnMenu = ({columns}: ShownList, column: number): boolean =>
  !!columns[column]?.member;

/** Returns false if the cell has no menu. */
export function openColumnMenu(cell: Element): boolean {
  const button = cell.querySelector<HTMLElement>(".options");
  button?.click();
  return !!button;
}

type Props = {
  member: Member;
  /** The ascending order of the column, if the user can sort by it. */
  sort?: string;
  onSort: (sort: string) => void;
  onFilter: (member: Member) => void;
  onHide?: (name: string) => void;
};

function Items({member, sort, onSort, onFilter, onHide}: Props): VNode {
  const {name, scope} = member;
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
      {listConditions(member).length > 0 && (
        <Button onClick={() => onFilter(member)}>{t.column.filter}</Button>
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
    <Menu class="options" icon="right" name={t.column.menu(props.member.label)} onToggle={setOpen}>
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
