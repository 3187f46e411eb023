// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {useLeaveWarning} from "../state/router";
import {isInTerminal} from "../state/session";
import {t} from "../texts";
import {Button, Note} from "../ui/basics";
import {Dialog, closeDialog, openDialog} from "./dialog";

type SheetProps = {
  title: string; children: Children;
  /** The label of the main button. */
  action?: string;
  isDangerous?: boolean;
  /** The label of a required box, which stays in view above the main button. */
  confirmation?: string;
  /** The entries cannot be submitted yet. */
  isBlocked?: boolean;
  /** The sheet closes afterwards, unless this returns false or throws. */
  onSubmit?: (form: HTMLFormElement) => unknown;
};

/** A form at the side of the page.  Pass it to `showDialog`. */
export function Sheet(props: SheetProps) {
  const {title, children, action, confirmation, isDangerous, isBlocked, onSubmit} = props;
  const [refusal, setRefusal] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [entries, setEntries] = useState<"none" | "unsaved" | "warned">("none");
  const body = useRef<HTMLDivElement>(null);
  const isAsking = isBusy && isInTerminal();
  useLeaveWarning(entries !== "none" && !!(action || isBlocked) && !isBusy && t.common.leave);
  useLayoutEffect(() => {
    if (refusal || isAsking) body.current!.scrollTo(0, 0);
  }, [refusal, isAsking]);
  function warnOnEscape(event: KeyboardEvent) {
    if (event.key !== "Escape" || event.defaultPrevented || entries !== "unsaved") return;
    event.preventDefault();
    setEntries("warned");
  }
  async function submit(event: SubmitEvent) {
    event.preventDefault();
    if (isBusy || isBlocked) return;
    const own = openDialog.value;
    setBusy(true);
    setRefusal("");
    try {
      const result = await onSubmit?.(event.target as HTMLFormElement);
      if (result !== false && openDialog.value === own) closeDialog();
    } catch (error) {
      setRefusal(describeError(error));
    }
    setBusy(false);
  }
  return <Dialog class="sheet" label={title} onKeyDown={warnOnEscape}>
    <form noValidate onSubmit={submit} aria-busy={isBusy}
      onInput={() => (action || isBlocked) && setEntries("unsaved")}>
      <header>
        <h2>{title}</h2>
        <Button class="quiet" icon="close" label={t.common.close} onClick={closeDialog}/>
      </header>
      <div class="body" ref={body}>
        <div role="status">{isAsking && <Note kind="lock" title={t.changes.inTerminal}/>}</div>
        {refusal && <Note kind="bad" title={refusal}>{t.common.nothingChanged}</Note>}
        {children}
      </div>
      {entries === "warned" && <p class="unsaved" role="alert">{t.common.escapeAgain}</p>}
      {confirmation && <label class="tickbox confirmation">
        <input type="checkbox" required/>{confirmation}
      </label>}
      <footer>
        {action && <button class={isDangerous ? "main danger" : "main"}
          aria-disabled={isBusy || !!isBlocked}>
          {action}
        </button>}
        <Button onClick={closeDialog}>{action ? t.common.cancel : t.common.close}</Button>
      </footer>
    </form>
  </Dialog>;
}
