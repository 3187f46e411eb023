// SPDX-License-Identifier: Apache-2.0
// A phone has room for two columns.  So the first cell of a row also has its title and main values.
import type {VNode} from "preact";
import type {TableColumn, TitledRow} from "../records/columns";
import {type Member, isMain} from "../registers/members";
import {makeTitle, makeTitleWithout, showKey} from "../registers/titles";
import {describeCollection, memberOf} from "../state/descriptions";
import {showDirections} from "../texts/format";
import {isComparable, isDayOrTime} from "./groups";
import type {ShownList} from "./shown_list";

const STATUS = /status|^(state|stage|stand|zustand)$/i;

const SUMMARY_MAX = 2;

/** The parts of a key that the title repeats would otherwise be right beside it. */
export function putTitleLast(collection: string, [first, ...others]: TableColumn[]): TableColumn[] {
  const {key, title} = describeCollection(collection);
  const isRepeated = ({member}: TableColumn): boolean =>
    !!member?.target && key.includes(member.name) && title.includes(`{${member.name}}`);
  return [first, ...others.filter((one) => !isRepeated(one)), ...others.filter(isRepeated)];
}

/** Returns the main columns, or else those of the status and of the date, if the list shows such. */
export function chooseSummary({columns, options}: ShownList): TableColumn[] {
  const main = columns.slice(1).filter(({member}) => member && isMain(member));
  if (main.length > 0)
    return main.filter(({class: kind}) => kind !== "prose").slice(0, SUMMARY_MAX);
  const readable = columns.slice(1).filter(({member}) => member && isComparable(member));
  const dates = readable.filter(({member}) => isDayOrTime(member!));
  const status =
    readable.find((one) => STATUS.test(one.title) && !dates.includes(one)) ??
    readable.find(({member}) => member!.choices);
  const date = dates.find(({sort}) => sort === options.sort?.replace(/^-/, "")) ?? dates.at(0);
  return [status, date].filter((column) => column !== undefined);
}

/** A choice speaks for itself. */
function needsLabel(member: Member, row: TitledRow): boolean {
  const hasValue = member.isDerived || memberOf(row.value, member.name) !== undefined;
  return isDayOrTime(member) || (isMain(member) && !member.choices && hasValue);
}

type Props = {collection: string; row: TitledRow; columns: TableColumn[]};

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
        {columns.map(({member, cell}) => (
          <>
            {needsLabel(member!, row) && <small>{member!.label}</small>} {cell(row)}{" "}
          </>
        ))}
      </div>
    </>
  );
}
