// SPDX-License-Identifier: Apache-2.0
// Lists of records.  The node searches, sorts and pages, so a collection can have any size.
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
      if (event.key !== "p" || !(event.ctrlKey || event.metaKey) || openDialog.value) return;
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
  /** The user's search and order are kept under this name.  The default is the collection. */
  id?: string;
  columns: Column<V>[];
  scrolls?: boolean;
  nameRow?: (row: Row<V>) => string;
  searchLabel?: string;
  where?: ListOptions["where"];
  /** The name of a view of the contract. */
  view?: string;
  /** The buttons that choose filters, and what shows the chosen ones. */
  tools?: Children; chips?: Children;
  /** The order at the beginning. */
  sort?: string;
  /** Is shown if the collection has no records. */
  empty?: Children;
  /** With this, rows can be ticked.  It returns the buttons for their keys. */
  bulk?: (keys: string[], setKeys: (keys: string[]) => void) => Children;
  /** Adds data from other collections to the rows of a page.  `topics` names these. */
  extend?: (rows: Row<V>[], signal: AbortSignal) => Promise<Row<V>[]>;
  topics?: Topic[];
  /** Searches the collections of `topics`, and returns what to show above the rows, if anything. */
  suggest?: (q: string, signal: AbortSignal) => Promise<Children>;
};

/** Returns what the user has chosen, the function that changes it, and the page that results. */
function useList<V>(props: RecordTableProps<V>) {
  const {collection, id = collection, where, sort = "", extend, topics, suggest} = props;
  const view = views.value.get(id) ?? {...FIRST_VIEW, sort};
  const change = (part: Partial<View>) => setView(id, {...view, offset: 0, ...part});
  const options = {view: props.view, q: view.q.trim() || undefined,
    sort: view.sort === "-" ? "-key" : view.sort || undefined, where};
  const page = useQuery([collection, "epochs", ...topics ?? []], async (signal) => {
    const {records, total = 0} = await listRecords<V>(collection,
      {...options, sort: options.sort ?? "key", offset: view.offset, limit: PAGE_SIZE, signal});
    const isFiltered = options.q || view.filters.length > 0;
    const [rows = records, suggestions] =
      await Promise.all([extend?.(records, signal), options.q && suggest?.(options.q, signal)]);
    return {rows, total, isFiltered, suggestions};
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
  const searched = [collection, ...(props.suggest && props.topics) ?? []];
  const clear = <Button onClick={() => change({q: "", filters: []})}>
    {view.filters.length > 0 ? t.table.clearFilters : t.table.clear}
  </Button>;

  if (page.data?.total === 0 && !page.data.isFiltered)
    return <>{props.empty ?? <Empty icon="table" title={t.table.empty}/>}</>;
  return <div aria-busy={page.isLoading}>
    <div class="tools">
      <SearchField label={props.searchLabel ?? t.common.search} value={view.q}
        onInput={(q) => change({q})}/>
      {props.tools}
      <div class="exports">
        {exportButton(options)}
        <PrintButton run={printAll}/>
      </div>
    </div>
    {props.chips}
    {printout}
    {page.data && page.data.total > page.data.rows.length &&
      <p class="printed">{t.register.onlyOnePage}</p>}
    {page.data?.suggestions}
    <Loaded query={page}>{({rows, total, suggestions}) => total === 0
      ? !suggestions && <div role="status">
        <Empty icon="search" title={t.table.nothingFound} buttons={clear}>
          {options.q && <NotSearched collections={searched}/>}
        </Empty>
      </div>
      : <>
        <Table rows={rows} columns={columns} scrolls={props.scrolls}
          sorting={{sort: view.sort, onSort: (sort) => change({sort})}} nameRow={props.nameRow}
          selection={bulk && {keys: ticked, onChange: setTicked}}/>
        <Pager offset={view.offset} total={total} size={PAGE_SIZE}
          onMove={(offset) => change({offset})}/>
      </>}
    </Loaded>
    {ticked.length > 0 && <div class="bulk">
      <p role="status">{t.table.selected(ticked.length)}</p>
      {bulk?.(ticked, setTicked)}
      {exportButton({key: ticked})}
      <Button class="quiet" icon="close" label={t.table.selectNone} onClick={() => setTicked([])}/>
    </div>}
  </div>;
}
