// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {readTableRights} from "../members/table_rights";
import {describePermanence} from "../registers/audience";
import {nameType} from "../registers/type_names";
import {isLoneOffice} from "../state/network";
import {language, t} from "../texts";
import "../texts/en/import";
import {type ChangeBasis, ChangeSheet} from "./change_sheet";
import {FORMULA, NEW_KINDS, listReferenceTypes} from "./columns";
import {
  ChoicesField,
  DecimalsField,
  type Option,
  SelectField,
  TextField,
  Tick,
  ValueField,
} from "./controls";
import type {EditProps} from "./edit_forms";
import {FormulaFields} from "./formula_sheet";
import type {Edit} from "./requests";

const KINDS_WITH_DEFAULT = new Set(["string", "text", "int", "decimal", "date", "bool", "choice"]);
/** The contract reads such a value. */
const PUBLIC_KINDS = new Set(["ref", "organisation", "wallet"]);

function startEdit(collection: string, chosen: string): Edit {
  const [type, target] = chosen.split(":");
  return type === FORMULA
    ? {verb: "compute", collection, formula: "", language: language.value}
    : {verb: "add", collection, type, target, public: PUBLIC_KINDS.has(type)};
}

function StoredFields({edit, change}: EditProps): JSX.Element {
  const kind = edit.type!;
  const choices = edit.choices?.map((one): Option => [one.trim(), one]).filter(([value]) => value);
  return (
    <>
      {kind === "decimal" && (
        <DecimalsField value={edit.decimals} onChange={(decimals) => change({decimals})} />
      )}
      {kind === "choice" && (
        <>
          <ChoicesField
            value={edit.choices}
            onChange={(all) => change({choices: all, value: ""})}
          />
          <p class="hint">{t.column.choicesStay}</p>
        </>
      )}
      <Tick
        label={t.import.public}
        advice={describePermanence()}
        value={edit.public}
        isFixed={PUBLIC_KINDS.has(kind)}
        onChange={(to) => change({public: to, value: ""})}
      />
      {edit.public && KINDS_WITH_DEFAULT.has(kind) && (
        <ValueField
          label={t.designer.oldRecordsGet}
          kind={kind}
          choices={choices}
          value={edit.value}
          onChange={(value) => change({value})}
        />
      )}
    </>
  );
}

export function NewColumnSheet({basis}: {basis: ChangeBasis}): JSX.Element {
  const {collection} = basis;
  const [label, setLabel] = useState("");
  const [edit, setEdit] = useState(() => startEdit(collection, "string"));
  const types = [...NEW_KINDS, ...listReferenceTypes(collection)].filter(
    (kind) => kind !== "organisation" || !isLoneOffice.value,
  );
  const isComplete =
    label.trim() &&
    edit.formula?.trim() !== "" &&
    (edit.type !== "choice" || edit.choices?.join("").trim());
  const Fields = edit.type ? StoredFields : FormulaFields;
  return (
    <ChangeSheet basis={basis} edits={isComplete ? [{...edit, label}] : []}>
      <TextField label={t.designer.newName} value={label} onChange={setLabel} />
      <SelectField
        label={t.designer.type}
        value={edit.target ? `ref:${edit.target}` : (edit.type ?? FORMULA)}
        options={types.map((type) => [type, type === FORMULA ? t.formula.title : nameType(type)])}
        onChange={(type) => setEdit(startEdit(collection, type))}
      />
      <Fields edit={edit} change={(part) => setEdit({...edit, ...part})} />
      {edit.type && readTableRights(collection).update.some(({columns}) => columns) && (
        <p class="hint">{t.column.needsRight}</p>
      )}
    </ChangeSheet>
  );
}
