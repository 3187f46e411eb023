// SPDX-License-Identifier: Apache-2.0
// Requests to join and for a new key.  Their codes are computed here, from the signed tokens.
import {listJoinRequests, readJoinRequest, readToken} from "jotchain";
import type {JoinRequest} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";
import type {OwnRecord} from "../registers/own_records";
import {findChange} from "../state/change_list";
import {attention, isForMe, members, network} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {showInvisible} from "../texts/names";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {RecordBadge} from "../widgets/values";
import {AppointSheet, CreateSheet, findCreationFault} from "./admin_sheets";
import {mayAdminister, mayManage, nameMember, showOrganisation} from "./common";
import {AdmitSheet, NewKeySheet, type RequestProps, nameApplicant} from "./sheets";
import {AdmitStaffSheet} from "./staff_sheets";

/** Anyone can send requests, and they must not fill the page. */
const SHOWN_AT_FIRST = 3;

/** Returns a link to an open change that names this wallet, token or organisation. */
export function linkToProposal(subject: string) {
  const change = attention.value.changes.find(({actions}) =>
    actions.some((one) => [one.wallet, one.token, one.organisation].includes(subject)));
  return change &&
    <a class="pill" data-kind="warn" href={linkTo("approvals", change.id)}>{t.members.proposed}</a>;
}

type NoteProps = {title: string; request: JoinRequest; children: Children};

function RequestNote({title, request: {code, token, wallet, organisation}, children}: NoteProps) {
  const buttons = findChange("wallets", wallet)?.state.value === "waiting"
    ? <RecordBadge collection="wallets" id={wallet}/>
    : linkToProposal(token) ?? ((mayAdminister() || mayManage(organisation)) && children);
  return <Note kind="warn" title={title} buttons={buttons}>
    {t.members.compare} <code class="join-code">{code}</code>
  </Note>;
}

function DeclineSheet({requests}: {requests: JoinRequest[]}) {
  const codes = requests.map(({code}) => code);
  const decline = () => client.request("/v1/join-requests/decline", {body: {codes}});
  return <Sheet title={t.members.decline} action={t.members.decline} isDangerous onSubmit={decline}>
    <Note kind="lock" title={t.members.mayAskAgain}/>
    {requests.map(({name, code}) => <p>{showInvisible(name)} <code>{code}</code></p>)}
  </Sheet>;
}

const showDecline = (requests: JoinRequest[]) => showDialog(<DeclineSheet requests={requests}/>);

/** Returns the title of a request, and the dialog in which the user accepts it. */
function classify(request: JoinRequest) {
  const {organisation: id, post, node, organisation_name: title} = request;
  const name = nameApplicant(request);
  if (!id) return [t.members.asksToJoin(name), AdmitSheet] as const;
  if (node) return [t.invitation.asks(name, showInvisible(title!)), CreateSheet] as const;
  const sheets = {staff: AdmitStaffSheet, first_manager: CreateSheet, manager: AppointSheet};
  const organisation = post === "first_manager" ? showInvisible(id) : showOrganisation(id);
  return [t.organisations.asks[post!](name, organisation), sheets[post!]] as const;
}

function JoinNote({request, collection}: RequestProps) {
  const [title, Accept] = classify(request);
  const fault = findCreationFault(request);
  return <RequestNote title={fault ? `${title} ${fault} ${t.invitation.askAgain}` : title}
    request={request}>
    {!fault && <Button class="main"
      onClick={() => showDialog(<Accept {...{request, collection}}/>)}>
      {request.node ? `${t.invitation.review}…` : t.members.sameCode}
    </Button>}
    <Button onClick={() => showDecline([request])}>{t.members.decline}</Button>
  </RequestNote>;
}

type Selection = {keyId?: string; organisation?: string; record?: OwnRecord};

/** Shows the requests that the user can answer, or only the selected ones. */
export function JoinRequests({keyId, organisation, record}: Selection) {
  const isShown = (one: JoinRequest) => isForMe(one) && (!keyId || one.wallet === keyId) &&
    (!organisation || one.organisation === organisation) && (!record || one.name === record.key);
  const [limit, setLimit] = useState(SHOWN_AT_FIRST);
  const query = useQuery([":attention", "wallets"], () => listJoinRequests(client));
  return <Loaded query={{...query, data: query.data?.filter(isShown)}}>{(requests) => <>
    {keyId && !requests.length && <Note kind="lock" title={
      query.data!.some(({wallet}) => wallet === keyId) ? t.organisations.forOthers
        : t.members.requestEnded}/>}
    {requests.slice(0, limit).map((request) =>
      <JoinNote key={request.code} request={request} collection={record?.collection}/>)}
    {requests.length > limit && <Note kind="lock" title={t.members.requests(requests.length)}
      buttons={<>
        <Button onClick={() => setLimit(Infinity)}>{t.members.showAll}</Button>
        <Button onClick={() => showDecline(requests)}>{t.members.declineAll}</Button>
      </>}/>}
  </>}</Loaded>;
}

/** The sender has chosen the name in the token, so the page shows that of the wallet instead. */
async function readKeyRequest(token: string) {
  const request = await readJoinRequest(token).catch(() => undefined);
  const {sub, aud} = request ? readToken(token, "wallet+jwt").payload : {sub: "", aud: ""};
  if (!request || aud !== network.value.id || !members.value.has(sub))
    throw new Error(t.members.damagedLink);
  const owner = await client.member(sub);
  return {request, owner: {...owner, listedRoles: owner.roles}};
}

export function KeyRequest({token}: {token: string}) {
  const query = useQuery(["wallets"], () => readKeyRequest(token));
  return <Loaded query={query}>{({request, owner}) => owner.kid === request.wallet
    ? <Note kind="lock" title={t.members.requestEnded}/>
    : <RequestNote title={t.members.asksForKey(nameMember(owner.id))} request={request}>
      <Button class="main" onClick={() => showDialog(<NewKeySheet member={owner} token={token}/>)}>
        {t.members.sameCode}
      </Button>
    </RequestNote>}
  </Loaded>;
}
