// SPDX-License-Identifier: Apache-2.0
// The page of `jotchain setup`, which loads this script instead of main.tsx.  It creates the
// network.  It then links to the application, which has another address; setup_server.hpp says why.
import {signal} from "@preact/signals";
import {ApiError, NetworkError} from "jotchain/errors";
import {type ComponentChildren as Children, render} from "preact";
import {Card, CardForm, Input} from "./account/card";
import {
  NameField, PassphraseFields, createWalletFile, readName, readPassphrase,
} from "./account/new_wallet";
import {Invitation} from "./members/common";
import {route} from "./state/router";
import {client} from "./state/session";
import {chooseLanguage, t} from "./texts";
import "./texts/en_pages";
import {Button, Facts, Note} from "./ui/basics";

type Choices = {networkName: string; isClosed: boolean};
type Plan = Awaited<ReturnType<typeof createWalletFile>> & Choices & {owner: string};

const WAIT_SECONDS = 60;

const root = document.getElementById("app")!;
const step = signal<Children>(null);
let secret = "";

const callSetup = (body?: object) =>
  client.transport.request("/setup", {body, token: secret, timeoutSeconds: WAIT_SECONDS});

const AccessField = () => <fieldset class="roles">
  <legend>{t.closed.question}</legend>
  <p class="hint">{t.closed.permanent}</p>
  {(["closed", "open"] as const).map((access) => <label class="tickbox">
    <input type="radio" name="access" value={access} defaultChecked={access === "closed"}/>
    <span>{t.closed[access]} <small>{t.closed[`${access}Hint`]}</small></span>
  </label>)}
</fieldset>;

function NameNetwork({mayClose}: {mayClose: boolean}) {
  const submit = async (data: FormData) => step.value = <MakeWallet
    networkName={readName(data, t.setup.wrongName)} isClosed={data.get("access") === "closed"}/>;
  return <Card title={t.account.create}>
    <CardForm action={t.setup.next} onSubmit={submit}>{(error) => <>
      <Input name="name" label={t.setup.name} hint={t.account.nameHint} error={error}/>
      {mayClose && <AccessField/>}
    </>}</CardForm>
  </Card>;
}

function MakeWallet(choices: Choices) {
  async function submit(data: FormData) {
    const owner = readName(data);
    const file = await createWalletFile(owner, readPassphrase(data));
    step.value = <Confirm {...file} {...choices} owner={owner}/>;
  }
  return <Card title={t.account.make}>
    <p>{t.account.makeIntro}</p>
    <CardForm action={t.account.makeAndSave} onSubmit={submit}>
      {(error) => <><NameField error={error}/><PassphraseFields error={error}/></>}
    </CardForm>
  </Card>;
}

function explainRefusal(error: unknown): never {
  const hasEnded = error instanceof ApiError && error.status === 401;
  throw hasEnded || error instanceof NetworkError ? new Error(t.setup.ended) : error;
}

async function createNetwork({wallet, networkName, isClosed, owner}: Plan) {
  const token = await wallet.registrationRequest({name: owner});
  const {origin, link} =
    await callSetup({name: networkName, token, closed: isClosed}).catch(explainRefusal);
  stopWatchingLink();
  step.value = <Created origin={origin} link={link}/>;
}

/** `origin` is empty if other machines cannot reach the node. */
const Created = ({origin, link}: {origin: string; link: string}) => <Card title={t.setup.created}>
  <p>{t.setup.signIn}</p>
  <p><Button class="main" href={link}>{t.account.toOffice}</Button></p>
  <p>{t.members.inviteAdmins}</p>
  {origin ? <><Invitation origin={origin}/><p class="under">{t.setup.certificate}</p></>
    : <Note kind="warn" title={t.setup.isLocal}>{t.setup.isLocalAdvice}</Note>}
</Card>;

/** A browser can lose a download without notice, and the network would then have no admin. */
const Confirm = (plan: Plan) => <Card title={t.setup.findFile}>
  <Facts rows={[[t.navigation.network, plan.networkName], [t.account.name, plan.owner],
    [t.account.file, plan.fileName],
    [t.closed.question, plan.isClosed ? t.closed.closed : t.closed.open]]}/>
  <Note kind="warn" title={t.setup.onlyAdmin}>{t.setup.checkDownloads}</Note>
  <Button icon="import" onClick={plan.save}>{t.account.saveAgain}</Button>
  <CardForm action={t.setup.create} onSubmit={() => createNetwork(plan)}>{() => null}</CardForm>
</Card>;

const NeedsLink = () =>
  <Card title={t.account.create}><p role="alert">{t.setup.needsLink}</p></Card>;

/** The address is #welcome/setup/SECRET.  A new link in the same tab does not reload the page. */
async function followLink([, , given]: string[]) {
  if (!given && secret) return;
  secret = given ?? "";
  await languageIsLoaded;
  document.title = t.account.create;
  step.value = await callSetup()
    .then(({may_close}) => <NameNetwork mayClose={may_close}/>, () => <NeedsLink/>);
}

const languageIsLoaded = chooseLanguage();
const stopWatchingLink = route.subscribe(followLink);

/** The focus moves to each new step, so that screen readers read it. */
const Setup = () => <main tabIndex={-1} ref={(main) => main?.focus()}>{step.value}</main>;
render(<Setup/>, root);
