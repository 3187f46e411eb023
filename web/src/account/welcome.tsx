// SPDX-License-Identifier: Apache-2.0
// The first visit: a new wallet, and its request to join or to replace a lost key.
import {
  type Wallet, createWallet, listJoinRequests, readJoinRequest, requestToJoin,
} from "jotchain";
import type {JoinRequest} from "jotchain/types";
import {useState} from "preact/hooks";
import {Field} from "../forms/field";
import {SharedLink, nameMember, sortedMembers} from "../members/common";
import {nameOf, network} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkTo} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import {Button, Copyable, Icon, Loaded, Note, downloadFile} from "../ui/basics";
import {listAdmins} from "../ui/values";
import {Card, CardForm, Input} from "./card";
import {FieldError} from "./failures";
import {applicant, signIn} from "./session";
import {SignInPage, findOwner} from "./sign_in";

const PASSPHRASE_CHARACTERS_MIN = 12;
const CREATE_COMMANDS = [
  'jotchain wallet new --name "Your Name"',
  'jotchain network create --name "Your Registry" --single-admin',
  "jotchain node --mine --alone --detach",
];

const Footer = () =>
  <footer><a href="#sign-in">{t.common.signIn}</a><a href="#home">{t.navigation.home}</a></footer>;

const Way = ({to, title, hint}: {to: string; title: string; hint: string}) =>
  <a class="way" href={to}><b>{title}</b><span>{hint}</span><Icon name="right"/></a>;

const Start = () => <Card title={t.account.welcome}>
  <p>{t.account.about}</p>
  <Way to="#welcome/join" title={t.account.join} hint={t.account.joinHint}/>
  <Way to="#welcome/create" title={t.account.create} hint={t.account.createHint}/>
  <Footer/>
</Card>;

const CreateNetwork = () => <Card title={t.account.create}>
  <p>{t.account.createIntro}</p>
  <ol>{Object.values(t.account.createSteps).map((step, index) =>
    <li><b>{index + 1}. {step}</b><Copyable text={CREATE_COMMANDS[index]}/></li>)}
  </ol>
  <p>{t.account.createNext} {t.members.inviteAdmins}</p>
  <Footer/>
</Card>;

function readPassphrase(data: FormData) {
  const passphrase = String(data.get("passphrase"));
  if ([...passphrase].length < PASSPHRASE_CHARACTERS_MIN)
    throw new FieldError("passphrase", t.account.shortPassphrase(PASSPHRASE_CHARACTERS_MIN));
  if (data.get("again") !== passphrase) throw new FieldError("again", t.account.otherPassphrase);
  return passphrase;
}

function readName(data: FormData) {
  const name = String(data.get("name")).trim();
  if (!/^\P{Cc}{1,64}$/u.test(name)) throw new FieldError("name", t.account.wrongName);
  return name;
}

/** A node does not keep such a request, so the link for the admin contains it. */
const requestNewKey = async (wallet: Wallet, replaces: string) => readJoinRequest(
  await wallet.registrationRequest({name: nameOf(replaces), network: network.value.id, replaces}));

const OwnerField = ({error}: {error?: string}) => <Field label={t.account.name} error={error}>
  {(control) => <select name="owner" required {...control}>
    <option/>
    {sortedMembers.value.map(({id}) => <option key={id} value={id}>{nameMember(id)}</option>)}
  </select>}
</Field>;

const PassphraseFields = ({error}: {error?: FieldError}) => <>
  <Input name="passphrase" type="password" autocomplete="new-password" error={error}
    label={t.account.passphrase} hint={t.account.passphraseHint}/>
  <Input name="again" type="password" autocomplete="new-password" error={error}
    label={t.account.again}/>
  <Note kind="warn" title={t.account.noRestore}>{t.account.keepCopy}</Note>
</>;

