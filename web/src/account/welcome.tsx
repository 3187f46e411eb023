// SPDX-License-Identifier: Apache-2.0
// The first visit: a new wallet, and its request to join or to replace a lost key.
import {Wallet, listJoinRequests, readJoinRequest, requestToJoin} from "jotchain";
import type {Invitation, JoinRequest} from "jotchain/types";
import {useState} from "preact/hooks";
import {isOrganisationId, nameMember, showOrganisation, sortedMembers} from "../members/common";
import {admins, isManager, isOutside, me, nameOf, organisations} from "../state/network";
import {useQuery} from "../state/query";
import type {PageProps} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/own_record";
import {isValidName, showInvisible} from "../texts/names";
import {Button, Copyable, Icon, Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Loaded} from "../widgets/loaded";
import {Card, CardForm, Footer} from "./card";
import {FieldError} from "./failures";
import {InvitedOrganisation} from "./invited";
import {
  NameField, PassphraseFields, createWalletFile, readName, readPassphrase,
} from "./new_wallet";
import {OwnComputerChoice} from "./own_files";
import {makeEntrant} from "./own_session";
import {applicant} from "./session";
import {SignInPage} from "./sign_in";
import {RequestCode, WaitForAdmin} from "./waiting";

const SETUP_COMMAND = "jotchain setup --api-port 8001";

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
const requestNewKey = async (wallet: Wallet, name: string, replaces: string) => readJoinRequest(
  await wallet.registrationRequest({name, network: await client.networkId(), replaces}));

const OwnerField = ({error}: {error?: string}) => <Field label={t.account.name} error={error}
  hint={organisations.value.size > 0 && t.organisations.lostKey}>
  {(control) => <select name="owner" required {...control}>
    <option/>
    {sortedMembers.value.filter((one) => !one.organisation)
      .map(({id}) => <option key={id} value={id}>{nameMember(id)}</option>)}
  </select>}
</Field>;

type ApplyProps = {
  isLost: boolean; waiting?: JoinRequest; invitation?: Invitation;
  /** The wallet whose key is lost.  Without it, the user chooses a member. */
  lostWallet?: string;
  /** The name of that wallet.  A typed name would become public with the new key. */
  lostName?: string;
  /** The key of the user's own record, which names the wallet. */
  recordKey?: string;
};

const describeInvitation = ({organisation, post}: Invitation) => t.organisations.invited[post](
  post === "first_manager" ? organisation : showOrganisation(organisation));

function introduce(isLost: boolean) {
  if (isLost) return t.account.lostIntro;
  if (!applicant.value) return `${t.account.makeIntro} ${t.closed.hasAsked}`;
  return isOutside.value ? t.closed.notAdmitted : t.account.notAdmitted;
}

function Apply({isLost, waiting, invitation, lostWallet, lostName, recordKey}: ApplyProps) {
  const [request, setRequest] = useState(waiting);
  const [file, setFile] = useState<{save: () => void}>();
  const choosesOwner = isLost && !lostWallet;
  const givenName = recordKey ?? lostName;
  const [isOwn, setOwn] = useState(false);
  async function makeWallet(name: string, passphrase: string) {
    const made = await createWalletFile(name, passphrase);
    setFile(made);
    return applicant.value = await makeEntrant({...made, passphrase}, isOwn);
  }
  async function submit(data: FormData) {
    const owner = lostWallet ?? String(data.get("owner"));
    if (isLost && !owner) throw new FieldError("owner", t.account.chooseName);
    const name = choosesOwner ? nameOf(owner) : givenName ?? readName(data);
    const {wallet} = applicant.value ?? await makeWallet(name, readPassphrase(data));
    setRequest(await (isLost ? requestNewKey(wallet, name, owner)
      : requestToJoin(client, wallet, name, invitation)));
  }
  if (request) return <WaitForAdmin request={request} isLost={isLost} saveFile={file?.save}/>;
  const isNew = !applicant.value;
  const ask = invitation ? t.closed.askToJoin : t.account.askAdmins;
  return <Card title={isLost ? t.account.lost : isNew ? t.account.make : t.account.join}>
    <p>{introduce(isLost)}</p>
    {choosesOwner && admins.value.length === 1 && <p>{t.account.onlyAdmin.lost}</p>}
    {invitation && <Note kind="good" title={describeInvitation(invitation)}/>}
    {recordKey && <Note kind="lock" title={t.ownRecord.named(showInvisible(recordKey))}>
      {t.ownRecord.whyNamed}
    </Note>}
    <CardForm action={isNew ? t.account.makeAndSave : ask} onSubmit={submit}>
      {(error) => <>
        {choosesOwner ? <OwnerField error={error?.field === "owner" ? error.message : ""}/>
          : !givenName && <NameField error={error}/>}
        {isNew && <PassphraseFields error={error}/>}
        {isNew && <OwnComputerChoice isTicked={isOwn} onChange={setOwn}/>}
      </>}
    </CardForm>
    {!isNew && !isLost && <a href="#welcome/lost">{t.account.replacesLost}</a>}
    <Footer/>
  </Card>;
}

