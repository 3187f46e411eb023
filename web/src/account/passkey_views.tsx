// SPDX-License-Identifier: Apache-2.0
// The parts of the sign-in page and of the settings that concern passkeys.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/account";
import {Button, Icon, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {explainFailure} from "./failures";
import type {OpenedFile} from "./new_wallet";
import {
  type KeptWallet,
  PasskeyError,
  findObstacle,
  forgetKeptWallet,
  keepWallet,
  keptWallets,
  openKeptWallet,
} from "./passkeys";
import {forgetFile, rememberFile, rememberedFile} from "./preferences";

type Owner = {wallet: string; name: string};

/** A field of the sign-in form, or the reason why this page cannot use passkeys. */
export function PasskeyChoice() {
  const obstacle = findObstacle();
  return obstacle ? (
    <p class="under passkey-reason">{t.account.obstacles[obstacle]}</p>
  ) : (
    <label class="tickbox">
      <input type="checkbox" name="passkey" />
      <span>
        {t.account.usePasskey} <small>{t.account.safariForgets}</small>
      </span>
    </label>
  );
}

/** If no passkey is made, a dialog says why, and offers to remember the locked file. */
export async function offerPasskey(owner: Owner, text: string, passphrase: string) {
  const showStep = (step: VNode) =>
    showDialog(
      <Sheet title={t.account.yourPasskey}>
        <div role="status">{step}</div>
      </Sheet>,
    );
  try {
    showStep(<Note kind="lock" title={t.account.makingPasskey} />);
    await keepWallet(owner, text, passphrase);
    if (rememberedFile.value === text) forgetFile(); // Its passphrase could be guessed.
    showStep(
      <Note kind="lock" title={t.account.passkeyReady}>
        {t.account.keepFile}
      </Note>,
    );
  } catch (error) {
    const reason = t.account.obstacles[error instanceof PasskeyError ? error.obstacle : "browser"];
    showDialog(
      <Sheet
        title={t.account.noPasskey}
        action={t.account.rememberInstead}
        onSubmit={() => rememberFile(text, owner.name)}
      >
        <Note
          kind="warn"
          title={reason}
          buttons={
            <Button onClick={() => offerPasskey(owner, text, passphrase)}>
              {t.account.tryAgain}
            </Button>
          }
        />
        <p>{t.account.onlyPassphrase}</p>
      </Sheet>,
    );
  }
}

/** A button for each wallet that this browser keeps. */
export function PasskeyButtons({onOpen}: {onOpen: (opened: OpenedFile) => Promise<unknown>}) {
  const [state, setState] = useState<{isBusy?: true; failure?: string}>({});
  async function open(kept: KeptWallet) {
    if (state.isBusy) return;
    setState({isBusy: true});
    const opened = await openKeptWallet(kept).catch(() => undefined);
    setState({
      failure: opened
        ? await onOpen(opened).then(() => "", explainFailure)
        : t.account.passkeyFails,
    });
  }
  if (keptWallets.value.length === 0) return null;
  return (
    <>
      {state.failure && <Note kind="bad" title={state.failure} />}
      {keptWallets.value.map((kept) => (
        <Button class="main" icon="lock" aria-disabled={state.isBusy} onClick={() => open(kept)}>
          {t.account.continueAs(kept.name)}
        </Button>
      ))}
    </>
  );
}

export const KeptWallets = () =>
  keptWallets.value.length === 0 ? null : (
    <section>
      <h2>{t.account.passkeys}</h2>
      <ul class="todo">
        {keptWallets.value.map((kept) => (
          <li>
            <Icon name="lock" />
            <div>
              <strong>{kept.name}</strong>
              <p>{t.account.keepFile}</p>
            </div>
            <Button onClick={() => forgetKeptWallet(kept)}>{t.account.forgetWallet}</Button>
          </li>
        ))}
      </ul>
    </section>
  );
