// SPDX-License-Identifier: Apache-2.0
// The fields of a form for any type.
import {isSealed} from "jotchain/disclosures";
import type {ComponentChildren as Children} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {FileInput} from "../files/file_input";
import {findWrapper} from "../registers/arguments";
import {describePermanence} from "../registers/audience";
import {listColumns} from "../registers/columns";
import {showFormula} from "../registers/derived";
import {hintIn, labelChoice} from "../registers/scope";
import {findColumn, isComputed} from "../registers/served_columns";
import {showValue} from "../registers/titles";
import {formatDate} from "../registers/types/date";
import {describeCollection, findContract, memberOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/register";
import {asSentence, writeToday} from "../texts/format";
import {Button} from "../ui/basics";
import {type Control, Field} from "../ui/field";
import type {Draft} from "./draft";
import {RecordPicker, WalletPicker} from "./pickers";

export {Field};

type PartProps = {
  draft: Draft; label: string; isFixed?: boolean;
  /** Replaces the hint of a simple field. */
  advice?: string;
};

const Marks = ({draft}: {draft: Draft}) => <small>{[
  !draft.mayBeEmpty && !draft.isCheckbox && t.forms.required,
  !draft.isPrivate && !draft.hasParts && t.forms.notPrivate,
].filter(Boolean).join(", ")}</small>;

function hintOf(draft: Draft) {
  const {declared, isText, collection, limits, isHidden, scope, path} = draft;
  const advice = isText && collection ? t.forms.search
    : !(isText && draft.type.isFarFromLimits?.(draft.text.value)) && limits;
  const utcOffset = findContract(describeCollection(scope.name).contract)?.utc_offset ?? 0;
  const isToday = findColumn(scope.name, draft.place)?.clock_default === "today";
  const ifEmpty = !isToday ? t.register.hasDefault
    : t.register.defaultDay(formatDate(writeToday(utcOffset)));
  return [hintIn(scope, path) || declared.description, declared.presumed !== "wallet" && advice,
    isHidden && isSealed(draft.initial) && t.allowed.replacesHidden,
    isHidden && t.forms.keepHidden, draft.hasComputedDefault && ifEmpty]
    .filter(Boolean).map((text) => asSentence(String(text))).join(" ");
}

export function describeChoice({scope, path}: Draft, choice: unknown) {
  if (typeof choice === "boolean") return choice ? t.common.yes : t.common.no;
  return choice && typeof choice === "string" ? labelChoice(scope, path, choice)
    : JSON.stringify(choice);
}

type InputProps = Omit<PartProps, "label"> & {control: Control; isInCell?: boolean};

export function Input({draft, control, isFixed, isInCell}: InputProps) {
  const {declared: {target, presumed}, choices, collection} = draft;
  const value = draft.text.value;
  function onChange(text: string) {
    draft.text.value = text;
    draft.error.value = "";
  }
  const onInput = (event: {currentTarget: {value: string}}) => onChange(event.currentTarget.value);
  const shared = {...control, "aria-required": !draft.mayBeEmpty};
  if (choices) return <select {...shared} value={value} disabled={isFixed} onChange={onInput}>
    <option value="">{t.forms.choose}</option>
    {choices.map((one) =>
      <option value={JSON.stringify(one)}>{describeChoice(draft, one)}</option>)}
  </select>;
  if (target)
    return <RecordPicker {...{control, value, onChange, isFixed, isInCell}} collection={target}
      isCertain/>;
  if (isFixed) return <input {...shared} value={value} readOnly/>;
  if (presumed === "wallet") return <WalletPicker {...{control, value, onChange}}/>;
  if (draft.isText && collection)
    return <RecordPicker {...{control, value, onChange, collection, isInCell}}/>;
  return <draft.type.Input control={shared} label={draft.label} {...{value, onChange}}/>;
}

const Group = ({draft, label, children}: PartProps & {children: Children}) =>
  <fieldset class="group" id={draft.id} tabIndex={-1}>
    <legend>{label} <Marks draft={draft}/></legend>
    <p class="hint">{hintOf(draft)}</p>
    <p class="error" aria-live="polite">{draft.error.value}</p>
    {children}
  </fieldset>;

function List({draft, label}: PartProps) {
  const items = draft.parts.value;
  const [added, setAdded] = useState<Draft>();
  useLayoutEffect(() => added?.focusFirstField(), [added]);
  function remove(item: Draft) {
    draft.parts.value = items.filter((other) => other !== item);
    draft.focus();
  }
  return <Group draft={draft} label={label}>
    {items.map((item, index) => <div class="item" key={item.id}>
      <Part draft={item} label={`${label} ${index + 1}`}/>
      <Button class="quiet" icon="close" label={t.forms.remove(`${label} ${index + 1}`)}
        onClick={() => remove(item)}/>
    </div>)}
    {items.length < (draft.declared.max ?? Infinity) &&
      <Button icon="plus" onClick={() => setAdded(draft.addItem())}>{t.forms.add(label)}</Button>}
  </Group>;
}

/** Says what a new record gets without being asked. */
function GivenValue({draft}: {draft: Draft}) {
  if (draft.isNewKey) return <p class="hint">{t.register.numberFollows}</p>;
  if (!draft.isFixed || draft.scope.verb !== "create") return null;
  const state = describeChoice(draft, draft.value);
  return <p class="hint">{t.allowed.firstState(draft.label, state)}</p>;
}

const Parts = ({draft, fixed}: {draft: Draft; fixed?: string[]}) => <>
  {draft.parts.value.map((part) => part.isAsked
    ? <Part key={part.id} draft={part} label={part.label} isFixed={fixed?.includes(part.name)}/>
    : <GivenValue key={part.id} draft={part}/>)}
</>;

export function Part({draft, label, isFixed, advice}: PartProps) {
  if (draft.kind === "list") return <List draft={draft} label={label}/>;
  if (draft.kind === "object") return <Group draft={draft} label={label}>
    {draft.mayBeLeftOut && <label class="tickbox">
      <input type="checkbox" checked={draft.isIncluded.value}
        onChange={(event) => draft.isIncluded.value = event.currentTarget.checked}/>
      {t.forms.include(label)}
    </label>}
    {draft.isIncluded.value && <Parts draft={draft}/>}
  </Group>;
  if (draft.isCheckbox) return <label class="tickbox">
    <input type="checkbox" id={draft.id} checked={draft.value === true} disabled={isFixed}
      onChange={(event) => draft.text.value = String(event.currentTarget.checked)}/>
    {label} <Marks draft={draft}/><small>{hintOf(draft)}</small>
  </label>;
  return <Field id={draft.id} label={label} marks={!isFixed && <Marks draft={draft}/>}
    hint={!isFixed && (advice ?? hintOf(draft))} error={draft.error.value}>
    {(control) => !draft.attachment ? <Input {...{draft, control, isFixed}}/>
      : <FileInput attachment={draft.attachment} control={control} label={label}
        onFault={(sentence) => draft.error.value = sentence}/>}
  </Field>;
}

/** Shows the members that the contract computes, with their values in `record`. */
function ComputedColumns({collection, record}: {collection: string; record: unknown}) {
  return <>{listColumns(collection).map((column) => isComputed(collection, column.name) &&
    <Field key={column.name} label={column.label}
      hint={t.register.computed(showFormula(collection, column.name))}>
      {(control) => <input {...control} readOnly tabIndex={record ? undefined : -1}
        value={showValue(column, memberOf(record, column.name))}/>}
    </Field>)}
  </>;
}

export type FieldsOptions = {
  /** The names of the members that the user cannot change. */
  fixed?: string[];
  /** The record that the form corrects. */
  record?: unknown;
};

export function Fields({draft, fixed, record}: FieldsOptions & {draft: Draft}) {
  const top = findWrapper(draft.declared) !== undefined && draft.parts.value[0] || draft;
  return <div class="fields">
    {top.choices ? <Part draft={top} label={top.label}/> : <Parts draft={top} fixed={fixed}/>}
    {(draft.scope.verb === "create" || !!record) &&
      <ComputedColumns collection={draft.scope.name} record={record}/>}
    {top.hasPermanentEntry && <p class="hint permanent">{describePermanence()}</p>}
  </div>;
}