function Join({invitation, recordKey}: Pick<ApplyProps, "invitation" | "recordKey">) {
  const requests = useQuery([], async () =>
    applicant.value && !isOutside.value ? listJoinRequests(client) : []);
  const isOwn = ({wallet, organisation, post}: JoinRequest) =>
    wallet === applicant.value?.wallet.keyId &&
    (!invitation || (organisation === invitation.organisation && post === invitation.post));
  return <Loaded query={requests}>{(all) =>
    <Apply isLost={false} {...{invitation, recordKey}} waiting={all.find(isOwn)}/>}
  </Loaded>;
}

/** A member has opened the link of an organisation.  Its own staff can ask to be appointed. */
function Adopt({invitation}: {invitation: Invitation}) {
  const [request, setRequest] = useState<JoinRequest>();
  const {name, held, organisation: own} = me.value!;
  const {signer} = client;
  const toOffice = <Button href="#home">{t.account.toOffice}</Button>;
  const mayBeAppointed =
    invitation.post === "manager" && invitation.organisation === own && !isManager(own);
  if (own && !mayBeAppointed)
    return <Card title={t.organisations.isStaff(showOrganisation(own))}>{toOffice}</Card>;
  if (request) return <RequestCode request={request}>{toOffice}</RequestCode>;
  return <Card title={t.organisations.adopt(showOrganisation(invitation.organisation))}>
    <p>{t.account.signedInAs(name)}. {describeInvitation(invitation)}</p>
    {!own && <Note kind="warn" title={t.organisations.adoptAdvice}/>}
    {signer instanceof Wallet ? <CardForm action={t.closed.askToJoin}
      onSubmit={() => requestToJoin(client, signer, name, invitation).then(setRequest)}>
      {() => null}
    </CardForm>
      : <Note kind="lock" title={held ? t.members.needsOwnKey : t.organisations.needsFile}/>}
    {toOffice}
  </Card>;
}

/** A visitor of a closed network cannot choose among its members, so the link names the wallet. */
const Lost = ({args: [, wallet, name = ""]}: PageProps) => !isOutside.value ? <Apply isLost/>
  : wallet ? <Apply isLost lostWallet={wallet} lostName={isValidName(name) ? name : undefined}/>
  : <Card title={t.account.lost}>
    <p>{t.closed.askForLink}</p><p>{t.account.onlyAdmin.lost}</p><Footer/>
  </Card>;

/** #welcome/record/KEY, and then the organisation if the person joins one. */
function JoinForRecord({args: [, key = "", organisation]}: PageProps) {
  if (!isValidName(key) || (organisation && !isOrganisationId(organisation)))
    return <Card title={t.organisations.damagedLink}><Footer/></Card>;
  if (walletId.value) return <SignInPage/>;
  return <Join recordKey={key}
    invitation={organisation ? {organisation, post: "staff"} : undefined}/>;
}

export function WelcomePage({args}: PageProps) {
  const [step, id, post = "staff"] = args;
  if (step === "record") return <JoinForRecord args={args}/>;
  if (step === "create") return <CreateNetwork/>;
  if (step === "organisation") return <InvitedOrganisation network={id} organisation={args[2]}/>;
  const invitation = step === "join" && id ? {organisation: id, post} as Invitation : undefined;
  if (invitation && !(isOrganisationId(id) && Object.hasOwn(t.organisations.invited, post)))
    return <Card title={t.organisations.damagedLink}><Footer/></Card>;
  if (walletId.value)
    return invitation && me.value ? <Adopt invitation={invitation}/> : <SignInPage/>;
  if (step === "setup") return <Card title={t.account.usedLink}><Footer/></Card>;
  if (step === "join") return <Join invitation={invitation}/>;
  return step === "lost" ? <Lost args={args}/> : <Start/>;
}
