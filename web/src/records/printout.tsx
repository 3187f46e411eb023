// SPDX-License-Identifier: Apache-2.0
// All rows of a list on paper.  A browser prints at once, so they must be read beforehand.
import type {ListOptions, Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/transfer";
import {formatDay} from "../texts/format";
import type {TableColumn} from "../ui/table";
import {readMatches} from "./matches";

export const PRINTED_ROWS_MAX = 5000;
/** The widths of A4 and of Letter between the margins, whichever is less. */
const PORTRAIT_PIXELS = 680,
  LANDSCAPE_PIXELS = 940;

export const readPrintedRows = <V,>(collection: string, options: ListOptions): Promise<Row<V>[]> =>
  readMatches<V>(collection, options, PRINTED_ROWS_MAX, t.register.tooManyToPrint);

/** The rows of one group.  `totals` has a cell for each column. */
export type PrintedGroup<V> = {label: Children; rows: Row<V>[]; totals: Children[]};

type Props<V> = {
  rows: Row<V>[];
  columns: TableColumn<V>[];
  caption?: string;
  /** Together, they have all rows. */
  groups?: PrintedGroup<V>[];
  totals?: Children[];
  /** The browser has opened its dialog already. */
  isPrinting?: boolean;
};

const Line = <V,>(props: {columns: TableColumn<V>[]; cells: Children[]; class?: string}): VNode => (
  <tr class={props.class}>
    {props.columns.map((column, index) => (
      <td class={column.class} data-name={column.title}>
        {props.cells[index]}
      </td>
    ))}
  </tr>
);

/** Opens the browser's dialog when it appears.  No screen shows it. */
export function Printout<V>({rows, columns, caption, groups, totals, isPrinting}: Props<V>): VNode {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const {dataset} = element.current!;
    dataset.layout = "measured";
    const width = element.current!.querySelector("table")!.offsetWidth;
    dataset.layout =
      width <= PORTRAIT_PIXELS ? "portrait" : width <= LANDSCAPE_PIXELS ? "landscape" : "blocks";
    if (!isPrinting) print();
  }, [rows]);
  const showRows = (some: Row<V>[]): VNode[] =>
    some.map((row) => <Line columns={columns} cells={columns.map(({cell}) => cell(row))} />);
  const showHeading = (label: Children): VNode => (
    <tr class="heading">
      <th scope="rowgroup" colSpan={columns.length}>
        {label}
      </th>
    </tr>
  );
  const showTotals = (cells?: Children[]): Children =>
    cells?.some(Boolean) && <Line class="totals" columns={columns} cells={cells} />;
  return (
    <div class="printout" ref={element}>
      <small class="print-day">{t.register.printedOn(formatDay(Date.now() / 1000))}</small>
      <p>{caption ?? t.register.records(rows.length)}</p>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th class={column.class}>{column.title}</th>
            ))}
          </tr>
        </thead>
        {groups?.map((group) => (
          <tbody>
            {showHeading(group.label)}
            {showRows(group.rows)}
            {showTotals(group.totals)}
          </tbody>
        ))}
        <tbody>
          {groups ? totals && showHeading(t.batches.allGroups) : showRows(rows)}
          {showTotals(totals)}
        </tbody>
      </table>
    </div>
  );
}
