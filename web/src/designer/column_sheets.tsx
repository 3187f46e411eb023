// SPDX-License-Identifier: Apache-2.0
// The dialogs behind the menu of a column.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {reportFailure} from "../records/failure";
import {describeCollection} from "../state/descriptions";
import {members} from "../state/network";
import {route} from "../state/router";
import {language, t} from "../texts";
import {Button, Note} from "../ui/basics";
import {openDialog, showDialog} from "../widgets/dialog";
import {isServiceAccount} from "../widgets/held_keys";
import {Sheet} from "../widgets/sheet";
import {type ChangeBasis, ChangeSheet, type ColumnProps} from "./change_sheet";
import {ChoicesSheet} from "./choices_sheet";
import type {ColumnTask} from "./column_tasks";
import {listDeclaredColumns, nameColumn} from "./columns";
import {TextField} from "./controls";
import {ConversionSheet} from "./conversion/conversion_sheet";
import {FormulaSheet} from "./formula_sheet";
import {NewColumnSheet} from "./new_column_sheet";
import {type Edit, requestSource} from "./requests";
import {RequiredSheet} from "./required_sheet";
import {findObstacle} from "./submit";

const hasServiceAccount = (): boolean =>
  [...members.value.values()].some((one) => isServiceAccount(one) && one.revoked === undefined);

function RenameSheet({basis, column}: ColumnProps): JSX.Element {
  const [label, setLabel] = useState(column.label);
  const edit: Edit = {...nameColumn(column), verb: "rename", label, language: language.value};
  return (
    <ChangeSheet basis={basis} edits={["", column.label].includes(label.trim()) ? [] : [edit]}>
      <TextField label={t.designer.newName} value={label} onChange={setLabel} />
      {hasServiceAccount() && <Note kind="warn" title={t.column.renameAffectsPrograms} />}
    </ChangeSheet>
  );
}

/** A shorter text is another type, because its values must be checked and converted. */
function LengthSheet({basis, column}: ColumnProps): JSX.Element {
  const present = column.declared.max ?? Infinity;
  const [text, setText] = useState(String(column.declared.max ?? ""));
  const characters = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  const edit: Edit = {...nameColumn(column), verb: "set_length", characters};
  const shorten = (): void =>
    showDialog(
      <ConversionSheet
        column={column}
        preset={{type: column.kind, characters, public: !column.isPrivate}}
      />,
    );
  return (
    <ChangeSheet basis={basis} edits={characters > present ? [edit] : []}>
      <TextField label={t.column.length} type="number" value={text} onChange={setText} />
      {text && !characters && <Note kind="bad" title={t.column.badLength} />}
      {characters > 0 && characters < present && (
        <Note
          kind="warn"
          title={t.column.shorter}
          buttons={<Button onClick={shorten}>{t.column.next}</Button>}
        />
      )}
    </ChangeSheet>
  );
}

const RemoveSheet = ({basis, column}: ColumnProps): JSX.Element => (
  <ChangeSheet basis={basis} edits={[{...nameColumn(column), verb: "remove"}]}>
    <p>{t.designer.recordsStay}</p>
  </ChangeSheet>
);

const SHEETS = {
  rename: RenameSheet,
  required: RequiredSheet,
  choices: ChoicesSheet,
  formula: FormulaSheet,
  length: LengthSheet,
  remove: RemoveSheet,
};

export async function showWithSource(
  title: string,
  collection: string,
  render: (basis: ChangeBasis) => JSX.Element,
): Promise<void> {
  const obstacle = findObstacle();
  if (obstacle) return showDialog(<Sheet title={title}>{obstacle}</Sheet>);
  const page = route.value;
  try {
    const {contract} = describeCollection(collection);
    const source = await requestSource(contract, new AbortController().signal);
    if (route.value === page && !openDialog.value) showDialog(render({title, collection, source}));
  } catch (error) {
    reportFailure(title)(error);
  }
}

export async function showColumnSheet(
  collection: string,
  name: string,
  task: ColumnTask,
): Promise<void> {
  const column = listDeclaredColumns(collection).find((one) => one.name === name);
  if (!column) return;
  if (task === "type") return showDialog(<ConversionSheet key={name} column={column} />);
  const ColumnSheet = SHEETS[task];
  await showWithSource(`${t.column.tasks[task]}: ${column.label}`, collection, (basis) => (
    <ColumnSheet basis={basis} column={column} />
  ));
}

export const showNewColumnSheet = (collection: string): Promise<void> =>
  showWithSource(t.column.add, collection, (basis) => <NewColumnSheet basis={basis} />);
