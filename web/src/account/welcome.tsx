// SPDX-License-Identifier: Apache-2.0
// The first visit: a new wallet, and its request to join or to replace a lost key.
import {type Wallet, listJoinRequests, readJoinRequest, requestToJoin} from "jotchain";
import type {JoinRequest} from "jotchain/types";
import {useState} from "preact/hooks";
import {Field} from "../forms/field";
import {SharedLink, nameMember, sortedMembers} from "../members/common";
import {nameOf, network} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkTo} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import {Button, Copyable, Icon, Loaded} from "../ui/basics";
import {listAdmins} from "../ui/values";
import {Card, CardForm} from "./card";
import {FieldError} from "./failures";
import {
  NameField, PassphraseFields, createWalletFile, readName, readPassphrase,
} from "./new_wallet";
import {applicant, signIn} from "./session";
import {SignInPage, findOwner} from "./sign_in";

const SETUP_COMMAND = "jotchain setup --api-port 8001";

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
  <Copyable text={SETUP_COMMAND}/>
  <p>{t.account.createNext}</p>
  <Footer/>
</Card>;

/** A node does not keep such a request, so the link for the admin contains it. */
const requestNewKey = async (wallet: Wallet, replaces: string) => readJoinRequest(
  await wallet.registrationRequest({name: nameOf(replaces), network: network.value.id, replaces}));

const OwnerField = ({error}: {error?: string}) => <Field label={t.account.name} error={error}>
  {(control) => <select name="owner" required {...control}>
    <option/>
    {sortedMembers.value.map(({id}) => <option key={id} value={id}>{nameMember(id)}</option>)}
  </select>}
</Field>;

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
    const made = await createWalletFile(name, passphrase);
    setFile(made);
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
          : <NameField error={error}/>}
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
