// SPDX-License-Identifier: Apache-2.0
// The parts of the pages that have no navigation.
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";
import {isOutside} from "../state/network";
import {t} from "../texts";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Brand} from "../widgets/brand";
import {FieldError, explainFailure} from "./failures";

export const Card = ({title, children}: {title: string; children?: Children}) =>
  <div class="welcome"><Brand/><h1>{title}</h1>{children}</div>;

export const Footer = () => <footer>
  <a href="#sign-in">{t.common.signIn}</a>
  {!isOutside.value && <a href="#home">{t.navigation.home}</a>}
</footer>;

type InputProps = {
  name: string; label: string; hint?: string; type?: "password" | "file" | "email";
  autocomplete?: string; error?: FieldError;
};

export const Input = ({label, hint, error, ...rest}: InputProps) =>
  <Field label={label} hint={hint} error={error?.field === rest.name ? error.message : ""}>
    {(control) => <input required {...control} {...rest as object}/>}
  </Field>;

type FormProps = {
  action: string; onSubmit: (data: FormData) => Promise<unknown>;
  children: (error?: FieldError) => Children;
  /** The page has another main button. */
  isMinor?: boolean;
};

/** Shows a `FieldError` of `onSubmit` at its field, and other errors at the top. */
export function CardForm({action, onSubmit, children, isMinor}: FormProps) {
  const [state, setState] = useState<{isBusy?: true; error?: FieldError; failure?: string}>({});
  async function submit(event: SubmitEvent) {
    event.preventDefault();
    if (state.isBusy) return;
    const form = event.target as HTMLFormElement;
    setState({isBusy: true});
    try {
      await onSubmit(new FormData(form));
      setState({});
    } catch (error) {
      if (!(error instanceof FieldError)) return setState({failure: await explainFailure(error)});
      setState({error});
      form.querySelector<HTMLElement>(`[name=${error.field}]`)?.focus();
    }
  }
  return <form noValidate method="post" onSubmit={submit}>
    {state.failure && <Note kind="bad" title={state.failure}/>}
    {children(state.error)}
    <button class={isMinor ? "minor" : "main"} aria-disabled={state.isBusy}>
      {action}{state.isBusy && "…"}
    </button>
  </form>;
}
