// SPDX-License-Identifier: Apache-2.0
// The form of each edit that adds something to a register.
import type {JSX} from "preact";
import {useEffect, useRef} from "preact/hooks";
import {t} from "../texts";
import {Button} from "../ui/basics";
import {
  type TypedColumn,
  hasProtocol3,
  isNumeric,
  listColumns,
  listReferenceTypes,
  nameType,
} from "./columns";
import {Conditions, isCompleteCondition} from "./conditions";
import {
  ChoicesField,
  DecimalsField,
  type Option,
  SelectField,
  TextField,
  Tick,
  ValueField,
} from "./controls";
import type {Edit} from "./requests";
import {SignFields} from "./trail_form";

const CONTROLS = "input, select, textarea";
const KINDS = ["string", "text", "int", "decimal", "date", "bool", "choice", "file"];
const KINDS_OF_PROTOCOL_3 = ["time", "organisation", "wallet"];
/** The contract reads such a value. */
const PUBLIC_KINDS = ["ref", "choice", "organisation", "wallet"];

type EditProps = {edit: Edit; change: (part: Partial<Edit>) => void};
type FieldsProps = EditProps & {columns: TypedColumn[]};

const toOption = ({name, label}: TypedColumn): Option => [name, label];

const NameField = ({edit, change}: FieldsProps): JSX.Element => (
  <TextField label={t.designer.newName} value={edit.label} onChange={(label) => change({label})} />
);

const PublicTick = ({edit, change}: FieldsProps): JSX.Element => (
  <Tick
    label={t.import.public}
    advice={t.import.publicAdvice}
    value={edit.public}
    isFixed={PUBLIC_KINDS.includes(edit.type!)}
    onChange={(to) => change({public: to, ...(edit.verb === "add" && {value: ""})})}
  />
);

function MemberFields(props: FieldsProps): JSX.Element {
  const {edit, change} = props;
  const kind = edit.type!;
  const types = [
    ...KINDS,
    ...(hasProtocol3() ? KINDS_OF_PROTOCOL_3 : []),
    ...listReferenceTypes(edit.collection),
  ];
  function chooseType(value: string): void {
    const [type, target] = value.split(":");
    change({type, target, value: "", public: PUBLIC_KINDS.includes(type)});
  }
  const choices =
    kind !== "choice"
      ? undefined
      : (edit.choices ?? []).map((one): Option => [one.trim(), one]).filter(([value]) => value);
  return (
    <>
      <div class="row">
        <NameField {...props} />
        <SelectField
          label={t.designer.type}
          value={edit.target ? `ref:${edit.target}` : kind}
          options={types.map((type) => [type, nameType(type)])}
          onChange={chooseType}
        />
        {kind === "decimal" && (
          <DecimalsField value={edit.decimals} onChange={(decimals) => change({decimals})} />
        )}
        {edit.public && KINDS.includes(kind) && kind !== "file" && (
          <ValueField
            label={t.designer.oldRecordsGet}
            kind={kind}
            choices={choices}
            value={edit.value}
            onChange={(value) => change({value})}
          />
        )}
      </div>
      {choices && (
        <ChoicesField value={edit.choices} onChange={(all) => change({choices: all, value: ""})} />
      )}
      <PublicTick {...props} />
    </>
  );
}

export const listFormulaInputs = (columns: TypedColumn[], own?: string): TypedColumn[] =>
  columns.filter(
    (one) => !one.isPrivate && one.name !== own && (isNumeric(one) || one.kind === "date"),
  );

