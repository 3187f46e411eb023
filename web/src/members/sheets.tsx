// SPDX-License-Identifier: Apache-2.0
// The dialogs in which an admin changes a member.
import {registerWallet, restoreWallet, revokeWallet, setKey, setRoles} from "jotchain";
import type {Action, JoinRequest} from "jotchain/types";
import {save} from "../state/changes";
import type {Member} from "../state/network";
import {navigate} from "../state/router";
import {t} from "../texts";
import {Button, Facts, Note} from "../ui/basics";
import {Sheet, showDialog} from "../ui/sheet";
import {NameWarning, SharedLink, nameMember, neededApprovals} from "./common";
import {showInvisible} from "./names";
import {
  RoleFields, describeDuties, describeReading, isImportant, isPowerful, readChosenRoles,
} from "./roles";

type MemberProps = {member: Member};

const saveForWallet = (key: string, actions: Action | Action[], title: string) =>
  save(actions, {title, link: "#members", records: [{collection: "wallets", key}]});

const MemberFacts = ({member: {id, roles}}: MemberProps) => <Facts rows={[
  [t.members.roles, describeDuties(roles)], [t.members.mayRead, describeReading(roles)],
  [t.labels.id, <code>{id}</code>]]}/>;

type ConfirmProps = MemberProps & {
  title: string; text: string; label: string; needsApproval: boolean; actions: Action[];
  isDangerous?: boolean;
};

function ConfirmSheet({member, text, label, needsApproval, actions, ...sheet}: ConfirmProps) {
  const others = needsApproval ? neededApprovals.value - 1 : 0;
  async function submit() {
    await saveForWallet(member.id, actions, sheet.title);
    navigate("#members");
  }
  return <Sheet {...sheet} action={others ? t.members.propose : label} onSubmit={submit}>
    <MemberFacts member={member}/>
    <p class="after">{text}</p>
    <p>{others ? t.members.othersApprove(others) : t.members.atOnce}</p>
  </Sheet>;
}

const RevokeSheet = ({member}: MemberProps) => <ConfirmSheet member={member} isDangerous
  title={t.members.titles.revoke(nameMember(member.id))} text={t.members.effects.revoke}
  label={t.members.revoke} needsApproval={member.roles.some(isImportant)}
  actions={[revokeWallet(member.id)]}/>;

export const RestoreSheet = ({member}: MemberProps) => <ConfirmSheet member={member} needsApproval
  title={t.members.titles.restore(nameMember(member.id))} text={t.members.effects.restore}
  label={t.members.restore} actions={[restoreWallet(member.id)]}/>;

/** A revoked wallet is reinstated in the same transaction, so its old key is never valid again. */
export const NewKeySheet = ({member, token}: MemberProps & {token: string}) => <ConfirmSheet
  member={member} needsApproval isDangerous title={t.members.titles.setKey(nameMember(member.id))}
  text={`${t.members.effects.setKey} ${member.revoked ? t.members.alsoRestored : ""}`}
  label={t.members.replaceKey}
  actions={[...member.revoked ? [restoreWallet(member.id)] : [], setKey(member.id, token)]}/>;

const LostKeySheet = ({member}: MemberProps) =>
  <Sheet title={t.members.titles.setKey(nameMember(member.id))}>
    <Note kind="warn" title={t.members.revokeFirst}/>
    <SharedLink link="#welcome/lost">{t.members.lostAdvice}</SharedLink>
  </Sheet>;

/** What one admin may do alone does not wait for the approval of the rest. */
async function saveRoles({id, roles}: Member, wanted: string[]) {
  const title = t.members.titles.setRoles(nameMember(id));
  const hasOthers = neededApprovals.value > 1;
  for (const isProposed of [true, false]) {
    const give = wanted.filter((role) =>
      !roles.includes(role) && (hasOthers && isPowerful(role)) === isProposed);
    const take = roles.filter((role) =>
      !wanted.includes(role) && (hasOthers && isImportant(role)) === isProposed);
    if (give.length + take.length > 0) await saveForWallet(id, setRoles(id, {give, take}), title);
  }
}

export const MemberSheet = ({member}: MemberProps) =>
  <Sheet title={nameMember(member.id)} action={t.common.save}
    onSubmit={(form) => saveRoles(member, readChosenRoles(form))}>
    <RoleFields chosen={member.roles}/>
    <div class="buttons">
      <Button onClick={() => showDialog(<LostKeySheet member={member}/>)}>
        {t.members.lostKey}…
      </Button>
      <Button class="danger" onClick={() => showDialog(<RevokeSheet member={member}/>)}>
        {t.members.revoke}…
      </Button>
    </div>
  </Sheet>;

export function AdmitSheet({request: {name, code, token, wallet}}: {request: JoinRequest}) {
  const title = t.members.titles.admit(showInvisible(name));
  async function submit(form: HTMLFormElement) {
    await saveForWallet(wallet, registerWallet(token, readChosenRoles(form)), title);
    navigate("#members");
  }
  return <Sheet title={title} action={t.members.admit} onSubmit={submit}>
    <NameWarning name={name} wallet={wallet}/>
    <p class="big field"><code>{code}</code></p>
    <RoleFields chosen={[]}/>
  </Sheet>;
}
