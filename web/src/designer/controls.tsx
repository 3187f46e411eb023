// SPDX-License-Identifier: Apache-2.0
// The fields of the designer's forms.
import type {JSX} from "preact";
import {useId} from "preact/hooks";
import {t} from "../texts";

type Control<T> = {label: string; value?: T; onChange: (value: T) => void};
export type Option = [value: string, label: string];

export const Tick = (
  props: Control<boolean> & {isFixed?: boolean; advice?: string},
): JSX.Element => (
  <label class="tickbox">
    <input
      type="checkbox"
      checked={!!props.value}
      disabled={props.isFixed}
      onChange={() => props.onChange(!props.value)}
    />
    <span>
      {props.label} {props.advice && <small class="under">{props.advice}</small>}
    </span>
  </label>
);

type TextProps = Control<string> & {type?: "date" | "number"; placeholder?: string; list?: string};

export const TextField = ({
  label,
  value,
  onChange,
  type,
  placeholder,
  list,
}: TextProps): JSX.Element => (
  <label class="field">
    {label}
    <input
      type={type as "number"}
      step={type && "any"}
      dir="auto"
      value={value ?? ""}
      placeholder={placeholder}
      list={list}
      autocapitalize="off"
      spellcheck={false}
      onInput={({currentTarget}) => onChange(currentTarget.value)}
    />
  </label>
);

export function SelectField(props: Control<string> & {options: Option[]}): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{props.label}</label>
      <select
        id={id}
        value={props.value ?? ""}
        onChange={({currentTarget}) => props.onChange(currentTarget.value)}
      >
        {props.options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </div>
  );
}

export function ChoicesField({
  label = t.designer.choices,
  value = [],
  onChange,
}: Omit<Control<string[]>, "label"> & {label?: string}): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <textarea
        id={id}
        dir="auto"
        rows={Math.min(Math.max(value.length + 1, 3), 10)}
        value={value.join("\n")}
        autocomplete="off"
        spellcheck={false}
        onInput={({currentTarget}) => onChange(currentTarget.value.split("\n"))}
      />
    </div>
  );
}

export const listDecimals = (min: number, max = 9): Option[] =>
  Array.from({length: max - min + 1}, (_, at) => [
    String(min + at),
    t.designer.countDecimals(min + at),
  ]);

export const DecimalsField = ({
  value = 2,
  min = 1,
  onChange,
}: Omit<Control<number>, "label"> & {min?: number}): JSX.Element => (
  <SelectField
    label={t.designer.decimals}
    value={String(value)}
    options={listDecimals(min)}
    onChange={(count) => onChange(Number(count))}
  />
);

type ValueProps = Control<string> & {kind: string; choices?: Option[]};

/** Its text is spelt as in the ledger. */
export function ValueField({kind, choices, ...control}: ValueProps): JSX.Element {
  const options: Option[] | undefined =
    kind === "bool"
      ? [
          ["true", t.common.yes],
          ["false", t.common.no],
        ]
      : choices;
  if (options) return <SelectField {...control} options={[["", t.designer.noValue], ...options]} />;
  const type = kind === "date" ? "date" : ["int", "decimal"].includes(kind) ? "number" : undefined;
  return <TextField {...control} type={type} placeholder={t.designer.noValue} />;
}
