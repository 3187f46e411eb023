// SPDX-License-Identifier: Apache-2.0
// The dialog that covers the page while a session of single sign-on cannot be renewed.
import {SignOnPendingError} from "jotchain/sign_on";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/sign_on";
import {Button, Note} from "../ui/basics";
import {Cover, showCover} from "./cover";
import {explainSignOn, nameProvider} from "./sign_on_failures";
import {WindowNote} from "./sign_on_window";

/** Without `signInAgain`, the page continues by itself. */
type Interruption = {error: unknown; signInAgain?: () => Promise<void>; leave: () => void};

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
  const [failure, setFailure] = useState("");
  function start(): void {
    setFailure("");
    signInAgain!().catch(
      (cause: unknown) => isCancelled(cause) || setFailure(explainSignOn(cause)),
    );
  }
  return (
    <Cover title={t.signOn.interrupted}>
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
    </Cover>
  );
}

export const showInterruption = (interruption: Interruption | undefined): void =>
  showCover(interruption ? <InterruptionDialog {...interruption} /> : null);
