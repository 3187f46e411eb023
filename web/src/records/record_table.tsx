// SPDX-License-Identifier: Apache-2.0
// The buttons that export and print a list, and a list with pages for records that are only read.
import type {ListOptions, Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import type {Topic} from "../state/events";
import {FIRST_VIEW, type View, setView, views} from "../state/list_views";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/register";
import {Button, Empty} from "../ui/basics";
import {readShortcut} from "../ui/keyboard";
import {Pager, SearchField, Table, type TableColumn} from "../ui/table";
import {openDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {NotSearched} from "../widgets/values";
import type {ExportFormat} from "./export";
import {useTask} from "./failure";
import {Printout, readPrintedRows} from "./printout";
import {type TickedAction, TickedButton} from "./ticked";

const PAGE_SIZE = 25;

type ExportProps = {run: () => Promise<unknown>; label?: string};

export function ExportButton({run, label = t.common.export}: ExportProps) {
  const [start, text] = useTask(label, run);
  return <Button icon="export" onClick={start}>{text}</Button>;
}

/** It also takes the keys for printing.  The browser's menu cannot wait for further rows. */
export function PrintButton({run}: {run: () => Promise<unknown>}): VNode {
  const [start, text] = useTask(t.common.print, run);
  useLayoutEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const isCommand = (event.ctrlKey || event.metaKey) && !event.shiftKey;
      if (!isCommand || readShortcut(event) !== "p" || openDialog.value) return;
      event.preventDefault();
      void start();
    }
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  });
  return <Button class="wide" icon="print" onClick={start}>{text}</Button>;
}

/** Offers CSV, and a workbook to a user who is signed in. */
const listFormats = (): [ExportFormat, string][] => walletId.value
  ? [["csv", t.common.export], ["xlsx", t.common.exportWorkbook]] : [["csv", t.common.export]];

export const ExportButtons = ({run}: {run: (format: ExportFormat) => Promise<unknown>}) => <>
  {listFormats().map(([format, label]) => <ExportButton run={() => run(format)} label={label}/>)}
</>;

export const listTickedExports = (
  run: (keys: string[], format: ExportFormat) => Promise<unknown>,
): TickedAction[] =>
  listFormats().map(([format, label]) => ({label, icon: "export", run: (keys) => run(keys, format)}));

export type RecordTableProps<V> = {
  collection: string;
  columns: TableColumn<V>[];
  searchLabel: string;
  where?: ListOptions["where"];
  /** The order at the beginning. */
  sort: string;
  /** Is shown if the collection has no records. */
  empty: Children;
  /** The actions for the ticked rows, besides the exports. */
  bulk: TickedAction[];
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
    const {records, total = 0, undecided} = await listRecords<V>(collection,
      {...options, sort: options.sort ?? "key", offset: view.offset, limit: PAGE_SIZE, signal});
    return {rows: await extend?.(records, signal) ?? records, total, undecided,
      isFiltered: !!options.q};
  }, [options, view.offset]);
  return {view, change, options, page};
}

export function RecordTable<V>(props: RecordTableProps<V>) {
  const {collection, columns, bulk} = props;
  const {view, change, options, page} = useList(props);
  const [ticked, setTicked] = useState<string[]>([]);
  const download = async (chosen: ListOptions, format: ExportFormat) =>
    (await import("./export")).exportRecords(collection, chosen, format);
  const exports = listTickedExports((key, format) => download({key, sort: options.sort}, format));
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
        <ExportButtons run={(format) => download(options, format)}/>
        <PrintButton run={printAll}/>
      </div>
    </div>
    {printout}
    {options.q && <p class="under"><NotSearched count={page.data?.undecided}/></p>}
    {page.data && page.data.total > page.data.rows.length &&
      <p class="printed">{t.register.onlyOnePage}</p>}
    <Loaded query={page}>{({rows, total}) => total === 0
      ? <div role="status">
        <Empty icon="search" title={t.common.nothingFound} buttons={clear}/>
      </div>
      : <>
        <Table rows={rows} columns={columns} selection={{keys: ticked, onChange: setTicked}}
          sorting={{sort: view.sort, onSort: (sort) => change({sort})}}/>
        <Pager offset={view.offset} total={total} size={PAGE_SIZE}
          onMove={(offset) => change({offset})}/>
      </>}
    </Loaded>
    {ticked.length > 0 && <div class="bulk">
      <p role="status">{t.register.selected(ticked.length)}</p>
      {[...bulk, ...exports].map((action) => <TickedButton key={action.label} {...action}
        ticked={{collection, keys: new Set(ticked), options: {...options, sort: options.sort ?? "key"}}}/>)}
      <Button class="quiet" icon="close" label={t.register.selectNone} onClick={() => setTicked([])}/>
    </div>}
  </div>;
}
