// SPDX-License-Identifier: Apache-2.0
// Changes all selected cells at once.  Each row is one action, and all of them are one step.
import {findDigests} from "jotchain/disclosures";
import {makeCellDraft} from "../forms/cells";
import {findUpdate, revisionOf} from "../forms/revisions";
import type {TitledRow} from "../records/columns";
import {isSame} from "../records/differences";
import {BULK_RECORDS_MAX} from "../records/matches";
import {stepsOf} from "../records/steps";
import type {Member} from "../registers/members";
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

/** Returns the members of the selected columns that the user can change.  There must be one. */
function listEditable({list: {collection, columns}, column, columnCount}: GridRange): Member[] {
  const members = columns.slice(column, column + columnCount).map(({member}) => member);
  const obstacles = members.map((member) => explainColumn(collection, false, member));
  if (obstacles.every(Boolean)) throw new Error(obstacles[0]);
  return members.filter((_, index) => !obstacles[index]) as Member[];
}

async function setCells(
  work: GridWork,
  rows: TitledRow[],
  values: Map<Member, unknown>,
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
        : edits.map(([member]) => explainValue(member, row)).find(Boolean);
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
    listEditable(range).map((member) => {
      const draft = makeCellDraft(findUpdate(collection)!, member.name)!;
      draft.text.value = "";
      if (draft.findFault()) throw new Error(draft.findFault());
      return [member, draft.value];
    }),
  );
  await setCells(work, await readRange(range), values);
}

/** Gives the other rows the values of the first. */
export async function fillDown(range: GridRange, work: GridWork): Promise<void> {
  const members = listEditable(range);
  const [first, ...others] = await readRange(range);
  const values = new Map(members.map((member) => [member, memberOf(first?.value, member.name)]));
  if (findDigests([...values.values()]).length > 0) throw new Error(t.grid.readOnly.hidden);
  await setCells(work, others, values);
}
