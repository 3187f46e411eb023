// SPDX-License-Identifier: Apache-2.0
// The dialogs in which an admin invites, admits and changes an organisation.
import {registerWallet, setRoles} from "jotchain";
import type {JoinRequest, Organisation} from "jotchain/types";
import {useState} from "preact/hooks";
import {findOrganisation, network, organisations, status} from "../state/network";
import {linkToInvitation} from "../state/router";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/invitation";
import {labelOf} from "../texts/format";
import {isValidName, showInvisible, simplifyName} from "../texts/names";
import {Copyable, Facts, Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Sheet} from "../widgets/sheet";
import {SharedLink, isOrganisationId, showOrganisation} from "./common";
import {linkToNewOrganisation} from "./nodes";
import {
  compareRoles,
  describeAppointing,
  describeNetworkStaff,
  listNetworkStaff,
  listReadersOf,
  listRoleGuards,
  saveForOrganisation,
} from "./organisations";
import {RoleGroup, readChosenRoles} from "./role_fields";
import {isImportant, isPowerful, listReadingRoles, listUsedRoles} from "./roles";
import {
  ApplicantFacts,
  DecisionSheet,
  type RequestProps,
  nameApplicant,
  saveForWallet,
} from "./sheets";

export type OrganisationProps = {organisation: Organisation};

export function InviteSheet() {
  const [id, setId] = useState("");
  const fault = findOrganisation(id)
    ? t.organisations.takenId
    : id && !isOrganisationId(id)
      ? t.organisations.wrongId
      : "";
  return (
    <Sheet title={t.organisations.invite} onSubmit={() => false}>
      <Note kind="warn" title={t.organisations.effects.getsEarlier} />
      {!id && <SharedLink link={linkToNewOrganisation()}>{t.invitation.send}</SharedLink>}
      {!id && status.value.listens_locally && !network.value.origin?.startsWith("https:") && (
        <Note kind="warn" title={t.invitation.noPeers} />
      )}
      <h3 class="after">{t.invitation.withoutNode}</h3>
      <Field label={t.organisations.id} hint={t.organisations.idHint} error={fault}>
        {(control) => (
          <input
            {...control}
            value={id}
            autocomplete="off"
            autocapitalize="off"
            spellcheck={false}
            onInput={(event) => setId(event.currentTarget.value)}
          />
        )}
      </Field>
      {id && !fault && (
        <SharedLink link={linkToInvitation({organisation: id, post: "first_manager"})}>
          {t.organisations.invitation}
        </SharedLink>
      )}
    </Sheet>
  );
}

function GrantFields({chosen}: {chosen: string[]}) {
  const everyday = listUsedRoles().filter((role) => !isPowerful(role));
  const needless = listReadersOf(({privacy}) => privacy !== "readers");
  return (
    <>
      <RoleGroup
        title={t.organisations.grants}
        hint={t.organisations.grantsHint}
        roles={everyday}
        chosen={chosen}
      />
      <RoleGroup
        title={t.organisations.commonValues}
        hint={t.organisations.commonHint}
        roles={listReadingRoles().filter(
          (role) => !needless.includes(role) || chosen.includes(role),
        )}
        chosen={chosen}
      />
    </>
  );
}

/** Says why the admins cannot create the organisation of a request, or returns nothing. */
export function findCreationFault({post, organisation, organisation_name: name}: JoinRequest) {
  if (post === "first_manager" && findOrganisation(organisation)) return t.organisations.takenId;
  const isTaken =
    name !== undefined &&
    [...organisations.value.values()].some((one) => simplifyName(one.name) === simplifyName(name));
  return isTaken ? t.invitation.takenName : undefined;
}

/** The new node does not run yet.  Until three others do, the network would depend on it. */
function NodeRolesField() {
  const isSafe = status.value.survival?.gaps.every((gap) => gap !== "mining" && gap !== "finality");
  return (
    <fieldset class="roles">
      <legend>{t.invitation.node}</legend>
      <label class="tickbox">
        <input type="checkbox" name="promote" defaultChecked={isSafe} />
        <span>
          {t.invitation.promote} <small>{t.invitation[isSafe ? "safe" : "early"]}</small>
        </span>
      </label>
    </fieldset>
  );
}

