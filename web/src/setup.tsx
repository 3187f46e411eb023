// SPDX-License-Identifier: Apache-2.0
// The page of `jotchain setup`, which loads this script instead of main.tsx.  It creates the
// network.  It then links to the application, which has another address; setup_server.hpp says why.
import {signal} from "@preact/signals";
import {ApiError, NetworkError} from "jotchain/errors";
import {type ComponentChildren as Children, render} from "preact";
import {useState} from "preact/hooks";
import {Card, CardForm, Input} from "./account/card";
import {FieldError} from "./account/failures";
import {
  NameField, PassphraseFields, createWalletFile, readName, readPassphrase,
} from "./account/new_wallet";
import {Invitation, isOrganisationId} from "./members/common";
import {route} from "./state/router";
import {client} from "./state/session";
import {chooseLanguage, language, t} from "./texts";
import "./texts/en_account";
import "./texts/en_pages";
import {Button, Facts, Note} from "./ui/basics";

type ByLanguage = Record<string, string | undefined>;
type Template = {name: string; title: ByLanguage; summary: ByLanguage; needs_organisation: boolean};
/** The first template is the default. */
type Offer = {may_close: boolean; templates: Template[]};
type Choices = {
  networkName: string; isClosed: boolean; template: Template; isDefault: boolean;
  organisation?: {id: string; name: string};
};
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

const translate = (texts: ByLanguage) => texts[language.value] ?? texts.en;
const nameTemplate = ({name, title}: Template) => translate(title) ?? name;

type TemplateProps = {templates: Template[]; chosen: Template; choose: (one: Template) => void};

const TemplateField = ({templates, chosen, choose}: TemplateProps) => <fieldset class="roles">
  <legend>{t.setup.template}</legend>
  {templates.map((one) => <label class="tickbox">
    <input type="radio" name="template" checked={one === chosen} onChange={() => choose(one)}/>
    <span>{nameTemplate(one)} <small>{translate(one.summary)}</small></span>
  </label>)}
</fieldset>;

const OrganisationFields = ({error}: {error?: FieldError}) => <fieldset>
  <legend>{t.setup.organisation}</legend>
  <p class="hint">{t.setup.organisationHint}</p>
  <Input name="organisation" label={t.setup.organisationName} error={error}/>
  <Input name="short_id" label={t.organisations.id} hint={t.organisations.idHint} error={error}/>
</fieldset>;

function readOrganisation(data: FormData) {
  const [name, id] = ["organisation", "short_id"].map((field) => String(data.get(field)).trim());
  if (!/^\P{Cc}{1,64}$/u.test(name)) throw new FieldError("organisation", t.setup.wrongName);
  if (!isOrganisationId(id)) throw new FieldError("short_id", t.organisations.wrongId);
  return {id, name};
}

function NameNetwork({may_close: mayClose, templates}: Offer) {
  const [template, setTemplate] = useState(templates[0]);
  const submit = async (data: FormData) => step.value = <MakeWallet
    networkName={readName(data, t.setup.wrongName)} isClosed={data.get("access") === "closed"}
    template={template} isDefault={template === templates[0]}
    organisation={template.needs_organisation ? readOrganisation(data) : undefined}/>;
  return <Card title={t.account.create}>
    <CardForm action={t.setup.next} onSubmit={submit}>{(error) => <>
      <Input name="name" label={t.setup.name} hint={t.account.nameHint} error={error}/>
      <TemplateField templates={templates} chosen={template} choose={setTemplate}/>
      {template.needs_organisation && <OrganisationFields error={error}/>}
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

async function createNetwork(plan: Plan) {
  const {wallet, networkName, isClosed, owner, organisation} = plan;
  const token = await wallet.registrationRequest({name: owner, organisation: organisation?.id});
  const template = plan.isDefault ? undefined : plan.template.name;
  const {origin, link} =
    await callSetup({name: networkName, token, closed: isClosed, template, organisation})
      .catch(explainRefusal);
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
    [t.account.file, plan.fileName], [t.setup.template, nameTemplate(plan.template)],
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
    .then((offer: Offer) => <NameNetwork key={secret} {...offer}/>, () => <NeedsLink/>);
}

const languageIsLoaded = chooseLanguage();
const stopWatchingLink = route.subscribe(followLink);

/** The focus moves to each new step, so that screen readers read it. */
const Setup = () => <main tabIndex={-1} ref={(main) => main?.focus()}>{step.value}</main>;
render(<Setup/>, root);
