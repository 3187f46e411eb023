// SPDX-License-Identifier: Apache-2.0
// Values of records, and how far they can be trusted.
import {isSealed} from "jotchain/disclosures";
import type {ComponentChildren as Children} from "preact";
import {type ChangeState, findChange} from "../state/changes";
import {
  admins, finalHeight, findOrganisation, hasRole, isConfirmedHere, mayRead, me, members, nameOf,
  nameOrganisation, status,
} from "../state/network";
import {useQuery} from "../state/query";
import {missingValues} from "../state/records";
import {client} from "../state/session";
import {t} from "../texts";
import {formatList, labelOf, showDirections} from "../texts/format";
import {Button, Note} from "../ui/basics";

export const Badge = ({state, children}: {state: ChangeState; children?: Children}) =>
  <span class="state" data-state={state}><i aria-hidden="true"/>{children ?? t.states[state]}</span>;

/** What is final has no badge.  With a leader, the badge appears only when finality is late. */
export const HeightBadge = ({height = 0}: {height?: number}) => height > finalHeight.value
  ? <span class={status.value.leader && "if-late"}><Badge state="saved"/></span> : null;

/** `height` is that of the record's last change. */
export function RecordBadge(props: {collection: string; id: string; height?: number}) {
  const state = findChange(props.collection, props.id)?.state.value ?? "final";
  return state === "final" ? <HeightBadge height={props.height}/> : <Badge state={state}/>;
}

/** Follows the name of a member.  A name cannot imitate its shape. */
export const Affiliation = ({id}: {id?: string}) => !id ? null
  : <> <bdi class="pill affiliation" title={id}>{showDirections(nameOrganisation(id))}</bdi></>;

function describeSealed(digest: string) {
  const item = me.value && missingValues.get(digest);
  if (!item) return t.private.hidden;
  if (item.missing === "not_for_you") return !item.organisations ? t.private.hidden
    : t.staff.notForYou(formatList(item.organisations.map(nameOrganisation)));
  return item.missing === "deleted" ? t.private.deleted : t.private.notDelivered(item.by ?? "");
}

/** Shows any value of a record.  An erased private value is `[]`, so it needs `isPrivate`. */
export function Value({value, isPrivate}: {value: unknown; isPrivate?: boolean}) {
  if (isSealed(value)) return <span class="sealed">{describeSealed(value[0]["..."])}</span>;
  if (value === undefined || value === null) return null;
  if (typeof value === "boolean") return <>{value ? t.common.yes : t.common.no}</>;
  if (typeof value !== "object") {
    const member = members.value.get(String(value));
    return <bdi title={member?.id}>{showDirections(member?.name ?? String(value))}</bdi>;
  }
  const isList = Array.isArray(value);
  if (isList && isPrivate && !value.length) return <span class="sealed">{t.private.erased}</span>;
  return <>{Object.entries(value).map(([name, part], index) =>
    <>{index > 0 && ", "}{!isList && `${labelOf(name)}: `}<Value value={part}/></>)}</>;
}

export const listAdmins = () => formatList(admins.value.map(({name}) => name), "disjunction");

/** Staff get their roles from their managers, and not from the admins. */
export function askManager() {
  const own = findOrganisation(me.value?.organisation);
  const people = own?.managers.filter((id) => !members.value.get(id)?.held);
  return people && t.staff.askManager(formatList(people.map(nameOf), "disjunction"));
}

type HiddenProps = {collection: string; isForOwners?: boolean};

function explainHidden({collection, isForOwners}: HiddenProps) {
  const own = me.value!.organisation;
  if (isForOwners && !own) return t.staff.onlyStaff;
  if (isForOwners && own !== status.value.organisation) return t.staff.otherNode;
  const role = `reads_${collection}`;
  const isGranted = isForOwners || findOrganisation(own)?.roles.includes(role);
  if (!hasRole(role)) return isGranted && askManager() || t.private.askAdmin(listAdmins());
  if (own && own !== status.value.organisation) return t.staff.otherNode;
  return isConfirmedHere() ? t.private.nodeLacks : t.staff.needsConfirmation;
}

/** Says why the user does not see the private values of a collection, if that is so. */
export function HiddenNote({collection, isForOwners}: HiddenProps) {
  if (mayRead(collection)) return null;
  const title = t.private.hiddenTitle(labelOf(collection));
  const signIn = <Button href="#sign-in">{t.common.signIn}</Button>;
  if (!me.value) return <Note kind="lock" title={title} buttons={signIn}/>;
  return <Note kind="lock" title={title}>{explainHidden({collection, isForOwners})}</Note>;
}

/** Explains an empty result, if the search had to leave out private values. */
export function NotSearched({collections}: {collections: string[]}) {
  const {data: all} = useQuery([], () => client.collections());
  const hasHidden = all?.some(({name, members}) =>
    collections.includes(name) && !mayRead(name) && members.some((member) => member.private));
  return hasHidden ? <strong>{t.private.notSearched}</strong> : null;
}
