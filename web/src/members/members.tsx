// SPDX-License-Identifier: Apache-2.0
// #members, and the links that people send to an admin: #members/join/KEY and #members/key/TOKEN.
import {unwrapToken} from "jotchain";
import {useState} from "preact/hooks";
import {downloadCsv} from "../records/export";
import {type Member, hasRole, me} from "../state/network";
import type {PageProps} from "../state/router";
import {t} from "../texts";
import {fold} from "../texts/format";
import {Avatar, Button, Empty, Heading, Icon, Note} from "../ui/basics";
import {ExportButton, Pager} from "../ui/record_table";
import {showDialog} from "../ui/sheet";
import {RecordBadge, listAdmins} from "../ui/values";
import {TerminalNote, mayAdminister, nameMember, showInvitation, sortedMembers} from "./common";
import {JoinRequests, KeyRequest, linkToProposal} from "./requests";
import {describeDuties, describeReading, describeRoles} from "./roles";
import {MemberSheet, RestoreSheet} from "./sheets";

const PAGE_ROWS = 25;

function MemberRow({member}: {member: Member}) {
  const {id, roles, revoked} = member;
  const name = nameMember(id);
  const label = revoked ? t.members.restore : t.members.change;
  const open = () =>
    showDialog(revoked ? <RestoreSheet member={member}/> : <MemberSheet member={member}/>);
  return <tr class={revoked ? "absent" : undefined}>
    <th scope="row"><span class="row">
      <span class="wide"><Avatar name={name}/></span><b title={id}>{name}</b>
      {id === me.value?.id && <span class="pill">{t.members.you}</span>}
      {linkToProposal(id) ?? <RecordBadge collection="wallets" id={id}/>}
    </span></th>
    <td>{revoked ? t.members.revoked : describeDuties(roles)}</td>
    <td class="wide">{!revoked && describeReading(roles)}</td>
    <td>
      {mayAdminister() && <Button label={`${label}: ${name}`} onClick={open}>{label}</Button>}
    </td>
  </tr>;
}

const exportMembers = (members: Member[]) => downloadCsv("members.csv", [
  ["id", "name", "roles", "revoked"],
  ...members.map(({id, name, roles, revoked}) => [id, name, roles.join(" "), String(!!revoked)]),
]);

function MemberTable() {
  const [{search, offset}, setView] = useState({search: "", offset: 0});
  const searchFor = (search: string) => setView({search, offset: 0});
  const found = sortedMembers.value.filter(({id, name, roles}) => id === search ||
    fold(`${name} ${describeRoles(roles)}`).includes(fold(search.trim())));
  return <>
    <div class="tools"><div class="search">
      <Icon name="search"/>
      <input type="search" aria-label={t.members.search} placeholder={t.members.search}
        value={search} onInput={(event) => searchFor(event.currentTarget.value)}/>
    </div><ExportButton run={async () => exportMembers(found)}/></div>
    <table class="members" hidden={!found.length}>
      <thead><tr>
        <th>{t.members.name}</th><th>{t.members.roles}</th><th class="wide">{t.members.mayRead}</th>
        <td/>
      </tr></thead>
      <tbody>{found.slice(offset, offset + PAGE_ROWS).map((member) =>
        <MemberRow key={member.id} member={member}/>)}
      </tbody>
    </table>
    {found.length ? <Pager offset={offset} total={found.length} size={PAGE_ROWS}
      onMove={(offset) => setView({search, offset})}/>
      : <Empty icon="search" title={t.table.nothingFound}
        buttons={<Button onClick={() => searchFor("")}>{t.table.clear}</Button>}/>}
  </>;
}

function Requests({args: [kind, pasted = ""]}: PageProps) {
  const value = unwrapToken(pasted);
  if (hasRole("admin"))
    return kind === "key" ? <KeyRequest token={value}/> : <JoinRequests keyId={value}/>;
  if (!kind) return null;
  const signIn = !me.value && <Button href="#sign-in">{t.common.signIn}</Button>;
  return <Note kind="lock" title={t.members.onlyAdmins(listAdmins())} buttons={signIn}/>;
}

export const MembersPage = ({args}: PageProps) => <>
  <Heading title={t.navigation.members}>
    {hasRole("admin") &&
      <Button class="main" icon="plus" onClick={showInvitation}>{t.members.invite}</Button>}
  </Heading>
  <TerminalNote/>
  <Requests args={args}/>
  <MemberTable/>
</>;
