// SPDX-License-Identifier: Apache-2.0
// The dialog that covers the page while a session of single sign-on cannot be renewed.  It has its
// own root, so that the page and its open dialog stay as they are.
import {SignOnPendingError} from "jotchain/sign_on";
import {type VNode, render} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {t} from "../texts";
import "../texts/en_account";
import "../texts/en_sign_on";
import {Button, Note} from "../ui/basics";
import {explainSignOn, nameProvider} from "./sign_on_failures";
import {WindowNote} from "./sign_on_window";

/** Without `signInAgain`, the page continues by itself. */
type Interruption = {error: unknown; signInAgain?: () => Promise<void>; leave: () => void};

/** Home has not loaded pages.css.  The shadow hides the records, as the account may be disabled. */
const STYLE = {
  display: "grid",
  gap: "var(--s4)",
  width: "30rem",
  padding: "var(--s6)",
  borderRadius: "var(--r3)",
  boxShadow: "0 0 0 100vmax var(--paper)",
};

const root = document.body.appendChild(document.createElement("div"));

export const PendingCode = ({error}: {error: unknown}): VNode | null =>
  error instanceof SignOnPendingError && error.code ? (
    <p class="big">
      <code>{error.code}</code>
    </p>
  ) : null;

/** A later click has replaced this attempt. */
export const isCancelled = (error: unknown): boolean =>
  error instanceof DOMException && error.name === "AbortError";

function InterruptionDialog({error, signInAgain, leave}: Interruption): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [failure, setFailure] = useState("");
  function show(): void {
    dialog.current?.showModal();
    dialog.current?.focus(); // A person who is still typing must not press "Sign out".
  }
  useLayoutEffect(() => {
    const element = dialog.current!;
    show();
    return () => element.close(); // This gives the focus back.
  }, []);
  function start(): void {
    setFailure("");
    signInAgain!().catch(
      (cause: unknown) => isCancelled(cause) || setFailure(explainSignOn(cause)),
    );
  }
  return (
    <dialog
      ref={dialog}
      style={STYLE}
      tabIndex={-1}
      aria-label={t.signOn.interrupted}
      onCancel={(event) => event.preventDefault()}
      onClose={show}
    >
      <h2>{t.signOn.interrupted}</h2>
      <p role="alert">{explainSignOn(error)}</p>
      <PendingCode error={error} />
      <p>{signInAgain ? t.signOn.keptUntilSignIn : t.signOn.keptMeanwhile}</p>
      {failure && <Note kind="bad" title={failure} />}
      <div class="buttons">
        {signInAgain && (
          <Button class="main" onClick={start}>
            {t.signOn.with(nameProvider())}
          </Button>
        )}
        <Button icon="lock" onClick={() => leave()}>
          {t.account.signOut}
        </Button>
      </div>
      {signInAgain && <WindowNote />}
    </dialog>
  );
}

export const showInterruption = (interruption: Interruption | undefined): void =>
  render(interruption ? <InterruptionDialog {...interruption} /> : null, root);
