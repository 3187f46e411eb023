// SPDX-License-Identifier: Apache-2.0
import type {LedgerFunction} from "jotchain/types";
import {downloadCsv} from "../ui/download";
import {listFields} from "./field";
import type {Job} from "./job";
import {type Row, asText, isUnsaved} from "./row";

const RESULT_COLUMNS = ["row", "result", "message", "record", "transaction", "action", "block"];

function describeResult(row: Row) {
  const {number, status, remark, finding, receipt} = row;
  const changed = status === "corrected" && finding.changes?.map(({member}) => member || "value");
  const message = [changed && `changes ${changed.join(", ")}`, remark?.text].filter(Boolean);
  return [number, isUnsaved(row) ? "unconfirmed" : status, message.join("; "), finding.record,
    receipt?.transaction, receipt?.action, receipt?.height].map(asText);
}

/** The file has the same columns as that of `jotchain import`. */
export function downloadResult({source: {name, layout}, rows}: Job) {
  const {columns, separator} = layout.value!;
  const header = columns.map((column) => column.name);
  const lines = rows.value.map((row) => [...describeResult(row), ...row.cells]);
  const stem = name.replace(/\.[^.]*$/, "");
  downloadCsv(`${stem}.result.csv`, [[...RESULT_COLUMNS, ...header], ...lines], separator);
}

export function downloadExample(called: LedgerFunction) {
  const {name, examples} = called;
  const fields = listFields(called).filter(({isFixed}) => !isFixed);
  downloadCsv(`${name}.csv`, [fields.map(({path}) => path),
    fields.map((field) => asText(field.getFrom(examples[0])))]);
}
