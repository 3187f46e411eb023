// SPDX-License-Identifier: Apache-2.0
// The form of each edit that adds a view, a check, a sign-off or a table to a register.
import type {JSX} from "preact";
import {useEffect, useRef} from "preact/hooks";
import {describePermanence} from "../registers/audience";
import type {Column} from "../registers/columns";
import {listWithPaths} from "../registers/paths";
import {isSimple} from "../registers/served_types";
import {t} from "../texts";
import "../texts/en/import";
import {Button} from "../ui/basics";
import {listDeclaredColumns} from "./columns";
import {Conditions, isCompleteCondition} from "./conditions";
import {type Option, SelectField, TextField, Tick} from "./controls";
import type {Edit} from "./requests";
import {SignFields} from "./trail_form";

const CONTROLS = "input, select, textarea";
const GROUPED_KINDS = new Set(["ref", "choice", "organisation", "wallet", "bool"]);

export type EditProps = {edit: Edit; change: (part: Partial<Edit>) => void};
type FieldsProps = EditProps & {columns: Column[]};

const CheckFields = ({edit, change, columns}: FieldsProps): JSX.Element => (
  <>
    <Conditions
      columns={columns.filter(({isDerived}) => !isDerived)}
      isCheck
      value={edit.where!}
      onChange={(where) => change({where})}
    />
    <TextField
      label={t.designer.checkMessage}
      value={edit.value}
      onChange={(value) => change({value})}
    />
  </>
);

export const ViewNameFields = ({edit, change}: EditProps): JSX.Element => (
  <>
    <TextField
      label={t.designer.view.name}
      value={edit.value}
      onChange={(value) => change({value})}
    />
    <Tick
      label={t.designer.view.attention}
      advice={t.designer.view.attentionAdvice}
      value={edit.attention}
      onChange={(attention) => change({attention})}
    />
  </>
);

function ViewFields(props: FieldsProps): JSX.Element {
  const {edit, change, columns} = props;
  const words = t.designer.view;
  const none: Option = ["", words.none];
  const reached = listWithPaths(edit.collection, listDeclaredColumns).filter(
    ({name, isDerived}) => name.includes(".") && !isDerived,
  );
  const orders = columns.filter(isSimple).flatMap(({name, label}): Option[] => [
    [name, label],
    [`-${name}`, words.descending(label)],
  ]);
  const groups = columns.flatMap(({name, label, kind}): Option[] =>
    ["date", "time"].includes(kind)
      ? [
          [`month:${name}`, words.month(label)],
          [`year:${name}`, words.year(label)],
        ]
      : GROUPED_KINDS.has(kind)
        ? [[name, label]]
        : [],
  );
  return (
    <>
      <ViewNameFields {...props} />
      <Conditions
        columns={[...columns, ...reached]}
        proposed={columns.findLast(({isPrivate}) => !isPrivate)}
        isCheck={false}
        value={edit.where!}
        onChange={(where) => change({where})}
      />
      <div class="row">
        <SelectField
          label={words.sort}
          value={edit.sort}
          options={[none, ...orders]}
          onChange={(sort) => change({sort})}
        />
        <SelectField
          label={words.group}
          value={edit.group}
          options={[none, ...groups]}
          onChange={(group) => change({group})}
        />
      </div>
    </>
  );
}

const CollectionFields = (props: FieldsProps): JSX.Element => (
  <>
    <div class="row">
      <TextField
        label={t.designer.listName}
        value={props.edit.value}
        onChange={(value) => props.change({value})}
      />
      <TextField
        label={t.designer.firstColumn}
        value={props.edit.label}
        onChange={(label) => props.change({label})}
      />
    </div>
    <Tick
      label={t.import.public}
      advice={describePermanence()}
      value={props.edit.public}
      onChange={(to) => props.change({public: to})}
    />
    <p class="under">{t.designer.newListAdvice}</p>
  </>
);

type Form = {Fields: (props: FieldsProps) => JSX.Element; isComplete: (edit: Edit) => unknown};

const FORMS: Record<keyof typeof t.designer.additions, Form> = {
  add_check: {
    Fields: CheckFields,
    isComplete: ({where}) => where!.length > 0 && where!.every(isCompleteCondition),
  },
  add_sign_off: {
    isComplete: ({sign}) => sign!.meaning.trim(),
    Fields: ({edit, change}) => (
      <SignFields sign={edit.sign!} onChange={(sign) => change({sign})} />
    ),
  },
  add_view: {
    Fields: ViewFields,
    isComplete: ({value, where}) => value?.trim() && where!.every(isCompleteCondition),
  },
  add_collection: {
    Fields: CollectionFields,
    isComplete: ({value, label}) => value?.trim() && label?.trim(),
  },
};

export const hasForm = (verb: Edit["verb"]): verb is keyof typeof FORMS => verb in FORMS;

export const isCompleteEdit = (edit: Edit): boolean =>
  !hasForm(edit.verb) || !!FORMS[edit.verb].isComplete(edit);

type Props = {edit: Edit; onChange: (edit?: Edit) => void};

/** It takes the focus when it appears, and gives it back to the button that has added it. */
export function EditForm({edit, onChange}: Props): JSX.Element | null {
  const element = useRef<HTMLFieldSetElement>(null);
  const opener = useRef(document.activeElement);
  useEffect(() => element.current?.querySelector<HTMLElement>(CONTROLS)?.focus(), []);
  if (!hasForm(edit.verb)) return null;
  const {Fields} = FORMS[edit.verb];
  const columns = listDeclaredColumns(edit.collection);
  function discard(): void {
    if (opener.current instanceof HTMLElement) opener.current.focus();
    onChange();
  }
  return (
    <fieldset class="group" ref={element}>
      <legend>{t.designer.additions[edit.verb]}</legend>
      <Fields edit={edit} columns={columns} change={(part) => onChange({...edit, ...part})} />
      <p class="end">
        <Button onClick={discard}>{t.designer.discard}</Button>
      </p>
    </fieldset>
  );
}
