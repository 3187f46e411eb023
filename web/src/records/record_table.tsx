// SPDX-License-Identifier: Apache-2.0
// The buttons that export and print a list, and a list with pages for records that are only read.
import type {ListOptions, Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {describeError} from "../state/errors";
import type {Topic} from "../state/events";
import {FIRST_VIEW, type View, setView, views} from "../state/list_views";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en_register";
import {Button, Empty, Note} from "../ui/basics";
import {readShortcut} from "../ui/keyboard";
import {type Column, Pager, SearchField, Table} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {Sheet, openDialog, showDialog} from "../widgets/sheet";
import {NotSearched} from "../widgets/values";
import type {ExportFormat} from "./export";
import {Printout, readPrintedRows} from "./printout";

const PAGE_SIZE = 25;

/** Returns a function that starts the task unless it runs, and the label of its button. */
function useTask(label: string, run: () => Promise<unknown>): [() => Promise<void>, string] {
  const [isBusy, setBusy] = useState(false);
  async function start(): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    await run().catch((error) => showDialog(
      <Sheet title={label}><Note kind="bad" title={describeError(error)}/></Sheet>));
    setBusy(false);
  }
  return [start, isBusy ? `${label}…` : label];
}

type ExportProps = {run: () => Promise<unknown>; label?: string};

export function ExportButton({run, label = t.common.export}: ExportProps) {
  const [start, text] = useTask(label, run);
  return <Button icon="export" onClick={start}>{text}</Button>;
}

/** It also takes the keys for printing.  The browser's menu cannot wait for further rows. */
export function PrintButton(
  {run, takesKeys = true}: {run: () => Promise<unknown>; takesKeys?: boolean},
): VNode {
  const [start, text] = useTask(t.common.print, run);
  useLayoutEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const isCommand = (event.ctrlKey || event.metaKey) && !event.shiftKey;
      if (!isCommand || readShortcut(event) !== "p" || openDialog.value) return;
      event.preventDefault();
      void start();
    }
    if (takesKeys) addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  });
  return <Button class="wide" icon="print" onClick={start}>{text}</Button>;
}

/** Offers CSV, and a workbook to a user who is signed in. */
export const ExportButtons = ({run}: {run: (format: ExportFormat) => Promise<unknown>}) => <>
  <ExportButton run={() => run("csv")}/>
  {walletId.value && <ExportButton run={() => run("xlsx")} label={t.common.exportWorkbook}/>}
</>;

export type RecordTableProps<V> = {
  collection: string;
  columns: Column<V>[];
  searchLabel: string;
  where?: ListOptions["where"];
  /** The order at the beginning. */
  sort: string;
  /** Is shown if the collection has no records. */
  empty: Children;
  /** Returns the buttons for the keys of the ticked rows. */
  bulk: (keys: string[]) => Children;
  /** Adds data from other collections to the rows of a page.  `topics` names these. */
  extend?: (rows: Row<V>[], signal: AbortSignal) => Promise<Row<V>[]>;
  topics?: Topic[];
};

/** Returns what the user has chosen, the function that changes it, and the page that results. */
function useList<V>(props: RecordTableProps<V>) {
  const {collection, where, sort, extend, topics} = props;
  const view = views.value.get(collection) ?? {...FIRST_VIEW, sort};
  const change = (part: Partial<View>) => setView(collection, {...view, offset: 0, ...part});
  const options = {q: view.q.trim() || undefined,
    sort: view.sort === "-" ? "-key" : view.sort || undefined, where};
  const page = useQuery([collection, "epochs", ...topics ?? []], async (signal) => {
    const {records, total = 0} = await listRecords<V>(collection,
      {...options, sort: options.sort ?? "key", offset: view.offset, limit: PAGE_SIZE, signal});
    return {rows: await extend?.(records, signal) ?? records, total, isFiltered: !!options.q};
  }, [options, view.offset]);
  return {view, change, options, page};
}

export function RecordTable<V>(props: RecordTableProps<V>) {
  const {collection, columns, bulk} = props;
  const {view, change, options, page} = useList(props);
  const [ticked, setTicked] = useState<string[]>([]);
  const exportButton = (chosen: ListOptions) => <ExportButtons run={async (format) =>
    (await import("./export")).exportRecords(collection, chosen, format)}/>;
  const [printout, setPrintout] = useState<VNode>();
  useLayoutEffect(() => setPrintout(undefined), [page.data]);
  async function printAll(): Promise<void> {
    const rows = await readPrintedRows<V>(collection, {...options, sort: options.sort ?? "key"});
    const extended = await props.extend?.(rows, new AbortController().signal);
    setPrintout(<Printout rows={extended ?? rows} columns={columns}/>);
  }
  const clear = <Button onClick={() => change({q: ""})}>{t.table.clear}</Button>;

  if (page.data?.total === 0 && !page.data.isFiltered) return <>{props.empty}</>;
  return <div aria-busy={page.isLoading}>
    <div class="tools">
      <SearchField label={props.searchLabel} value={view.q} onInput={(q) => change({q})}/>
      <div class="exports">
        {exportButton(options)}
        <PrintButton run={printAll}/>
      </div>
    </div>
    {printout}
    {page.data && page.data.total > page.data.rows.length &&
      <p class="printed">{t.register.onlyOnePage}</p>}
    <Loaded query={page}>{({rows, total}) => total === 0
      ? <div role="status">
        <Empty icon="search" title={t.table.nothingFound} buttons={clear}>
          {options.q && <NotSearched collections={[collection]}/>}
        </Empty>
      </div>
      : <>
        <Table rows={rows} columns={columns} selection={{keys: ticked, onChange: setTicked}}
          sorting={{sort: view.sort, onSort: (sort) => change({sort})}}/>
        <Pager offset={view.offset} total={total} size={PAGE_SIZE}
          onMove={(offset) => change({offset})}/>
      </>}
    </Loaded>
    {ticked.length > 0 && <div class="bulk">
      <p role="status">{t.table.selected(ticked.length)}</p>
      {bulk(ticked)}
      {exportButton({key: ticked})}
      <Button class="quiet" icon="close" label={t.table.selectNone} onClick={() => setTicked([])}/>
    </div>}
  </div>;
}
