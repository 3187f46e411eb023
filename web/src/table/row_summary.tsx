// SPDX-License-Identifier: Apache-2.0
// A phone has room for two columns.  So the first cell of a row also has its title, status and date.
import type {VNode} from "preact";
import type {TableColumn, TitledRow} from "../records/columns";
import {makeTitle, showKey} from "../registers/titles";
import {showDirections} from "../texts/format";
import {isComparable, isDayOrTime} from "./groups";
import type {ShownList} from "./shown_list";

const STATUS = /status|^(state|stage|stand|zustand)$/i;

/** Returns the columns of the status and of the date, as far as the list shows such. */
export function chooseSummary({columns, options}: ShownList): TableColumn[] {
  const readable = columns.slice(1).filter(({member}) => member && isComparable(member));
  const dates = readable.filter(({member}) => isDayOrTime(member!));
  const status =
    readable.find((one) => STATUS.test(one.title) && !dates.includes(one)) ??
    readable.find(({member}) => member!.schema.enum);
  const date = dates.find(({sort}) => sort === options.sort?.replace(/^-/, "")) ?? dates.at(0);
  return [status, date].filter((column) => column !== undefined);
}

type Props = {collection: string; row: TitledRow; columns: TableColumn[]};

export function RowSummary({collection, row, columns}: Props): VNode {
  const key = `${showKey(collection, row.key)} `;
  const title = `${makeTitle(collection, row.key, row.value, row.titles)} `;
  return (
    <>
      <bdi class="row-title">
        {showDirections(title.startsWith(key) ? title.slice(key.length) : title)}
      </bdi>
      <div class="row-summary">
        {columns.map(({member, cell}) => (
          <>
            {isDayOrTime(member!) && <small>{member!.label}</small>} {cell(row)}{" "}
          </>
        ))}
      </div>
    </>
  );
}
