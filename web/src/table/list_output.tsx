// SPDX-License-Identifier: Apache-2.0
// The buttons that work on all matches of a list.  Print and export have what the screen shows.
import type {MemberTotals, Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {findUpdate} from "../forms/revisions";
import {nameGenerated} from "../records/actions";
import {DeletedSheet} from "../records/deleted";
import type {ExportFormat} from "../records/export";
import {type PrintedGroup, Printout, readPrintedRows} from "../records/printout";
import {ExportButtons, PrintButton, listTickedExports} from "../records/record_table";
import type {TickedAction} from "../records/ticked";
import {isRevision} from "../registers/columns";
import {zoneOf} from "../registers/scope";
import {findOwnZone} from "../registers/time_zone";
import {describeCollection, isDeclared} from "../state/descriptions";
import {readerOptions} from "../state/records";
import {listReadRules} from "../state/rights";
import {client} from "../state/session";
import {language, t} from "../texts";
import "../texts/en/transfer";
import {showDirections, writeToday} from "../texts/format";
import {Button} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {listFileColumns} from "./folder/folder_plan";
import {FolderSheet, useFolderDrop} from "./folder/folder_sheet";
import {type Group, readGroups, readTotals} from "./groups";
import {type ShownList, printout} from "./shown_list";
import {Total} from "./totals";
import type {Worksheet} from "./worksheet";

/** The keys of ticked rows must fit into the address of a request for totals. */
const TICKED_WITH_TOTALS_MAX = 200;

async function exportList(list: ShownList, format: ExportFormat): Promise<void> {
  const {collection, options, columns, group, totals} = list;
  const {downloadExport, exportRecords} = await import("../records/export");
  const columnNames = list.gridColumns.flatMap(({column}) => column?.name ?? []);
  if (format === "xlsx" && isDeclared(collection))
    return downloadExport(collection, {
      format,
      list: {
        ...options,
        collection,
        columns: columnNames,
        labels: language.value,
        group: group || undefined,
        of: [...totals.keys()],
        today: writeToday(),
        utc_offset: -new Date().getTimezoneOffset() || 0,
        time_zone: zoneOf(collection) ?? findOwnZone(),
      },
    });
  // An import needs the key and the revision.
  const {key} = describeCollection(collection);
  const hidden = !isDeclared(collection)
    ? []
    : columns
        .filter((column) => !isRevision(column) && ![...key, ...columnNames].includes(column.name))
        .map(({name}) => name);
  return exportRecords(collection, options, format, {hidden});
}

const showTotals = (
  {gridColumns: columns, totals}: ShownList,
  found: Record<string, MemberTotals>,
): Children[] =>
  columns.map(
    ({column}) =>
      column &&
      totals.has(column.name) && (
        <Total column={column} kind={totals.get(column.name)!} totals={found[column.name]} />
      ),
  );

const showGroup = (list: ShownList, group: Group, rows: Row<unknown>[]): PrintedGroup<unknown> => ({
  rows,
  totals: showTotals(list, group.members),
  label: (
    <>
      <bdi>{showDirections(group.label)}</bdi> · {t.register.records(group.count)}
    </>
  ),
});

/** The node says which rows a group has, so paper and screen agree. */
async function groupRows(list: ShownList, rows: Row<unknown>[]): Promise<PrintedGroup<unknown>[]> {
  const printed: PrintedGroup<unknown>[] = [];
  for (const group of (await readGroups(list)).groups) {
    const keys = new Set(
      // oxlint-disable-next-line no-await-in-loop -- a browser has only six connections to a node
      await client.keys(list.collection, {
        ...list.options,
        where: group.where,
        ...readerOptions(list.collection),
      }),
    );
    const own = rows.filter(({key}) => keys.has(key));
    printed.push(showGroup(list, group, own));
  }
  return printed;
}

async function printList(whole: ShownList): Promise<void> {
  const {collection, options} = whole;
  const list =
    options.key && options.key.length > TICKED_WITH_TOTALS_MAX
      ? {...whole, group: "", totals: new Map()}
      : whole;
  const read = await readPrintedRows(collection, {...options, sort: options.sort ?? "key"});
  const rows = await list.extend(read, new AbortController().signal);
  const [groups, totals] = await Promise.all([
    list.group ? groupRows(list, rows) : undefined,
    list.totals.size > 0 ? readTotals(list) : undefined,
  ]);
  const counts = [groups?.flatMap((one) => one.rows).length, totals?.count];
  if (counts.some((count) => (count ?? rows.length) !== rows.length))
    throw new Error(t.batches.changedMeanwhile);
  const caption =
    options.q && `${t.register.records(rows.length)} · ${t.common.search}: ${options.q}`;
  printout.value = (
    <Printout
      rows={rows}
      columns={list.gridColumns}
      groups={groups}
      caption={caption}
      totals={totals && showTotals(list, totals.members)}
    />
  );
}

function showLoadedRows(sheet: Worksheet, totals?: Record<string, MemberTotals>): VNode {
  const {total, groups} = sheet.rows.loaded.value!;
  const lines = sheet.lines.value;
  const parts = lines.sections.map(({first, count}) =>
    Array.from({length: count}, (_, index) => lines.at(first + index).row ?? []).flat(),
  );
  const rows = parts.flat();
  return (
    <Printout
      isPrinting
      rows={rows}
      columns={sheet.list.gridColumns}
      groups={groups?.map((group, index) => showGroup(sheet.list, group, parts[index]))}
      caption={rows.length < total ? t.register.onlyOnePage : undefined}
      totals={totals && showTotals(sheet.list, totals)}
    />
  );
}

/** The browser's own menu waits for no request, so it prints the rows that are loaded. */
export function usePrintMenu(sheet: Worksheet, totals?: Record<string, MemberTotals>): void {
  useLayoutEffect(() => {
    function prepare(): void {
      if (printout.value || !sheet.rows.loaded.value) return;
      printout.value = showLoadedRows(sheet, totals);
      addEventListener("afterprint", () => (printout.value = undefined), {once: true});
    }
    addEventListener("beforeprint", prepare);
    return () => removeEventListener("beforeprint", prepare);
  }, [sheet, totals]);
}

export function listTickedOutputs(list: ShownList): TickedAction[] {
  const narrow = (key: string[]): ShownList => ({...list, options: {key, sort: list.options.sort}});
  return [
    ...listTickedExports((keys, format) => exportList(narrow(keys), format)),
    {label: t.common.print, icon: "print", class: "wide", run: (keys) => printList(narrow(keys))},
  ];
}

export function ListOutput({list}: {list: ShownList}): VNode {
  const {collection, columns} = list;
  const update = findUpdate(collection);
  const called = update && listFileColumns(update, columns).length > 0 ? update : undefined;
  useFolderDrop(list, called);
  return (
    <>
      <ExportButtons run={(format) => exportList(list, format)} />
      <PrintButton run={() => printList(list)} />
      {called && (
        <Button
          icon="paper"
          onClick={() => showDialog(<FolderSheet list={list} called={called} />)}
        >
          {t.folder.attach}
        </Button>
      )}
      {nameGenerated(collection, "delete") && !listReadRules(collection).length && (
        <Button icon="search" onClick={() => showDialog(<DeletedSheet collection={collection} />)}>
          {t.restore.deletedRecords}
        </Button>
      )}
    </>
  );
}
