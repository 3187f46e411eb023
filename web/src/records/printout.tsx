// SPDX-License-Identifier: Apache-2.0
// All rows of a list on paper.  A browser prints at once, so they must be read beforehand.
import {iterateRecords} from "jotchain/paging";
import type {ListOptions, Row} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import {listRecords} from "../state/records";
import {t} from "../texts";
import "../texts/en_register";
import {formatNumber} from "../texts/format";
import type {Column} from "../ui/table";

export const PRINTED_ROWS_MAX = 5000;
/** The widths of A4 and of Letter between the margins, whichever is less. */
const PORTRAIT_PIXELS = 680, LANDSCAPE_PIXELS = 940;

/** Throws if there are too many, because a part of a list would pass for the whole. */
export async function readPrintedRows<V>(
  collection: string, options: ListOptions,
): Promise<Row<V>[]> {
  const rows: Row<V>[] = [];
  const readPage = (page: ListOptions) => listRecords<V>(collection, {...page, limit: 1000});
  for await (const row of iterateRecords(readPage, options))
    if (rows.push(row) > PRINTED_ROWS_MAX)
      throw new Error(t.register.tooManyToPrint(formatNumber(PRINTED_ROWS_MAX)));
  return rows;
}

/** Opens the browser's dialog when it appears.  No screen shows it. */
export function Printout<V>(
  {rows, columns, caption}: {rows: Row<V>[]; columns: Column<V>[]; caption?: string},
): VNode {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const {dataset} = element.current!;
    dataset.layout = "measured";
    const width = element.current!.querySelector("table")!.offsetWidth;
    dataset.layout =
      width <= PORTRAIT_PIXELS ? "portrait" : width <= LANDSCAPE_PIXELS ? "landscape" : "blocks";
    print();
  }, [rows]);
  return <div class="printout" ref={element}>
    <p>{caption ?? t.register.records(rows.length)}</p>
    <table>
      <thead><tr>{columns.map((column) => <th class={column.class}>{column.title}</th>)}</tr></thead>
      <tbody>{rows.map((row) => <tr>{columns.map((column) =>
        <td class={column.class} data-name={column.title}>{column.cell(row)}</td>)}</tr>)}
      </tbody>
    </table>
  </div>;
}
