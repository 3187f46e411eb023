// SPDX-License-Identifier: Apache-2.0
// The dialogs in which an admin changes a member.
import {registerWallet, restoreWallet, revokeWallet, setKey, setRoles} from "jotchain";
import type {Action, JoinRequest} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {save} from "../state/changes";
import {type Participant, members, organisations, status, welcome} from "../state/network";
import {linkTo, navigate, route} from "../state/router";
import {t} from "../texts";
import {showInvisible} from "../texts/names";
import {Button, Facts, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {HeldKey} from "../widgets/held_keys";
import {Sheet} from "../widgets/sheet";
import {NameWarning, SharedLink, nameMember, neededApprovals} from "./common";
import {Admission} from "./namesakes";
import {useRecordChoice} from "./record_choice";
import {RoleFields, readChosenRoles} from "./role_fields";
import {
  describeDuties, describeReading, isImportant, isPowerful, listGuardedRoles,
  } from "./roles";
import {SecondAdminNote} from "./second_admin";

export type MemberProps = {member: Participant};
/** `collection` is the table of the applicant's own record, if the page knows it. */
export type RequestProps = {request: JoinRequest; collection?: string};

export const saveForWallet = (key: string, actions: Action | Action[], title: string) =>
  save(actions, {title, link: "#members", records: [{collection: "wallets", key}]});

/** Removes a request that is answered from the address. */
export const leaveRequest = () =>
  route.value[0] === "members" && route.value[1] !== "invite" && navigate("#members");

const MemberFacts = ({member: {id, roles}}: MemberProps) => <Facts rows={[
  [t.members.roles, describeDuties(roles)], [t.members.mayRead, describeReading(roles)],
  [t.labels.id, <code>{id}</code>]]}/>;

type DecisionProps = {
  title: string; text: string; label: string; needsApproval?: boolean; isDangerous?: boolean;
  onSubmit: (form: HTMLFormElement, title: string) => Promise<unknown>; children?: Children;
};

/** Says what a change does, and whether it takes effect at once. */
export function DecisionSheet({text, label, needsApproval, children, ...sheet}: DecisionProps) {
  const others = needsApproval ? neededApprovals.value - 1 : 0;
  async function submit(form: HTMLFormElement) {
    await sheet.onSubmit(form, sheet.title);
    leaveRequest();
  }
  return <Sheet {...sheet} action={others ? t.members.propose : label} onSubmit={submit}>
    {children}
    <p class="after">{text}</p>
    <p>{others ? t.members.othersApprove(others) : t.members.atOnce}</p>
  </Sheet>;
}

type ConfirmProps = MemberProps & Omit<DecisionProps, "onSubmit"> & {actions: Action[]};

/** Each dialog for a revoked member reinstates it, with its roles. */
const ConfirmSheet = ({member, actions, ...sheet}: ConfirmProps) =>
  <DecisionSheet {...sheet} onSubmit={(_, title) => saveForWallet(member.id, actions, title)}>
    <Admission id={member.id}/>
    <MemberFacts member={member}/>
    <SecondAdminNote added={Number(!!member.revoked && member.roles.includes("admin"))}/>
  </DecisionSheet>;

export const RevokeSheet = ({member}: MemberProps) => <ConfirmSheet member={member} isDangerous
  title={t.members.titles.revoke(nameMember(member.id))} text={t.members.effects.revoke}
  label={t.members.revoke} needsApproval={member.roles.some(isImportant)}
  actions={[member.organisation ? {action: "staff.revoke", wallet: member.id}
    : revokeWallet(member.id)]}/>;

export const RestoreSheet = ({member}: MemberProps) => <ConfirmSheet member={member}
  title={t.members.titles.restore(nameMember(member.id))} text={t.members.effects.restore}
  label={t.members.restore} needsApproval={!member.organisation}
  actions={[member.organisation ? {action: "staff.restore", wallet: member.id}
    : restoreWallet(member.id)]}/>;

/** A revoked wallet is reinstated in the same transaction, so its old key is never valid again. */
export const NewKeySheet = ({member, token}: MemberProps & {token: string}) => <ConfirmSheet
  member={member} needsApproval isDangerous title={t.members.titles.setKey(nameMember(member.id))}
  text={`${t.members.effects.setKey} ${member.revoked ? t.members.alsoRestored : ""}`}
  label={t.members.replaceKey}
  actions={[...member.revoked ? [restoreWallet(member.id)] : [], setKey(member.id, token)]}/>;

const LostKeySheet = ({member}: MemberProps) =>
  <Sheet title={t.members.titles.setKey(nameMember(member.id))}>
    <Note kind="warn" title={t.members.revokeFirst}/>
    <SharedLink
      link={linkTo("welcome", "lost", ...welcome.value!.closed ? [member.id, member.name] : [])}>
      {t.members.lostAdvice}
    </SharedLink>
  </Sheet>;

/** What one admin may do alone does not wait for the approval of the rest. */
export async function saveRoles({id, roles}: Participant, wanted: string[]) {
  const title = t.members.titles.setRoles(nameMember(id));
  const hasOthers = neededApprovals.value > 1;
  const needsApproval = (role: string) => isPowerful(role) || listGuardedRoles().includes(role) ||
    [...organisations.value.values()].some((one) => one.roles.includes(role));
  for (const isProposed of [true, false]) {
    const give = wanted.filter((role) =>
      !roles.includes(role) && (hasOthers && needsApproval(role)) === isProposed);
    const take = roles.filter((role) =>
      !wanted.includes(role) && (hasOthers && isImportant(role)) === isProposed);
    if (give.length + take.length > 0) await saveForWallet(id, setRoles(id, {give, take}), title);
  }
}

/** The last admin, miner or witness cannot be revoked. */
function isIndispensable({id, roles}: Participant): boolean {
  const others = [...members.value.values()].filter((one) => one.id !== id && !one.revoked);
  return roles.filter(isImportant).some((role) => !others.some((one) => one.roles.includes(role)));
}

export const MemberSheet = ({member}: MemberProps) =>
  <Sheet title={nameMember(member.id)} action={t.common.save}
    onSubmit={(form) => saveRoles(member, readChosenRoles(form))}>
    <Admission id={member.id}/>
    <RoleFields chosen={member.roles} isServer={member.id === status.value.wallet}/>
    <div class="buttons">
      <Button onClick={() => showDialog(<LostKeySheet member={member}/>)}>
        {t.members.lostKey}…
      </Button>
      {!isIndispensable(member) &&
        <Button class="danger" onClick={() => showDialog(<RevokeSheet member={member}/>)}>
          {t.members.revoke}…
        </Button>}
    </div>
  </Sheet>;

/** An existing wallet keeps its name, whatever its request says. */
export const nameApplicant = ({name, registered}: JoinRequest) =>
  registered ? nameMember(registered.id) : showInvisible(name);

export const ApplicantFacts = ({request: {name, code, wallet, registered, held}}: RequestProps) => <>
  {held && <p><HeldKey held/></p>}
  {registered ? <Note kind="warn" title={t.organisations.isRegistered}/>
    : <NameWarning name={name} wallet={wallet}/>}
  <p class="big field"><code>{code}</code></p>
</>;

export function AdmitSheet({request, collection}: RequestProps) {
  const {name, token, wallet} = request;
  const title = t.members.titles.admit(showInvisible(name));
  const record = useRecordChoice(name, collection);
  async function submit(form: HTMLFormElement) {
    const roles = readChosenRoles(form);
    const linking = await record.makeActions(wallet);
    // A proposal cannot have the action of a contract, so the roles then follow by themselves.
    const isApart = linking.length > 0 && neededApprovals.value > 1;
    await saveForWallet(wallet, [registerWallet(token, isApart ? [] : roles), ...linking], title);
    if (isApart && roles.length > 0)
      await saveForWallet(wallet, setRoles(wallet, {give: roles, take: []}),
        t.members.titles.setRoles(showInvisible(name)));
    leaveRequest();
  }
  return <Sheet title={title} action={t.members.admit} onSubmit={submit}
    isBlocked={record.isLoading}>
    <ApplicantFacts request={request}/>
    {record.field}
    <RoleFields key={record.chosen?.collection} chosen={record.chosen?.roles ?? []} isNewcomer/>
  </Sheet>;
}
