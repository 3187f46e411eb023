// SPDX-License-Identifier: Apache-2.0
// The parts of the sign-in page and of the settings that concern single sign-on.
import {SignOnPendingError, SignOnSigner, linkAccount} from "jotchain/sign_on";
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {showOrganisation} from "../members/common";
import {me, status} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/sign_on";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {CardForm} from "./card";
import {PassphraseFields, createWalletFile, readPassphrase} from "./new_wallet";
import {notice} from "./session";
import {explainSignOn, nameProvider, throwExplained} from "./sign_on_failures";
import {PendingCode, isCancelled} from "./sign_on_interruption";
import {leave, obstacle, signOn, storedSession} from "./sign_on_session";
import {WindowNote, logInInWindow} from "./sign_on_window";

const Waiting = ({error}: {error: unknown}): VNode => (
  <>
    <div role="status">
      <Note
        kind={error instanceof SignOnPendingError ? "lock" : "warn"}
        title={explainSignOn(error)}
      >
        {t.signOn.continues}
      </Note>
    </div>
    <PendingCode error={error} />
    <Button onClick={() => leave()}>{t.signOn.stopWaiting}</Button>
  </>
);

export function SignOnButton(): VNode {
  const error = obstacle.value;
  // The obstacle says more than the notice that the session has ended.
  useLayoutEffect(() => void (error && (notice.value = undefined)), [error]);
  if (error && storedSession.value) return <Waiting error={error} />;
  const start = (): unknown =>
    signOn().catch((cause: unknown) => isCancelled(cause) || (obstacle.value = cause));
  return (
    <>
      {!!error && !(error instanceof SignOnPendingError) && (
        <Note kind="bad" title={explainSignOn(error)} />
      )}
      <Button class="main" icon="building" onClick={start}>
        {t.signOn.with(nameProvider())}
      </Button>
      <WindowNote />
    </>
  );
}

type MadeWallet = Awaited<ReturnType<typeof createWalletFile>>;

const focus = (element: HTMLElement | null): void => element?.focus();

function TakeOver({signer}: {signer: SignOnSigner}): VNode {
  const [made, setMade] = useState<MadeWallet>();
  const [code, setCode] = useState("");
  const words = t.signOn.takeOver;
  async function submit(data: FormData): Promise<void> {
    // After a failure, the file that is already saved must stay the right one.
    const file = made ?? (await createWalletFile(me.value!.name, readPassphrase(data)));
    setMade(file);
    setCode(await signer.requestTakeOver(file.wallet).catch(throwExplained));
  }
  if (code)
    return (
      <>
        <p role="alert" tabIndex={-1} ref={focus}>
          {words.tellCode}
        </p>
        <p class="big">
          <code>{code}</code>
        </p>
        <p>{words.next(made!.fileName)}</p>
        <div class="buttons">
          <Button icon="import" onClick={made!.save}>
            {t.account.saveAgain}
          </Button>
        </div>
      </>
    );
  return (
    <details>
      <summary>{words.title}</summary>
      <ul class="sentences">
        {words.effects(nameProvider()).map((text) => (
          <li>{text}</li>
        ))}
      </ul>
      <CardForm action={made ? t.account.tryAgain : t.account.makeAndSave} onSubmit={submit}>
        {(error) => !made && <PassphraseFields error={error} />}
      </CardForm>
    </details>
  );
}

function LinkSheet(): VNode {
  const [isLinked, setLinked] = useState(false);
  const words = t.signOn.link;
  async function submit(): Promise<boolean> {
    await logInInWindow()
      .then((returned) => linkAccount(client, returned))
      .catch(throwExplained);
    setLinked(true);
    return false;
  }
  return (
    <Sheet title={words.title} action={isLinked ? undefined : words.action} onSubmit={submit}>
      <div role="status">{isLinked && <Note kind="good" title={words.done} />}</div>
      <p>{words.about(nameProvider())}</p>
      <WindowNote />
    </Sheet>
  );
}

export function KeySettings(): VNode {
  const {signer} = client;
  const own = me.value?.organisation;
  return (
    <section>
      <h2>{t.signOn.yourKey}</h2>
      <div class="key-settings">
        {signer instanceof SignOnSigner ? (
          <>
            <p>{t.signOn.isHeld(showOrganisation(own ?? ""), nameProvider())}</p>
            <TakeOver signer={signer} />
          </>
        ) : (
          <>
            <p>{t.signOn.isOwn}</p>
            {own && own === status.value.organisation && (
              <div class="buttons">
                <Button onClick={() => showDialog(<LinkSheet />)}>{t.signOn.link.title}…</Button>
              </div>
            )}
          </>
        )}
      </div>
    </section>
  );
}
