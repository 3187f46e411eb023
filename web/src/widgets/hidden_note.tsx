// SPDX-License-Identifier: Apache-2.0
// Says why private values are hidden, and whom to ask.
import type {VNode} from "preact";
import {
  findOrganisation,
  hasRole,
  isConfirmedHere,
  mayRead,
  me,
  members,
  nameOf,
  status,
} from "../state/network";
import {t} from "../texts";
import "../texts/en/allowed";
import {formatList, labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {listAdmins} from "./values";

/** Staff get their roles from their managers, and not from the admins. */
export function askManager(): string | undefined {
  const own = findOrganisation(me.value?.organisation);
  const people = own?.managers.filter((id) => !members.value.get(id)?.held);
  return people && t.allowed.askManager(formatList(people.map(nameOf), "disjunction"));
}

type HiddenProps = {collection: string; isForOwners?: boolean};

function explainHidden({collection, isForOwners}: HiddenProps): string {
  const own = me.value!.organisation;
  if (isForOwners && !own) return t.allowed.onlyStaff;
  if (isForOwners && own !== status.value.organisation) return t.staff.otherNode;
  const role = `reads_${collection}`;
  const isGranted = isForOwners || findOrganisation(own)?.roles.includes(role);
  if (!hasRole(role)) return (isGranted && askManager()) || t.allowed.toRead(listAdmins());
  if (own && own !== status.value.organisation) return t.staff.otherNode;
  return isConfirmedHere() ? t.allowed.nodeLacks : t.staff.needsConfirmation;
}

/** Says why the user does not see the private values of a collection, if that is so. */
export function HiddenNote({collection, isForOwners}: HiddenProps): VNode | null {
  if (mayRead(collection)) return null;
  const title = t.allowed.hiddenTitle(labelOf(collection));
  const signIn = <Button href="#sign-in">{t.common.signIn}</Button>;
  if (!me.value) return <Note kind="lock" title={title} buttons={signIn} />;
  return (
    <Note kind="lock" title={title}>
      {explainHidden({collection, isForOwners})}
    </Note>
  );
}
