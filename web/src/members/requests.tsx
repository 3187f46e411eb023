// SPDX-License-Identifier: Apache-2.0
// Requests to join and for a new key.  Their codes are computed here, from the signed tokens.
import {listJoinRequests, readJoinRequest, readToken} from "jotchain";
import type {JoinRequest} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";
import {findChange} from "../state/changes";
import {attention, members, network} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {Button, Loaded, Note} from "../ui/basics";
import {Sheet, showDialog} from "../ui/sheet";
import {RecordBadge} from "../ui/values";
import {mayAdminister, nameMember} from "./common";
import {showInvisible} from "./names";
import {AdmitSheet, NewKeySheet} from "./sheets";

/** Anyone can send requests, and they must not fill the page. */
const SHOWN_AT_FIRST = 3;

/** Returns a link to the open change that names this wallet or token, if there is one. */
export function linkToProposal(subject: string) {
  const change = attention.value.changes.find(({actions}) =>
    actions.some(({wallet, token}) => wallet === subject || token === subject));
  return change &&
    <a class="pill" data-kind="warn" href={linkTo("approvals", change.id)}>{t.members.proposed}</a>;
}

type NoteProps = {title: string; request: JoinRequest; children: Children};

function RequestNote({title, request: {code, token, wallet}, children}: NoteProps) {
  const buttons = findChange("wallets", wallet)?.state.value === "waiting"
    ? <RecordBadge collection="wallets" id={wallet}/>
    : linkToProposal(token) ?? (mayAdminister() && children);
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

const JoinNote = ({request}: {request: JoinRequest}) =>
  <RequestNote title={t.members.asksToJoin(showInvisible(request.name))} request={request}>
    <Button class="main" onClick={() => showDialog(<AdmitSheet request={request}/>)}>
      {t.members.sameCode}
    </Button>
    <Button onClick={() => showDecline([request])}>{t.members.decline}</Button>
  </RequestNote>;

/** With `keyId`, it shows only the request of this key. */
export function JoinRequests({keyId}: {keyId?: string}) {
  const [limit, setLimit] = useState(SHOWN_AT_FIRST);
  const query = useQuery([":attention", "wallets"], async () =>
    (await listJoinRequests(client)).filter(({wallet}) => !keyId || wallet === keyId));
  return <Loaded query={query}>{(requests) => <>
    {keyId && !requests.length && <Note kind="lock" title={t.members.requestEnded}/>}
    {requests.slice(0, limit).map((request) => <JoinNote key={request.code} request={request}/>)}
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
  return {request, owner: await client.member(sub)};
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
