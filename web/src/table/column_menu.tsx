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
import type {Member} from "../registers/members";
import {t} from "../texts";
import "../texts/en_columns";
import {Button} from "../ui/basics";
import {Menu} from "../ui/menu";
import type {ShownList} from "./shown_list";

/** The first column cannot be hidden. */
export const hasColumnMenu = ({collection, columns}: ShownList, column: number): boolean =>
  !!columns[column]?.member && (column > 0 || mayChangeColumns(collection));

/** Returns false if the cell has no menu. */
export function openColumnMenu(cell: Element): boolean {
  const button = cell.querySelector<HTMLElement>(".options");
  button?.click();
  return !!button;
}

type Props = {member: Member; onHide?: (name: string) => void};

function Items({member: {name, scope}, onHide}: Props): VNode {
  const collection = scope.name;
  const tasks = listColumnTasks(collection, name);
  useLayoutEffect(() => document.querySelector<HTMLElement>(":popover-open button")?.focus(), []);
  return (
    <>
      {tasks.map((task) => (
        <Button key={task} onClick={() => openColumnTask(collection, name, task)}>
          {t.column.tasks[task]}
        </Button>
      ))}
      {tasks.length > 0 && <hr />}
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