/** Signs in when the network knows the key, unless the page has forgotten the key by then. */
async function checkRequest({wallet: keyId, code}: JoinRequest, isLost: boolean) {
  // A request leaves the list when it is admitted, so the list must be read first.
  const isOpen = isLost || (await listJoinRequests(client)).some((one) => one.code === code);
  if (!await findOwner(keyId)) return isOpen ? "open" : "declined";
  if (applicant.value?.keyId === keyId) await signIn(applicant.value);
  return "admitted";
}

type WaitProps = {request: JoinRequest; isLost: boolean; saveFile?: () => void};

function WaitForAdmin({request, isLost, saveFile}: WaitProps) {
  const {data: state} = useQuery(["wallets", ":attention"], () => checkRequest(request, isLost));
  const link = isLost ? linkTo("members", "key", request.token)
    : linkTo("members", "join", request.wallet);
  if (state === "admitted" || state === "declined")
    return <Card title={t.account[state]}>
      <p role="alert">{state === "admitted" ? t.account.signInNow : t.account.ask(listAdmins())}</p>
      <Footer/>
    </Card>;
  return <Card title={t.account.almost}>
    <p role="alert">{t.account.tellCode(listAdmins())}</p>
    <p class="big"><code>{request.code}</code></p>
    <SharedLink link={link}>{isLost ? t.account.mustSendLink : t.account.maySendLink}</SharedLink>
    <p class="under">{t.account.continues}</p>
    {saveFile && <Button icon="import" onClick={saveFile}>{t.account.saveAgain}</Button>}
  </Card>;
}

function Apply({isLost, waiting}: {isLost: boolean; waiting?: JoinRequest}) {
  const [request, setRequest] = useState(waiting);
  const [file, setFile] = useState<{save: () => void}>();
  async function makeWallet(name: string, passphrase: string) {
    const made = await createWallet(passphrase);
    const save = () => downloadFile(`${name.toLowerCase().replaceAll(" ", "-")}.jwe`, made.file);
    save();
    setFile({save});
    return applicant.value = made.wallet;
  }
  async function submit(data: FormData) {
    const owner = String(data.get("owner"));
    if (isLost && !owner) throw new FieldError("owner", t.account.chooseName);
    const name = isLost ? nameOf(owner) : readName(data);
    const wallet = applicant.value ?? await makeWallet(name, readPassphrase(data));
    setRequest(await (isLost ? requestNewKey(wallet, owner) : requestToJoin(client, wallet, name)));
  }
  if (request) return <WaitForAdmin request={request} isLost={isLost} saveFile={file?.save}/>;
  const isNew = !applicant.value;
  return <Card title={isLost ? t.account.lost : isNew ? t.account.make : t.account.join}>
    <p>{isLost ? t.account.lostIntro : isNew ? t.account.makeIntro : t.account.notAdmitted}</p>
    <CardForm action={isNew ? t.account.makeAndSave : t.account.askAdmins} onSubmit={submit}>
      {(error) => <>
        {isLost ? <OwnerField error={error?.field === "owner" ? error.message : ""}/>
          : <Input name="name" autocomplete="name" error={error}
            label={t.account.name} hint={t.account.nameHint}/>}
        {isNew && <PassphraseFields error={error}/>}
      </>}
    </CardForm>
    {!isNew && !isLost && <a href="#welcome/lost">{t.account.replacesLost}</a>}
    <Footer/>
  </Card>;
}

function Join() {
  const requests = useQuery([], async () => applicant.value ? listJoinRequests(client) : []);
  return <Loaded query={requests}>{(all) =>
    <Apply isLost={false} waiting={all.find(({wallet}) => wallet === applicant.value?.keyId)}/>}
  </Loaded>;
}

export function WelcomePage({args: [step]}: PageProps) {
  if (step === "create") return <CreateNetwork/>;
  if (walletId.value) return <SignInPage/>;
  return step === "join" ? <Join/> : step === "lost" ? <Apply isLost/> : <Start/>;
}
