// SPDX-License-Identifier: Apache-2.0
// #members, and the links that people send to an admin: #members/join/KEY and #members/key/TOKEN.
import {unwrapToken} from "jotchain";
import {useState} from "preact/hooks";
import {downloadTable} from "../records/export";
import {ExportButton} from "../records/record_table";
import {
  type Participant, findOrganisation, hasRole, isManager, me, nameOrganisation, organisations,
} from "../state/network";
import type {PageProps} from "../state/router";
import {t} from "../texts";
import "../texts/en/forms";
import {fold} from "../texts/format";
import {Avatar, Button, Empty, Heading, Icon, Note} from "../ui/basics";
import {Pager} from "../ui/table";
import {showDialog} from "../widgets/dialog";
import {HeldKey} from "../widgets/held_keys";
import {Affiliation, RecordBadge, listAdmins} from "../widgets/values";
import {
  TerminalNote, findInvitingOrganisation, mayAdminister, mayManage, nameMember, showInvitation,
  showStaffInvitation, sortedMembers,
} from "./common";
import {InvitePage} from "./invite_page";
import {Admission} from "./namesakes";
import {JoinRequests, KeyRequest, linkToProposal} from "./requests";
import {describeDuties, describeReading, describeRoles, isReading} from "./roles";
import {MemberSheet, RestoreSheet} from "./sheets";
import {StaffSheet} from "./staff_sheets";

const PAGE_ROWS = 25;

/** Admins change only the network roles of staff. */
const mayChange = ({organisation, revoked}: Participant) =>
  mayManage(organisation) || (mayAdminister() && !(organisation && revoked));

function describeStanding({id, roles, revoked, organisation}: Participant) {
  if (findOrganisation(organisation)?.suspended) return t.organisations.suspended;
  if (revoked) return t.members.revoked;
  if (!isManager(organisation, id)) return describeDuties(roles);
  return t.organisations.manager + (roles.every(isReading) ? "" : `, ${describeDuties(roles)}`);
}

function MemberRow({member, showsOrganisation}: {member: Participant; showsOrganisation: boolean}) {
  const {id, roles, revoked, organisation} = member;
  const name = nameMember(id);
  const label = revoked ? t.members.restore : t.members.change;
  const Dialog = revoked ? RestoreSheet : organisation ? StaffSheet : MemberSheet;
  const open = () => showDialog(<Dialog member={member}/>);
  return <tr class={revoked ? "absent" : undefined}>
    <th scope="row"><span class="row">
      <span class="wide"><Avatar name={name}/></span><b title={id}>{name}</b>
      {showsOrganisation && <Affiliation id={organisation}/>}
      <HeldKey held={member.held} name={member.name}/>
      {id === me.value?.id && <span class="pill">{t.members.you}</span>}
      {linkToProposal(id) ?? <RecordBadge collection="wallets" id={id}/>}
    </span><Admission id={id}/></th>
    <td>{describeStanding(member)}</td>
    <td class="wide">{!revoked && describeReading(roles)}</td>
    <td>
      {mayChange(member) && <Button label={`${label}: ${name}`} onClick={open}>{label}</Button>}
    </td>
  </tr>;
}

const exportMembers = (members: Participant[]) => downloadTable("members", [
  ["id", "name", "roles", "revoked", "organisation"],
  ...members.map(({id, name, roles, revoked, organisation = ""}) =>
    [id, name, roles.join(" "), String(!!revoked), organisation]),
].map((row) => organisations.value.size > 0 ? row : row.slice(0, -1)), "csv");

/** With `organisation`, it lists only its staff. */
export function MemberTable({organisation}: {organisation?: string}) {
  const [{search, offset}, setView] = useState({search: "", offset: 0});
  const searchFor = (search: string) => setView({search, offset: 0});
  const wanted = fold(search.trim());
  const found = sortedMembers.value
    .filter((member) => !organisation || member.organisation === organisation)
    .filter(({id, name, roles, organisation: own = ""}) => id === search ||
      fold(`${name} ${describeRoles(roles)} ${nameOrganisation(own)}`).includes(wanted));
  return <>
    <div class="tools"><div class="search">
      <Icon name="search"/>
      <input type="search" aria-label={t.members.search} placeholder={t.members.search}
        value={search} onInput={(event) => searchFor(event.currentTarget.value)}/>
    </div><ExportButton run={() => exportMembers(found)}/></div>
    <table class="members" hidden={!found.length}>
      <thead><tr>
        <th>{t.members.name}</th><th>{t.members.roles}</th><th class="wide">{t.members.mayRead}</th>
        <td/>
      </tr></thead>
      <tbody>{found.slice(offset, offset + PAGE_ROWS).map((member) =>
        <MemberRow key={member.id} member={member} showsOrganisation={!organisation}/>)}
      </tbody>
    </table>
    {found.length ? <Pager offset={offset} total={found.length} size={PAGE_ROWS}
      onMove={(offset) => setView({search, offset})}/>
      : <Empty icon="search" title={t.common.nothingFound}
        buttons={<Button onClick={() => searchFor("")}>{t.table.clear}</Button>}/>}
  </>;
}

function Requests({args: [kind, pasted = ""]}: PageProps) {
  const value = unwrapToken(pasted);
  if (hasRole("admin") || (kind !== "key" && isManager(me.value?.organisation)))
    return kind === "key" ? <KeyRequest token={value}/> : <JoinRequests keyId={value}/>;
  if (!kind) return null;
  const signIn = !me.value && <Button href="#sign-in">{t.common.signIn}</Button>;
  const title = kind !== "key" && organisations.value.size > 0 ? t.organisations.forOthers
    : t.members.onlyAdmins(listAdmins());
  return <Note kind="lock" title={title} buttons={signIn}/>;
}

function InviteButton() {
  const own = findInvitingOrganisation();
  const invite = own && isManager(own) ? () => showStaffInvitation(own)
    : hasRole("admin") && showInvitation;
  if (!invite) return null;
  return <Button class="main" icon="plus" onClick={invite}>{t.members.invite}</Button>;
}

const Overview = ({args}: PageProps) => <>
  <Heading title={t.navigation.members}><InviteButton/></Heading>
  <TerminalNote/>
  <Requests args={args}/>
  <MemberTable/>
</>;

export const MembersPage = ({args}: PageProps) => args[0] === "invite"
  ? <InvitePage args={args}/> : <Overview args={args}/>;
