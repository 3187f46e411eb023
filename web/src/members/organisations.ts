// SPDX-License-Identifier: Apache-2.0
// What the dialogs of admins and of managers have in common.
import type {Action} from "jotchain/types";
import {save} from "../state/changes";
import {type Description, listDescriptions} from "../state/descriptions";
import {type Participant, findOrganisation, members, network} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {formatList} from "../texts/format";
import {nameMember} from "./common";
import {isImportant} from "./roles";

type RoleChange = {give: string[]; take: string[]};

/** From version 3 of the protocol on, appointees wait, and leaving takes the network roles. */
export const hasSafeguards = (): boolean => network.value.protocol_version > 2;
export const describeAppointing = (): string =>
  t.organisations.effects.appoint + (hasSafeguards() ? ` ${t.organisations.effects.wait}` : "");

export const recordKey = (id: string): string => `organisation.${id}`;

export const saveForOrganisation = (id: string, actions: Action | Action[], title: string) =>
  save(actions, {
    title,
    link: linkTo("organisations", id),
    records: [{collection: "roles", key: recordKey(id)}],
  });

/**
 * Returns the actions that follow the creation of an organisation with these roles.  A role that
 * was granted once needs approval from then on (docs/CONTRACTS.md, "Owners").
 */
export function listRoleGuards(id: string, roles: string[]): Action[] {
  const give = network.value.unguarded_roles.filter((role) => !roles.includes(role));
  return give.length > 0
    ? [{action: "organisation.grant", organisation: id, give, take: give}]
    : [];
}

/** Returns the roles that the user has ticked and unticked.  A role without a box stays. */
export function compareRoles(form: HTMLFormElement, now: string[]): RoleChange {
  const boxes = [...form.querySelectorAll<HTMLInputElement>("[name=role]")];
  const list = (isTicked: boolean) =>
    boxes
      .filter(({checked, value}) => checked === isTicked && now.includes(value) !== isTicked)
      .map(({value}) => value)
      .toSorted();
  return {give: list(true), take: list(false)};
}

/** These wallets must lose their network roles when the organisation leaves or is suspended. */
export const listNetworkStaff = (id: string): Participant[] =>
  [...members.value.values()].filter(
    ({organisation, roles}) => organisation === id && roles.some(isImportant),
  );

export const describeNetworkStaff = (staff: Participant[]): string =>
  t.organisations.holdsNetworkRoles(formatList(staff.map(({id}) => nameMember(id))));

/** Returns the role `reads_COLLECTION` of each described collection that passes the test. */
export const listReadersOf = (test: (one: Description) => boolean): string[] =>
  listDescriptions()
    .filter(test)
    .map(({name}) => `reads_${name}`);

/** Returns what a manager can give.  A role that opens only the own values needs no grant. */
export const listStaffRoles = (id?: string): string[] =>
  [
    ...new Set([
      ...(findOrganisation(id)?.roles ?? []),
      ...listReadersOf((one) => one.owned && one.privacy === "owner"),
    ]),
  ].toSorted();
