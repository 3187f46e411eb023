// SPDX-License-Identifier: Apache-2.0
// Gives a table and its records other labels.  The names in the source stay.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {singularOf} from "../state/labels";
import {language, t} from "../texts";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {type ChangeBasis, ChangeSheet} from "./change_sheet";
import {showWithSource} from "./column_sheets";
import {TextField} from "./controls";
import type {Edit} from "./requests";

function RenameSheet({basis}: {basis: ChangeBasis}): JSX.Element {
  const {collection} = basis;
  const [present] = useState({table: labelOf(collection), record: singularOf(collection)});
  const [table, setTable] = useState(present.table);
  const [record, setRecord] = useState(present.record);
  const renamesRecord = !["", present.record].includes(record.trim());
  const edit: Edit = {
    verb: "rename_collection",
    collection,
    label: table,
    language: language.value,
    ...(renamesRecord && {value: record}),
  };
  const isReady = !!table.trim() && (table.trim() !== present.table || renamesRecord);
  return (
    <ChangeSheet basis={basis} edits={isReady ? [edit] : []}>
      <TextField label={t.designer.listName} value={table} onChange={setTable} />
      <TextField label={t.column.recordName} value={record} onChange={setRecord} />
      <p class="under">{t.column.tableNamesStay}</p>
    </ChangeSheet>
  );
}

export function RenameTableButton({table}: {table: string}): JSX.Element {
  const title = `${t.column.renameTable}: ${labelOf(table)}`;
  const open = (): Promise<void> =>
    showWithSource(title, table, (basis) => <RenameSheet basis={basis} />);
  return (
    <Button label={title} onClick={open}>
      {t.column.renameTable}
    </Button>
  );
}
