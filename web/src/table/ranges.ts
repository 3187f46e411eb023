// SPDX-License-Identifier: Apache-2.0
// Changes all selected cells at once.  Each row is one action, and all of them are one step.
import {findDigests} from "jotchain/disclosures";
import {makeCellDraft} from "../forms/cells";
import {findUpdate, revisionOf} from "../forms/revisions";
import type {TitledRow} from "../records/columns";
import {isSame} from "../records/differences";
import {BULK_RECORDS_MAX} from "../records/matches";
import {stepsOf} from "../records/steps";
import type {Column} from "../registers/columns";
import {memberOf} from "../state/descriptions";
import {VALUES_ONLY, readRecords} from "../state/records";
import {t} from "../texts";
import "../texts/en/grid";
import "../texts/en/transfer";
import {formatNumber} from "../texts/format";
import {planUpdate, savePlans} from "./plans";
import {explainColumn, explainValue} from "./read_only";
import type {GridRange} from "./shown_list";
import type {GridWork} from "./work_status";

export function readRange({rowCount, readRows}: GridRange): Promise<TitledRow[]> {
  return rowCount <= BULK_RECORDS_MAX
    ? readRows(rowCount)
    : Promise.reject(new Error(t.batches.tooMany(formatNumber(BULK_RECORDS_MAX))));
}

/** Returns the selected columns that the user can change.  There must be one. */
function listEditable({
  list: {collection, gridColumns},
  column: columnIndex,
  columnCount,
}: GridRange): Column[] {
  const columns = gridColumns
    .slice(columnIndex, columnIndex + columnCount)
    .map(({column}) => column);
  const obstacles = columns.map((column) => explainColumn(collection, false, column));
  if (obstacles.every(Boolean)) throw new Error(obstacles[0]);
  return columns.filter((_, index) => !obstacles[index]) as Column[];
}

async function setCells(
  work: GridWork,
  rows: TitledRow[],
  values: Map<Column, unknown>,
): Promise<void> {
  const {collection, title} = work;
  const steps = stepsOf(collection);
  const seen = new Map(rows.map((row) => [row.key, row]));
  const current = await readRecords(collection, [...seen.keys()], {...VALUES_ONLY, private: false});
  const result = await savePlans(work, [...seen.keys()], async (key) => {
    const [row, stored] = [seen.get(key)!, current.get(key)?.value];
    const edits = [...values].filter(
      ([{name}, value]) => !isSame(value, memberOf(row.value, name)),
    );
    if (!edits.length) return {actions: [], warnings: []};
    const obstacle =
      revisionOf(stored) !== revisionOf(row.value)
        ? t.register.hasChanged
        : edits.map(([column]) => explainValue(column, row)).find(Boolean);
    if (obstacle) throw new Error(obstacle);
    return planUpdate(
      collection,
      {stored, shown: row.value},
      new Map(edits.map(([{name}, value]) => [name, value])),
    );
  });
  steps.add(title, result?.saved.map((key) => ({key, before: seen.get(key)!.value})) ?? []);
}

export async function clearRange(range: GridRange, work: GridWork): Promise<void> {
  const {collection} = range.list;
  const values = new Map(
    listEditable(range).map((column) => {
      const draft = makeCellDraft(findUpdate(collection)!, column.name)!;
      draft.text.value = "";
      if (draft.findFault()) throw new Error(draft.findFault());
      return [column, draft.value];
    }),
  );
  await setCells(work, await readRange(range), values);
}

/** Gives the other rows the values of the first. */
export async function fillDown(range: GridRange, work: GridWork): Promise<void> {
  const columns = listEditable(range);
  const [first, ...others] = await readRange(range);
  const values = new Map(columns.map((column) => [column, memberOf(first?.value, column.name)]));
  if (findDigests([...values.values()]).length > 0) throw new Error(t.grid.readOnly.hidden);
  await setCells(work, others, values);
}
