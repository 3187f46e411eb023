// SPDX-License-Identifier: Apache-2.0
// How the owner of a computer opens her wallet again: with her passkey, or with the passphrase of
// the remembered file.
import {type Wallet, WrongPassphraseError} from "jotchain";
import type {VNode} from "preact";
import {t} from "../texts";
import "../texts/en/account";
import {type KeptWallet, keptWallets, openKeptWallet} from "./passkeys";
import {type OpenedFile, openFile} from "./new_wallet";
import {createPreference, rememberedFile} from "./preferences";

/** It is not empty after somebody has called this computer their own. */
export const ownComputer = createPreference("own-computer");

export const findPasskey = (wallet: string): KeptWallet | undefined =>
  keptWallets.value.find((one) => one.wallet === wallet);

export const canOpenAgain = (wallet: string): boolean =>
  !!(findPasskey(wallet) ?? rememberedFile.value);

/** Throws PasskeyError and WrongPassphraseError.  With a passkey, it ignores the passphrase. */
export async function openAgain(
  wallet: string,
  {keyId}: Wallet,
  passphrase: string,
): Promise<OpenedFile> {
  const passkey = findPasskey(wallet);
  const opened = await (passkey
    ? openKeptWallet(passkey)
    : openFile(rememberedFile.value, passphrase));
  if (opened.wallet.keyId !== keyId) throw new WrongPassphraseError("This is another wallet.");
  return opened;
}

type ChoiceProps = {isTicked: boolean; onChange: (isTicked: boolean) => void};

export const OwnComputerChoice = ({isTicked, onChange}: ChoiceProps): VNode => (
  <label class="tickbox">
    <input
      type="checkbox"
      name="own"
      checked={isTicked}
      onChange={({currentTarget}) => onChange(currentTarget.checked)}
    />
    {t.account.ownComputer}
  </label>
);
