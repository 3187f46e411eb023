// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";
import {describeDuties, describeReading} from "../members/roles";
import {waitUntil} from "../state/wait_until";
import {notify, offlineSince} from "../state/events";
import {isOutside, labelLanguage, me} from "../state/network";
import {client} from "../state/session";
import {LANGUAGES, chooseLanguage, language, t} from "../texts";
import "../texts/en/account";
import {Button, Facts, Heading, downloadFile} from "../ui/basics";
import {Affiliation} from "../widgets/values";
import {DailyMail} from "./daily_mail";
import {LockableWallet} from "./lockable_wallet";
import {setTabApart} from "./own_session";
import {KeptWallets} from "./passkey_views";
import {forgetFile, idleMinutes, rememberedFile, rememberedName, theme} from "./preferences";
import {signOut} from "./session";
import {SignOnPart} from "./sign_on_parts";

type ChoiceProps = {
  title: string; value: string; options: string[][]; onChoose: (value: string) => unknown;
};

/** The labels of the contracts come first, because a form keeps those with which it was opened. */
async function switchLanguage(code: string): Promise<void> {
  labelLanguage.wanted = code;
  notify([":language"]);
  await waitUntil(() => labelLanguage.loaded.value === labelLanguage.wanted ||
    offlineSince.value || isOutside.value);
  await chooseLanguage(labelLanguage.wanted);
}

const Choice = ({title, value, options, onChoose}: ChoiceProps) => <section>
  <h2>{title}</h2>
  <div class="segments" role="group" aria-label={title}>{options.map(([option, label]) =>
    <button aria-pressed={option === value} onClick={() => onChoose(option)}>{label}</button>)}
  </div>
</section>;

function OwnWallet() {
  if (!me.value) return <Button href="#sign-in" icon="lock">{t.common.signIn}</Button>;
  const {id, name, roles, organisation} = me.value;
  return <>
    <Facts rows={[[t.members.name, <>{name}<Affiliation id={organisation}/></>],
      [t.members.roles, describeDuties(roles)],
      [t.members.mayRead, describeReading(roles)], [t.labels.id, <code>{id}</code>]]}/>
    <div class="buttons">
      <Button icon="lock" onClick={signOut}>{t.account.signOut}</Button>
      {client.signer instanceof LockableWallet &&
        <Button onClick={setTabApart}>{t.account.otherWallet}</Button>}
    </div>
    <p class="hint">{t.account.signsOutAllTabs}</p>
  </>;
}

const RememberedFile = () => <section>
  <h2>{t.account.remembered}</h2>
  <div class="buttons">
    <span>{rememberedName.value}</span>
    <Button onClick={() => downloadFile("wallet.jwe", rememberedFile.value)}>
      {t.account.saveCopy}
    </Button>
    <Button onClick={forgetFile}>{t.account.forget}</Button>
  </div>
</section>;

/** The children are further sections. */
export const Settings = ({children}: {children: Children}) => <>
  <Heading title={t.navigation.settings}/>
  <div class="settings">
    <section><h2>{t.account.yourWallet}</h2><div><OwnWallet/></div></section>
    {me.value && <SignOnPart name="KeySettings"/>}
    {rememberedFile.value && <RememberedFile/>}
    <KeptWallets/>
    {me.value && <DailyMail/>}
    <Choice title={t.account.appearance} options={Object.entries(t.account.themes)}
      value={theme.value} onChoose={(chosen) => theme.value = chosen}/>
    <Choice title={t.account.language} options={LANGUAGES.map(({code, name}) => [code, name])}
      value={language.value} onChoose={switchLanguage}/>
    <Choice title={t.account.idle} options={Object.entries(t.account.idleTimes)}
      value={idleMinutes.value} onChoose={(chosen) => idleMinutes.value = chosen}/>
    {children}
  </div>
</>;
