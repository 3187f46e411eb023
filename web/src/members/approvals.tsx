// SPDX-License-Identifier: Apache-2.0
import type {Action, OpenChange} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {admins, hasRole} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkTo} from "../state/router";
import {t} from "../texts";
import {formatTime} from "../texts/format";
import {Button, Heading, Meter, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {RecordBadge} from "../widgets/values";
import {ChangePage, useOpenChanges} from "./change";
import {nameWithOrganisation, neededApprovals, showInvitation} from "./common";
import {describeActions, findLeading, titleChange} from "./describe_actions";
import {type EndedChange, listEndedChanges} from "./ended_changes";
import {joinChanges} from "./joined_changes";

type ItemProps = {id: string; actions: Action[]; iat: number; proposer: string; children: Children};

function Item({id, actions, iat, proposer, children}: ItemProps) {
  const first = useQuery([], () => describeActions([actions[findLeading(actions)]])).data?.[0];
  return <li>
    <div>
      <h3><a href={linkTo("approvals", id)}>
        {first ? titleChange(first, actions.length) : id.slice(0, 12)}
      </a></h3>
      <p class="under">
        {t.members.proposedBy(nameWithOrganisation(proposer), formatTime(iat))}{" "}
        <RecordBadge collection="changes" id={id}/>
      </p>
    </div>
    {children}
  </li>;
}

const OpenItem = ({proposer, approvals, needed, ...change}: OpenChange) =>
  <Item {...change} proposer={proposer.wallet}>
    <Meter count={approvals.length} max={needed}>{t.members.count(approvals.length, needed)}</Meter>
    <div class="buttons">{change.can_approve
      ? <Button href={linkTo("approvals", change.id)}>{t.members.look}</Button>
      : <span class="pill">{t.members.waits}</span>}
    </div>
  </Item>;

const EndedItem = (change: EndedChange) => <Item {...change}>
  <span/><div class="buttons"><span class="pill">{t.members.ends[change.end]}</span></div>
</Item>;

function Overview() {
  const open = useOpenChanges();
  const ended = useQuery(["changes"], listEndedChanges).data ?? [];
  const isAlone = admins.value.length === 1;
  const invite = <Button class="main" onClick={showInvitation}>{t.members.invite}</Button>;
  return <>
    <Heading title={t.navigation.approvals} under={isAlone ? t.members.oneAdmin
      : t.members.majority(neededApprovals.value, admins.value.length)}/>
    {isAlone && hasRole("admin") &&
      <Note kind="warn" title={t.members.theft} buttons={invite}>{t.members.inviteAdmins}</Note>}
    <section>
      <h2>{t.members.open}</h2>
      <Loaded query={open}>{(changes) => changes.length
        ? <ul class="votes">
          {joinChanges(changes).map((change) => <OpenItem key={change.id} {...change}/>)}
        </ul>
        : <p class="under">{t.members.nothingWaits}</p>}
      </Loaded>
    </section>
    <section hidden={!ended.length}>
      <h2>{t.members.ended}</h2>
      <ul class="votes">{ended.map((change) => <EndedItem key={change.id} {...change}/>)}</ul>
    </section>
  </>;
}

export const ApprovalsPage = ({args: [id]}: PageProps) => id ? <ChangePage id={id}/> : <Overview/>;
