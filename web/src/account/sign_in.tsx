// SPDX-License-Identifier: Apache-2.0
import {InputError, type Wallet, WrongPassphraseError, unwrapToken} from "jotchain";
import {WALLET_BYTES_MAX} from "jotchain/wallet_file";
import {useState} from "preact/hooks";
import {findOwner} from "../members/common";
import {isOutside, nameOf, welcome} from "../state/network";
import {navigate, route} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/organisations";
import {formatDay} from "../texts/format";
import {Button, Icon, Note} from "../ui/basics";
import {listAdmins} from "../widgets/values";
import {Card, CardForm, Input} from "./card";
import {FieldError, readBlockTime} from "./failures";
import {type OpenedFile, openFile} from "./new_wallet";
import {OwnComputerChoice, ownComputer} from "./own_files";
import {isApart, makeEntrant} from "./own_session";
import {PasskeyButtons, PasskeyChoice, offerPasskey} from "./passkey_views";
import {keptWallets} from "./passkeys";
import {forgetFile, rememberedFile, rememberedName} from "./preferences";
import {applicant, linkToJoin, notice, signIn, signOut, trySignIn} from "./session";
import {SignOnPart} from "./sign_on_parts";

function refuseFile(error: unknown, isRemembered: boolean): never {
  if (error instanceof WrongPassphraseError)
    throw new FieldError("passphrase", t.account.wrongPassphrase);
  if (isRemembered) forgetFile();
  throw new FieldError("file", error instanceof InputError ? t.account.inHsm : t.account.noWallet);
}

/** Returns false if the network does not know the wallet. */
async function signInOrExplain(wallet: Wallet) {
  if (isOutside.value) return trySignIn(wallet);
  const owner = await findOwner(wallet.keyId);
  if (!owner) return false;
  if (owner.revoked) {
    const day = formatDay(await readBlockTime(owner.revoked));
    throw new Error(owner.organisation ? t.organisations.revoked(day)
      : t.account.revoked(day, listAdmins()));
  }
  if (owner.kid !== wallet.keyId) throw new Error(t.account.replaced);
  await signIn(wallet);
  return true;
}

/** Leads a wallet that the network does not know to the request to join, and returns false then. */
async function signInOrApply(opened: OpenedFile, isOwn: boolean) {
  const entrant = await makeEntrant(opened, isOwn);
  if (await entrant.enter(signInOrExplain)) return true;
  applicant.value = entrant;
  navigate(linkToJoin());
  return false;
}

async function submit(data: FormData) {
  const file = data.get("file") as File | null;
  if (file?.name === "") throw new FieldError("file", t.account.chooseFile);
  if (file && file.size > WALLET_BYTES_MAX) throw new FieldError("file", t.account.tooLarge);
  const text = file ? unwrapToken(new Uint8Array(await file.arrayBuffer())) : rememberedFile.value;
  const passphrase = String(data.get("passphrase"));
  const opened = await openFile(text, passphrase).catch((error) => refuseFile(error, !file));
  if (!await signInOrApply(opened, data.has("own"))) return;
  const login = client.login!;
  // The next page must come first, because it closes all dialogs.
  if (data.has("passkey")) setTimeout(() => offerPasskey(login, text, passphrase));
}

const RememberedWallet = () => <ul class="todo"><li>
  <Icon name="lock"/>
  <div><strong>{rememberedName.value}</strong><p>{t.account.remembered}</p></div>
  <Button onClick={forgetFile}>{t.account.otherFile}</Button>
</li></ul>;

export function SignInPage() {
  // The setup passes its tick on, because it has another origin.
  const [isOwn, setOwn] = useState((!!ownComputer.value || route.value[1] === "own") && !isApart());
  const warning = notice.value &&
    <div role="alert"><Note kind="warn" title={t.account.notices[notice.value]}/></div>;
  if (walletId.value) return <Card title={t.account.signedInAs(nameOf(walletId.value))}>
    {warning}
    <Button class="main" href="#home">{t.account.toOffice}</Button>
    <Button icon="lock" onClick={signOut}>{t.account.signOut}</Button>
  </Card>;
  const isRemembered = !!rememberedFile.value && !isApart();
  const hasSignOn = !!welcome.value?.sign_on;
  return <Card title={hasSignOn ? t.common.signIn : t.account.openWallet}>
    {warning || (isOutside.value && <p>{t.closed.onlyMembers}</p>)}
    <SignOnPart name="SignOnButton"/>
    <PasskeyButtons onOpen={(opened) => signInOrApply(opened, isOwn)}/>
    {(hasSignOn || keptWallets.value.length > 0) && <p class="under">{t.account.orFile}</p>}
    <CardForm action={t.common.signIn} isMinor={hasSignOn} onSubmit={submit}>{(error) => <>
      {isRemembered ? <RememberedWallet/>
        : <Input name="file" type="file" label={t.account.file} error={error}/>}
      <Input name="passphrase" type="password" autocomplete="current-password"
        label={t.account.passphrase} error={error}/>
      <OwnComputerChoice isTicked={isOwn} onChange={setOwn}/>
      <PasskeyChoice/>
    </>}</CardForm>
    <p class="under">{t.account.staysHere}</p>
    <footer>
      {isOutside.value ? <a href={linkToJoin()}>{t.closed.askToJoin}</a>
        : <a href="#welcome">{t.account.haveNone}</a>}
      <a href="#welcome/lost">{t.account.lost}</a>
    </footer>
  </Card>;
}
