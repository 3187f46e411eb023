// SPDX-License-Identifier: Apache-2.0
// Saves exports.  The node writes those of records and of the change log.
import type {ListOptions} from "jotchain/types";
import {listConcealed} from "../registers/concealed";
import {isDeclared} from "../state/descriptions";
import {requestFile, upload} from "../state/upload";
import {language, t} from "../texts";
import "../texts/en/register";
import {formatList, writeToday} from "../texts/format";
import {Note} from "../ui/basics";
import {downloadCsv, downloadFile, escapeFormulas, quoteCell} from "../ui/download";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {ExportButton} from "./record_table";

export type ExportFormat = "csv" | "xlsx";

/** Says which columns have got apostrophes, and offers the file without them. */
function offerExactCsv(escaped: string[], download: () => Promise<void>): void {
  if (escaped.length > 0) showDialog(<Sheet title={t.common.export}>
    <Note kind="warn" title={t.register.hasApostrophes(formatList(escaped))}>
      {t.register.whyApostrophes}
    </Note>
    <p>{t.register.exactAdvice}</p>
    <div class="after"><ExportButton run={download} label={t.register.exportExact}/></div>
  </Sheet>);
}

/** /v1/openapi.json describes this as SpreadsheetRequest. */
type ExportRequest = {format: ExportFormat; exact?: boolean} & ({list: object} | {changes: object});

/** `name` has no extension. */
export async function downloadExport(name: string, request: ExportRequest): Promise<void> {
  const {file, summary} = await requestFile<{escaped: string[]}>("/v1/spreadsheets", request);
  downloadFile(`${name}.${request.format}`, file);
  offerExactCsv(summary.escaped, () => downloadExport(name, {...request, exact: true}));
}

/** `hidden` names members that get no column. */
type Output = {file?: string; hidden?: string[]};

/** Downloads all records that the options select.  `key` can have any number of keys. */
export function exportRecords(collection: string, options: ListOptions, format: ExportFormat,
  {file = collection, hidden}: Output = {}): Promise<void> {
  hidden ??= listConcealed(collection).map(({name}) => name);
  return downloadExport(file, {format, list: {
    ...options, collection, hidden,
    sort: options.sort || "key",
    today: options.today ?? writeToday(),
    labels: format === "xlsx" && isDeclared(collection) ? language.value : undefined,
  }});
}

/** Saves rows that a page has put together from several sources.  A workbook needs a login. */
export async function downloadTable(name: string, rows: string[][], format: ExportFormat) {
  if (format === "xlsx") {
    const body = new Blob([JSON.stringify({name, rows})], {type: "application/json"});
    return downloadFile(`${name}.xlsx`, await (await upload("/v1/workbook", body)).blob());
  }
  downloadCsv(`${name}.csv`, rows);
  const escaped = rows[0].filter((_, column) =>
    rows.some((row) => escapeFormulas(row[column]) !== row[column]));
  offerExactCsv(escaped, async () => downloadCsv(`${name}.csv`, rows, ",", quoteCell));
}
