// SPDX-License-Identifier: Apache-2.0
// Proposes the version of a register that declares, changes or removes a form for outsiders.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {type ChangeBasis, ChangeSheet} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import {listDeclaredColumns} from "../designer/columns";
import {
  ChoicesField as LinesField,
  type Option,
  SelectField,
  TextField,
} from "../designer/controls";
import type {Column} from "../registers/columns";
import {listWithPaths} from "../registers/paths";
import {findColumn} from "../registers/served_columns";
import {memberOf} from "../state/descriptions";
import {t} from "../texts";
import {labelOfView} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {listDeclaredForms} from "./declared_forms";
import {OfferSheet, OfferedColumns, showOfferSheet} from "./offer_sheet";

/** Returns "" for a column of the form's own table. */
const findReference = (path: string): string => path.split(".").slice(0, -1).join(".");

/** Those behind a reference have names such as `holder.name`. */
const listAskable = (collection: string): Column[] =>
  listWithPaths(collection, listDeclaredColumns).filter(
    ({scope, path}) => findColumn(scope.name, path[0])?.askable,
  );

type ColumnsProps = {collection: string; value: string[]; onChange: (value: string[]) => void};

/** Offers the columns of the table, and before them those behind one of its references. */
function AskedColumns({collection, value, onChange}: ColumnsProps): JSX.Element {
  const words = t.outsideForms;
  const [reference, setReference] = useState(value.map(findReference).find(Boolean) ?? "");
  const askable = listAskable(collection);
  const listBehind = (one: string): Column[] =>
    askable.filter(({name}) => findReference(name) === one);
  const references = listDeclaredColumns(collection).filter(
    ({name}) => listBehind(name).length > 0,
  );
  function follow(next: string): void {
    setReference(next);
    onChange(value.filter((path) => !findReference(path)));
  }
  return (
    <>
      {references.length > 0 && (
        <SelectField
          label={words.reference}
          value={reference}
          options={[
            ["", words.noReference],
            ...references.map(({name, label}): Option => [name, label]),
          ]}
          onChange={follow}
        />
      )}
      <OfferedColumns
        columns={[...new Set([reference, ""])].flatMap(listBehind)}
        hint={words.columnsHint}
        value={value}
        onChange={onChange}
      />
    </>
  );
}

function FormSheet({basis, first}: {basis: ChangeBasis; first?: string}): JSX.Element {
  const words = t.outsideForms;
  const {collection} = basis;
  const blank = {
    name: words.usualName,
    columns: [] as string[],
    introduction: "",
    office: "",
    declaration: "",
  };
  const [forms] = useState(() => listDeclaredForms().filter((one) => one.table === collection));
  const [declared, setDeclared] = useState(forms.find(({name}) => !first || name === first));
  const [draft, setDraft] = useState<typeof blank>(declared ?? blank);
  const {columns} = draft;
  const value = declared?.name ?? cleanText(draft.name);
  const texts = {
    introduction: cleanText(draft.introduction),
    office: cleanText(draft.office),
    declaration: cleanText(draft.declaration),
  };
  const isUnchanged =
    declared?.columns.join() === columns.join() &&
    Object.entries(texts).every(([name, text]) => memberOf(declared, name) === text);
  function choose(chosen: string): void {
    const next = forms.find(({name}) => name === chosen);
    setDeclared(next);
    setDraft(next ?? blank);
  }
  return (
    <OfferSheet
      basis={basis}
      edit={{verb: declared ? "change_form" : "add_form", collection, value, columns, ...texts}}
      isComplete={value !== "" && columns.length > 0}
      unchanged={isUnchanged && words.isDeclared}
    >
      {forms.length > 0 && (
        <SelectField
          label={words.form}
          value={declared?.name}
          options={[
            ["", words.newForm],
            ...forms.map(({name}): Option => [name, labelOfView(name)]),
          ]}
          onChange={choose}
        />
      )}
      {!declared && (
        <TextField
          label={words.name}
          value={draft.name}
          onChange={(name) => setDraft({...draft, name})}
        />
      )}
      <TextField
        label={words.office}
        value={draft.office}
        onChange={(office) => setDraft({...draft, office})}
      />
      <LinesField
        label={words.introduction}
        value={draft.introduction.split("\n")}
        onChange={(lines) => setDraft({...draft, introduction: lines.join("\n")})}
      />
      <AskedColumns
        key={declared?.name}
        collection={collection}
        value={columns}
        onChange={(ticked) => setDraft({...draft, columns: ticked})}
      />
      <LinesField
        label={words.declaration}
        value={draft.declaration.split("\n")}
        onChange={(lines) => setDraft({...draft, declaration: lines.join("\n")})}
      />
    </OfferSheet>
  );
}

export const showFormSheet = (collection: string, form?: string): Promise<void> =>
  showOfferSheet(t.grid.outsideForm, collection, (basis) => (
    <FormSheet basis={basis} first={form} />
  ));

export const showFormRemoval = (collection: string, form: string): Promise<void> =>
  showWithSource(`${t.outsideForms.remove}: ${labelOfView(form)}`, collection, (basis) => (
    <ChangeSheet basis={basis} edits={[{verb: "remove_form", collection, value: form}]}>
      <p>{t.outsideForms.removeEffect}</p>
    </ChangeSheet>
  ));
