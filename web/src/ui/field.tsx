// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";

/** These attributes connect a control with its label, hint and error. */
export type Control = {id: string; "aria-describedby": string; "aria-invalid": boolean};

type FieldProps = {
  label: Children; hint?: Children; error?: string; id?: string;
  /** Short remarks beside the label. */
  marks?: Children;
  /** For example `(control) => <input {...control}/>`. */
  children: (control: Control) => Children;
};

/** `useId` begins again in each root, and the lock has its own. */
let fieldCount = 0;

export function Field({label, hint, error, marks, children, ...props}: FieldProps) {
  const [ownId] = useState(() => `control-${++fieldCount}`);
  const id = props.id ?? ownId;
  const described = `${id}-error ${id}-marks ${id}-hint`;
  return <div class="field">
    <div class="label"><label for={id}>{label}</label><span id={`${id}-marks`}>{marks}</span></div>
    <p class="hint" id={`${id}-hint`}>{hint}</p>
    {children({id, "aria-describedby": described, "aria-invalid": !!error})}
    <p class="error" id={`${id}-error`} aria-live="polite">{error}</p>
  </div>;
}