function FormulaFields(props: FieldsProps): JSX.Element {
  const {edit, change, columns} = props;
  const words = t.designer.formula;
  const formula = edit.formula!;
  const inputs = listFormulaInputs(columns, edit.member);
  const [left, right] = [formula.left, formula.right].map((name) =>
    inputs.find((one) => one.name === name),
  );
  const isDate = left?.kind === "date";
  const partners = inputs.filter((one) =>
    !isDate ? isNumeric(one) : one.kind === "int" || (one.kind === "date" && formula.op === "-"),
  );
  const hasDecimals =
    !isDate &&
    (formula.op === "/" ||
      formula.right.includes(".") ||
      [left, right].some((one) => one?.kind === "decimal"));
  const set = (part: Partial<typeof formula>): void => change({formula: {...formula, ...part}});
  return (
    <>
      {!edit.member && <NameField {...props} />}
      <div class="row">
        <SelectField
          label={words.left}
          value={formula.left}
          options={inputs.map(toOption)}
          onChange={(name) => set({left: name, op: "+", right: ""})}
        />
        <SelectField
          label={words.sign}
          value={formula.op}
          options={Object.entries(isDate ? words.dateSigns : words.numberSigns)}
          onChange={(op) => set({op, ...(right?.kind === "date" && {right: ""})})}
        />
        <SelectField
          label={words.right}
          value={right?.name}
          options={[["", words.aNumber], ...partners.map(toOption)]}
          onChange={(name) => set({right: name})}
        />
        {!right && (
          <TextField
            label={words.number}
            type="number"
            value={formula.right}
            onChange={(number) => set({right: number})}
          />
        )}
        {hasDecimals && !edit.member && (
          <DecimalsField value={edit.decimals} onChange={(decimals) => change({decimals})} />
        )}
      </div>
      <p class="under">{words.advice}</p>
    </>
  );
}

const CheckFields = ({edit, change, columns}: FieldsProps): JSX.Element => (
  <>
    <Conditions
      columns={columns}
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
    {hasProtocol3() && (
      <Tick
        label={t.designer.view.attention}
        advice={t.designer.view.attentionAdvice}
        value={edit.attention}
        onChange={(attention) => change({attention})}
      />
    )}
  </>
);

function ViewFields(props: FieldsProps): JSX.Element {
  const {edit, change, columns} = props;
  const words = t.designer.view;
  const none: Option = ["", words.none];
  const orders = columns
    .filter(({kind}) => kind)
    .flatMap(({name, label}): Option[] => [
      [name, label],
      [`-${name}`, words.descending(label)],
    ]);
  const groups = columns.flatMap(({name, label, kind}): Option[] =>
    ["date", "time"].includes(kind)
      ? [
          [`month:${name}`, words.month(label)],
          [`year:${name}`, words.year(label)],
        ]
      : [...PUBLIC_KINDS, "bool"].includes(kind)
        ? [[name, label]]
        : [],
  );
  return (
    <>
      <ViewNameFields {...props} />
      <Conditions
        columns={columns}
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
        {hasProtocol3() && (
          <SelectField
            label={words.group}
            value={edit.group}
            options={[none, ...groups]}
            onChange={(group) => change({group})}
          />
        )}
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
    <PublicTick {...props} />
    <p class="under">{t.designer.newListAdvice}</p>
  </>
);

type Form = {Fields: (props: FieldsProps) => JSX.Element; isComplete: (edit: Edit) => unknown};

const FORMS: Record<keyof typeof t.designer.additions, Form> = {
  add: {Fields: MemberFields, isComplete: ({label}) => label?.trim()},
  add_choice: {
    isComplete: ({choices}) => choices?.join("").trim(),
    Fields: ({edit, change}) => (
      <ChoicesField value={edit.choices} onChange={(choices) => change({choices})} />
    ),
  },
  compute: {
    Fields: FormulaFields,
    isComplete: ({member, label, formula}) => (member || label?.trim()) && formula!.right,
  },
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
  hasForm(edit.verb) ? !!FORMS[edit.verb].isComplete(edit) : edit.label?.trim() !== "";

type Props = {edit: Edit; onChange: (edit?: Edit) => void};

/** It takes the focus when it appears, and gives it back to the button that has added it. */
export function EditForm({edit, onChange}: Props): JSX.Element | null {
  const element = useRef<HTMLFieldSetElement>(null);
  const opener = useRef(document.activeElement);
  useEffect(() => element.current?.querySelector<HTMLElement>(CONTROLS)?.focus(), []);
  if (!hasForm(edit.verb)) return null;
  const {Fields} = FORMS[edit.verb];
  const columns = listColumns(edit.collection);
  const about = columns.find(({name}) => name === edit.member);
  function discard(): void {
    if (opener.current instanceof HTMLElement) opener.current.focus();
    onChange();
  }
  return (
    <fieldset class="group" ref={element}>
      <legend>
        {t.designer.additions[edit.verb]}
        {about && (
          <>
            : <bdi>{about.label}</bdi>
          </>
        )}
      </legend>
      <Fields edit={edit} columns={columns} change={(part) => onChange({...edit, ...part})} />
      <p class="end">
        <Button onClick={discard}>{t.designer.discard}</Button>
      </p>
    </fieldset>
  );
}
