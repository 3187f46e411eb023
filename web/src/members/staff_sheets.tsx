// SPDX-License-Identifier: Apache-2.0
// The dialogs in which a manager admits and changes the staff.
import {setRoles} from "jotchain";
import type {Action, Appointment} from "jotchain/types";
import {ArchiveOffer} from "../records/statement";
import {
  NETWORK_ROLES,
  type Participant,
  findOrganisation,
  isManager,
  status,
} from "../state/network";
import {t} from "../texts";
import {Button, Facts, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {isServiceAccount} from "../widgets/held_keys";
import {Sheet} from "../widgets/sheet";
import type {OrganisationProps} from "./admin_sheets";
import {mayAdminister, mayManage, nameMember, showOrganisation} from "./common";
import {Admission} from "./namesakes";
import {
  compareRoles,
  describeNetworkStaff,
  hasSafeguards,
  listNetworkStaff,
  listStaffRoles,
  saveForOrganisation,
} from "./organisations";
import {useRecordChoice} from "./record_choice";
import {RoleFields, readChosenRoles} from "./role_fields";
import {isImportant} from "./roles";
import {
  ApplicantFacts,
  DecisionSheet,
  type MemberProps,
  type RequestProps,
  RevokeSheet,
  leaveRequest,
  nameApplicant,
  saveForWallet,
} from "./sheets";

type FieldsProps = {
  organisation?: string;
  chosen: string[];
  hasNetworkRoles?: boolean;
  isNewcomer?: boolean;
  isServer?: boolean;
};

/** A manager can also take a role that is no longer granted. */
function StaffRoleFields({organisation, chosen, hasNetworkRoles, ...rest}: FieldsProps) {
  const ofManager = [...listStaffRoles(organisation), ...chosen].filter((one) => !isImportant(one));
  const offered = [
    ...(mayManage(organisation) ? new Set(ofManager.toSorted()) : []),
    ...(hasNetworkRoles ? NETWORK_ROLES : []),
  ];
  return <RoleFields {...{chosen, offered}} {...rest} />;
}

export function AdmitStaffSheet({request, collection}: RequestProps) {
  const {token, wallet, organisation, registered} = request;
  const title = t.members.titles.admit(nameApplicant(request));
  const granted = findOrganisation(organisation)?.roles ?? [];
  const record = useRecordChoice(registered ? undefined : request.name, collection);
  const wanted = (registered ?? record.chosen)?.roles ?? [];
  async function submit(form: HTMLFormElement) {
    const roles = readChosenRoles(form).toSorted();
    const linking = await record.makeActions(wallet);
    await saveForWallet(wallet, [{action: "staff.add", token, roles}, ...linking], title);
    leaveRequest();
  }
  return (
    <Sheet title={title} action={t.members.admit} onSubmit={submit} isBlocked={record.isLoading}>
      <ApplicantFacts request={request} />
      {record.field}
      <StaffRoleFields
        key={record.chosen?.collection}
        organisation={organisation}
        chosen={wanted.filter((role) => granted.includes(role))}
        isNewcomer={!registered}
      />
    </Sheet>
  );
}

/** The actions of a manager cannot be part of a change, so the network roles are saved apart. */
async function saveStaff({id, organisation, listedRoles}: Participant, form: HTMLFormElement) {
  const title = t.members.titles.setRoles(nameMember(id));
  const {give, take} = compareRoles(form, listedRoles);
  const select = (ofNetwork: boolean) => ({
    give: give.filter((role) => isImportant(role) === ofNetwork),
    take: take.filter((role) => isImportant(role) === ofNetwork),
  });
  const changesRoles = (ofNetwork: boolean) => Object.values(select(ofNetwork)).flat().length > 0;
  const manager = new FormData(form).has("manager");
  const actions: Action[] = [];
  if (changesRoles(false)) actions.push({action: "staff.set_roles", wallet: id, ...select(false)});
  if (mayManage(organisation) && manager !== isManager(organisation, id))
    actions.push({action: "staff.set_manager", wallet: id, manager});
  if (actions.length > 0) await saveForWallet(id, actions, title);
  if (changesRoles(true)) await saveForWallet(id, setRoles(id, select(true)), title);
}

const ManagerField = ({member: {id, organisation}}: MemberProps) => (
  <fieldset class="roles">
    <legend>{t.organisations.one}</legend>
    <label class="tickbox">
      <input type="checkbox" name="manager" defaultChecked={isManager(organisation, id)} />
      <span>
        {t.organisations.manager} <small>{t.organisations.managerHint}</small>
      </span>
    </label>
  </fieldset>
);

/** Says why the button cannot work yet. */
const BlockedSheet = ({title, staff}: {title: string; staff: Participant[]}) => (
  <Sheet title={title}>
    <Note kind="warn" title={describeNetworkStaff(staff)}>
      {t.organisations.adminsFirst}
    </Note>
  </Sheet>
);

const showRevoke = (member: Participant) =>
  showDialog(
    member.roles.some(isImportant) ? (
      <BlockedSheet title={t.members.titles.revoke(nameMember(member.id))} staff={[member]} />
    ) : (
      <RevokeSheet member={member} />
    ),
  );

/** The node would no longer sign for a manager or an admin.  Such a right can still be taken. */
const needsOwnKey = ({id, held, organisation, roles}: Participant) =>
  held && !isManager(organisation, id) && !roles.some(isImportant);

export const StaffSheet = ({member}: MemberProps) => (
  <Sheet
    title={nameMember(member.id)}
    action={t.common.save}
    onSubmit={(form) => saveStaff(member, form)}
  >
    <Admission id={member.id} />
    <StaffRoleFields
      organisation={member.organisation}
      chosen={member.listedRoles}
      hasNetworkRoles={mayAdminister() && !needsOwnKey(member)}
      isServer={member.id === status.value.wallet}
    />
    {mayManage(member.organisation) ? (
      <>
        {needsOwnKey(member) ? (
          <Note
            kind="lock"
            title={isServiceAccount(member) ? t.held.accountHint : t.members.isHeld}
          />
        ) : (
          <ManagerField member={member} />
        )}
        <div class="buttons">
          <Button class="danger" onClick={() => showRevoke(member)}>
            {t.members.revoke}…
          </Button>
        </div>
        {!member.held && <p class="under after">{t.organisations.lostKey}</p>}
      </>
    ) : (
      <p class="under">{t.organisations.ownRoles(showOrganisation(member.organisation!))}</p>
    )}
  </Sheet>
);

export function LeaveSheet({organisation: {id}}: OrganisationProps) {
  const title = t.organisations.titles.leave(showOrganisation(id));
  const staff = listNetworkStaff(id);
  if (staff.length > 0 && !hasSafeguards()) return <BlockedSheet title={title} staff={staff} />;
  return (
    <DecisionSheet
      title={title}
      text={t.organisations.effects.leave}
      isDangerous
      label={t.organisations.leave}
      onSubmit={() => saveForOrganisation(id, {action: "organisation.leave"}, title)}
    >
      <ArchiveOffer />
      {staff.length > 0 && (
        <Note kind="warn" title={describeNetworkStaff(staff)}>
          {t.organisations.leaveNetworkRoles}
        </Note>
      )}
    </DecisionSheet>
  );
}

type ConfirmProps = OrganisationProps & {appointment: Appointment};

export const ConfirmSheet = ({
  organisation: {id},
  appointment: {manager, number},
}: ConfirmProps) => (
  <DecisionSheet
    title={t.organisations.titles.confirm(nameMember(manager))}
    isDangerous
    text={t.organisations.confirmAdvice}
    label={t.organisations.confirm}
    onSubmit={(_, title) =>
      saveForOrganisation(id, {action: "organisation.confirm", appointment: number}, title)
    }
  >
    <Facts
      rows={[
        [t.members.name, nameMember(manager)],
        [t.labels.id, <code>{manager}</code>],
      ]}
    />
  </DecisionSheet>
);

export const RejectSheet = ({organisation: {id}, appointment: {manager, number}}: ConfirmProps) => (
  <DecisionSheet
    title={t.organisations.titles.reject(nameMember(manager))}
    text={t.organisations.effects.reject}
    label={t.organisations.reject}
    onSubmit={(_, title) =>
      saveForOrganisation(id, {action: "organisation.cancel", appointment: number}, title)
    }
  />
);

export const TakeOfficeSheet = ({organisation: {id}}: OrganisationProps) => (
  <DecisionSheet
    title={t.organisations.titles.takeOffice(showOrganisation(id))}
    text={t.organisations.adoptAdvice}
    label={t.organisations.takeOffice}
    onSubmit={(_, title) =>
      saveForOrganisation(id, {action: "organisation.accept", organisation: id}, title)
    }
  />
);