export function CreateSheet({request}: RequestProps) {
  const {token, wallet, node, organisation: id = "", organisation_name: given} = request;
  function submit(form: HTMLFormElement) {
    const data = new FormData(form);
    const name = node ? given! : String(data.get("name")).trim();
    if (!isValidName(name)) throw new Error(t.organisations.wrongName);
    const roles = readChosenRoles(form).toSorted();
    const guards = listRoleGuards(id!, roles);
    const forNode = node
      ? [registerWallet(node.token, data.has("promote") ? ["miner", "witness"] : [])]
      : [];
    return saveForWallet(
      wallet,
      [{action: "organisation.create", id, name, roles, token}, ...forNode, ...guards],
      t.organisations.titles.create(name),
    );
  }
  return (
    <DecisionSheet
      title={t.organisations.titles.create(node ? showInvisible(given!) : id)}
      label={node ? t.invitation.admit : t.members.admit}
      text={t.organisations.effects.create}
      needsApproval
      onSubmit={submit}
    >
      {node ? (
        <>
          <Facts
            rows={[
              [t.organisations.id, id],
              [t.organisations.manager, nameApplicant(request)],
              [t.invitation.node, showInvisible(node.name)],
            ]}
          />
          <p class="after">{t.members.compare}</p>
        </>
      ) : (
        <p>
          {t.organisations.manager}: <b>{nameApplicant(request)}</b>
        </p>
      )}
      <ApplicantFacts request={request} />
      {!node && (
        <Field label={t.organisations.name} hint={t.account.nameHint}>
          {(control) => (
            <input
              {...control}
              name="name"
              required
              autocomplete="off"
              defaultValue={labelOf(id)}
            />
          )}
        </Field>
      )}
      <GrantFields chosen={[]} />
      {node && <NodeRolesField />}
      <Note kind="warn" title={t.organisations.effects.getsEarlier} />
    </DecisionSheet>
  );
}

export function GrantSheet({organisation: {id, roles}}: OrganisationProps) {
  async function submit(form: HTMLFormElement, title: string) {
    const {give, take} = compareRoles(form, roles);
    const action = {action: "organisation.grant", organisation: id, give, take};
    if (give.length + take.length > 0) await saveForOrganisation(id, action, title);
  }
  return (
    <DecisionSheet
      title={t.organisations.titles.grant(showOrganisation(id))}
      needsApproval
      text={t.organisations.effects.grant}
      label={t.common.save}
      onSubmit={submit}
    >
      <GrantFields chosen={roles} />
    </DecisionSheet>
  );
}

export function SuspendSheet({organisation: {id}}: OrganisationProps) {
  const staff = listNetworkStaff(id);
  const actions = [
    ...staff.map((one) => setRoles(one.id, {take: one.roles.filter(isImportant)})),
    {action: "organisation.suspend", organisation: id},
  ];
  return (
    <DecisionSheet
      title={t.organisations.titles.suspend(showOrganisation(id))}
      needsApproval
      text={t.organisations.effects.suspend}
      label={t.organisations.suspend}
      isDangerous
      onSubmit={(_, title) => saveForOrganisation(id, actions, title)}
    >
      {staff.length > 0 && (
        <Note kind="warn" title={describeNetworkStaff(staff)}>
          {t.organisations.losesNetworkRoles}
        </Note>
      )}
    </DecisionSheet>
  );
}

export function ResumeSheet({organisation: {id, left, suspended}}: OrganisationProps) {
  function submit(form: HTMLFormElement, title: string) {
    const consent = left && {token: String(new FormData(form).get("token")).replace(/\s/g, "")};
    return saveForOrganisation(
      id,
      {action: "organisation.resume", organisation: id, ...consent},
      title,
    );
  }
  return (
    <DecisionSheet
      title={t.organisations.titles.resume(showOrganisation(id))}
      needsApproval
      text={t.organisations.effects.resume}
      label={t.organisations.resume}
      onSubmit={submit}
    >
      {left && (
        <>
          <p>{t.organisations.hasLeft}</p>
          <Copyable
            text={
              `jotchain wallet token --network ${network.value.id} ` +
              `--organisation ${id} --resume ${suspended}`
            }
          />
          <Field label={t.organisations.managerToken}>
            {(control) => (
              <textarea {...control} name="token" required maxLength={4096} spellcheck={false} />
            )}
          </Field>
        </>
      )}
    </DecisionSheet>
  );
}

export const InviteManagerSheet = ({organisation: {id}}: OrganisationProps) => (
  <Sheet title={t.organisations.appoint}>
    <Note kind="warn" title={describeAppointing()} />
    <SharedLink link={linkToInvitation({organisation: id, post: "manager"})}>
      {t.organisations.appointAdvice}
    </SharedLink>
  </Sheet>
);

export function AppointSheet({request}: RequestProps) {
  const {token, wallet, organisation = ""} = request;
  return (
    <DecisionSheet
      label={t.organisations.appoint}
      needsApproval
      isDangerous
      title={t.organisations.titles.appoint(nameApplicant(request), showOrganisation(organisation))}
      text={describeAppointing()}
      onSubmit={(_, title) =>
        saveForWallet(wallet, {action: "organisation.appoint", organisation, token}, title)
      }
    >
      <ApplicantFacts request={request} />
    </DecisionSheet>
  );
}
