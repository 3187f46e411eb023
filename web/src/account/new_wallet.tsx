// SPDX-License-Identifier: Apache-2.0
// The fields of a form that makes a wallet.
import {type Wallet, createWallet, openWallet} from "jotchain";
import {client, reopeners} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import {isValidName} from "../texts/names";
import {Note, downloadFile} from "../ui/basics";
import {Input} from "./card";
import {FieldError} from "./failures";

const PASSPHRASE_CHARACTERS_MIN = 12;

export function readPassphrase(data: FormData) {
  const passphrase = String(data.get("passphrase"));
  if ([...passphrase].length < PASSPHRASE_CHARACTERS_MIN)
    throw new FieldError("passphrase", t.account.shortPassphrase(PASSPHRASE_CHARACTERS_MIN));
  if (data.get("again") !== passphrase) throw new FieldError("again", t.account.otherPassphrase);
  return passphrase;
}

export function readName(data: FormData, mistake = t.account.wrongName) {
  const name = String(data.get("name")).trim();
  if (!isValidName(name)) throw new FieldError("name", mistake);
  return name;
}

export const NameField = ({error}: {error?: FieldError}) => <Input name="name" autocomplete="name"
  error={error} label={t.account.name} hint={t.account.nameHint}/>;

export const PassphraseFields = ({error}: {error?: FieldError}) => <>
  <Input name="passphrase" type="password" autocomplete="new-password" error={error}
    label={t.account.passphrase} hint={t.account.passphraseHint}/>
  <Input name="again" type="password" autocomplete="new-password" error={error}
    label={t.account.again}/>
  <Note kind="warn" title={t.account.noRestore}>{t.account.keepCopy}</Note>
</>;

/** Lets the user confirm a sign-off with the passphrase of this file. */
function noteWalletFile(wallet: Wallet, file: string): Wallet {
  reopeners.set(wallet, {needsPassphrase: true, open: (again) => openWallet(file, again)});
  return wallet;
}

/** The passphrase is needed for a copy of the file. */
export type OpenedFile = {wallet: Wallet; file: string; passphrase: string};

export const openFile = async (file: string, passphrase: string): Promise<OpenedFile> =>
  ({wallet: noteWalletFile(await openWallet(file, passphrase), file), file, passphrase});

/** Makes a wallet and downloads its file.  `save` downloads the file again.  Without `bits`, it asks
 * the node, because the limit may have changed since the page was opened. */
export async function createWalletFile(owner: string, passphrase: string, bits?: number) {
  bits ??= (await client.welcome()).key_bits_max;
  const {wallet, file} = await createWallet(passphrase, {bits});
  const fileName = `${owner.toLowerCase().replaceAll(" ", "-")}.jwe`;
  const save = () => downloadFile(fileName, file);
  save();
  return {wallet: noteWalletFile(wallet, file), file, fileName, save};
}
