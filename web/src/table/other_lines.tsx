// SPDX-License-Identifier: Apache-2.0
// The lines of the grid that are no records: the header, the headings of groups, and the totals.
import type {Totals} from "jotchain/types";
import type {VNode} from "preact";
import type {Column} from "../registers/columns";
import {isComputed} from "../registers/served_columns";
import type {TotalKind} from "../state/list_views";
import type {Query} from "../state/query";
import {t} from "../texts";
import "../texts/en/grid";
import {formatNumber, showDirections} from "../texts/format";
import {Icon} from "../ui/basics";
import {ColumnHeader, type Sorting} from "../ui/table";
import {isAllTicked, tickAll} from "./bulk_bar";
import {ColumnMenu, NewColumnCell, hasColumnMenu} from "./column_menu";
import {TICKS} from "./cursor";
import {type LineProps, describeCell, describeLine} from "./record_line";
import {Total, TotalChoice, listTotalKinds} from "./totals";
import {WidthHandle} from "./widths";

export type HeaderProps = {
  sorting: Sorting;
  onFilter: (column: Column) => void;
  onHide: (member: string) => void;
};

export function HeaderLine({sorting, onFilter, onHide, ...props}: LineProps & HeaderProps): VNode {
  const {
    editing: {sheet},
    columns,
    active,
  } = props;
  const isTicked = isAllTicked(sheet);
  return (
    <tr {...describeLine(props)}>
      <td class="tick" {...describeCell(TICKS, active === TICKS)}>
        <input
          type="checkbox"
          aria-label={t.grid.selectMatches}
          checked={isTicked}
          onClick={(event) => {
            if (isTicked) sheet.ticked.value = new Set();
            else {
              event.preventDefault();
              void tickAll(sheet);
            }
          }}
        />
      </td>
      {columns.all.map((column, index) => (
        <ColumnHeader
          key={column.column?.name ?? column.title}
          column={column}
          sorting={sorting}
          attributes={{
            ...describeCell(index, index === active),
            "aria-label": column.title || undefined,
            scope: "col",
          }}
        >
          {column.column?.isPrivate && <Icon name="lock" />}
          {(column.column?.isDerived ||
            isComputed(sheet.collection, column.column?.name ?? "")) && <Icon name="function" />}
          {hasColumnMenu(sheet.list, index) && (
            <ColumnMenu
              column={column.column!}
              sort={column.sort}
              onSort={sorting.onSort}
              onFilter={onFilter}
              onHide={index > 0 ? onHide : undefined}
            />
          )}
          <WidthHandle sheet={sheet} column={index} />
        </ColumnHeader>
      ))}
      <NewColumnCell collection={sheet.collection} />
    </tr>
  );
}

export const LoadingLine = (props: LineProps): VNode => (
  <tr {...describeLine(props)}>
    <td
      {...describeCell(props.active ?? 0, props.active !== undefined)}
      colSpan={props.columns.all.length + 1}
      aria-label={t.common.loading}
    />
  </tr>
);

/** The name of the group takes the columns before the first total. */
export function GroupLine(props: LineProps): VNode {
  const {
    editing: {sheet},
    line,
    columns: {all},
    active,
  } = props;
  const {id, group, isOpen} = line.section!;
  const kinds = all.map(({column}) => sheet.list.totals.get(column?.name ?? ""));
  const firstTotal = kinds.findIndex((kind, index) => kind && index > 0);
  const span = firstTotal < 0 ? all.length : firstTotal;
  return (
    <tr {...describeLine(props)}>
      <th
        scope="row"
        colSpan={span + 1}
        {...describeCell(0, active !== undefined && active < span)}
        aria-expanded={isOpen}
        onClick={() => sheet.rows.toggleGroup(id)}
      >
        <div>
          <Icon name="right" />
          <bdi>{showDirections(group!.label)}</bdi> <small>{formatNumber(group!.count)}</small>
        </div>
      </th>
      {all.map(
        ({column}, index) =>
          index >= span && (
            <td class="number" {...describeCell(index, index === active)}>
              {kinds[index] && (
                <Total column={column!} kind={kinds[index]} totals={group!.members[column!.name]} />
              )}
            </td>
          ),
      )}
    </tr>
  );
}

export type TotalsProps = {
  totals: Query<Totals | undefined>;
  onTotal: (member: string, kind: TotalKind | "") => void;
};

export function TotalsLine({totals, onTotal, ...props}: LineProps & TotalsProps): VNode {
  const {
    editing: {sheet},
    columns,
    active,
  } = props;
  const isCurrent = !totals.isLoading;
  return (
    <tr {...describeLine(props)}>
      <td class="tick" {...describeCell(TICKS, active === TICKS)} />
      {columns.all.map(({column, class: align}, index) => (
        <td class={align} {...describeCell(index, index === active)}>
          {column && listTotalKinds(column).length > 0 && (
            <TotalChoice
              column={column}
              kind={sheet.list.totals.get(column.name)}
              totals={isCurrent ? totals.data?.members[column.name] : undefined}
              onChoose={(kind) => onTotal(column.name, kind)}
            />
          )}
        </td>
      ))}
    </tr>
  );
}
