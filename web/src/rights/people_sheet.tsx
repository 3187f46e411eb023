// SPDX-License-Identifier: Apache-2.0
// The dialog that gives one role to people.  The admins give it to organisations and to those
// outside them, and a manager to the staff.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {Tick} from "../designer/controls";
import {
  mayAdminister,
  mayManage,
  nameMember,
  nameWithOrganisation,
  neededApprovals,
  showOrganisation,
  sortedMembers,
} from "../members/common";
import {saveForOrganisation} from "../members/organisations";
import {SwitchOffer} from "../members/protocol_switch";
import {saveForWallet, saveRoles} from "../members/sheets";
import {limitRoles} from "../members/role_limit";
import {type Participant, findOrganisation, organisations} from "../state/network";
import {t} from "../texts";
import {Sheet} from "../widgets/sheet";
import {PeopleWarnings} from "./warnings";

export const listPeople = (): Participant[] => sortedMembers.value.filter(({revoked}) => !revoked);

/** Says why the user cannot give or take the role, or returns "". */
function findObstacle({organisation, listedRoles}: Participant, role: string): string {
  const words = t.rights.people;
  if (organisation ? !mayManage(organisation) : !mayAdminister())
    return organisation ? words.byManager : words.byAdmin;
  if (listedRoles.includes(role)) return "";
  if (organisation && !findOrganisation(organisation)?.roles.includes(role))
    return words.notGranted;
  return listedRoles.length >= limitRoles() ? words.isFull(limitRoles()) : "";
}

export function PeopleSheet({role}: {role: string}): JSX.Element {
  const words = t.rights.people;
  const title = words.title(role);
  const [ticks, setTicks] = useState(new Map<string, boolean>());
  const groups = [...organisations.value.values()].filter(({suspended}) => !suspended);
  const isChanged = (id: string, roles: string[]): boolean =>
    ticks.get(id) === !roles.includes(role);
  const changed = listPeople().filter(({id, listedRoles}) => isChanged(id, listedRoles));
  const listRolesAfter = ({id, roles}: Participant): string[] =>
    ticks.get(id) ? [...roles, role] : roles.filter((one) => one !== role);
  const writeChange = (id: string): {give: string[]; take: string[]} =>
    ticks.get(id) ? {give: [role], take: []} : {give: [], take: [role]};
  async function submit(): Promise<void> {
    for (const member of changed) {
      const {id} = member;
      const action = {action: "staff.set_roles", wallet: id, ...writeChange(id)};
      if (member.organisation)
        await saveForWallet(id, action, t.members.titles.setRoles(nameMember(id)));
      else await saveRoles(member, listRolesAfter(member));
    }
    for (const {id} of groups.filter((one) => isChanged(one.id, one.roles)))
      await saveForOrganisation(
        id,
        {action: "organisation.grant", organisation: id, ...writeChange(id)},
        title,
      );
  }
  const tick = (id: string, name: string, roles: string[], obstacle: string): JSX.Element => (
    <Tick
      key={id}
      label={name}
      advice={obstacle}
      isFixed={!!obstacle}
      value={ticks.get(id) ?? roles.includes(role)}
      onChange={(to) => setTicks(new Map(ticks).set(id, to))}
    />
  );
  return (
    <Sheet title={title} action={t.common.save} onSubmit={submit}>
      <fieldset class="roles">
        <legend>{words.heading}</legend>
        {listPeople().map((one) =>
          tick(one.id, nameWithOrganisation(one.id), one.listedRoles, findObstacle(one, role)),
        )}
      </fieldset>
      <fieldset class="roles" hidden={groups.length === 0}>
        <legend>{words.organisations}</legend>
        {groups.map(({id, roles}) =>
          tick(id, showOrganisation(id), roles, mayAdminister() ? "" : words.byAdmin),
        )}
      </fieldset>
      {listPeople().some(({listedRoles}) => listedRoles.length >= limitRoles()) && <SwitchOffer />}
      <div role="status">
        <PeopleWarnings people={changed.map((one) => ({id: one.id, roles: listRolesAfter(one)}))} />
      </div>
      {neededApprovals.value > 1 && mayAdminister() && <p class="under">{words.approval}</p>}
    </Sheet>
  );
}
