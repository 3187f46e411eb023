// SPDX-License-Identifier: Apache-2.0
// How far the values of records can be trusted.
import type {ComponentChildren as Children} from "preact";
import {findChange} from "../state/change_list";
import type {ChangeState} from "../state/changes";
import {admins, finalHeight, isLoneOffice, nameOrganisation, status} from "../state/network";
import {t} from "../texts";
import {formatList, formatNumber, showDirections} from "../texts/format";

/** Only Home, where the user can make a backup, shows `alone`. */
type BadgeState = ChangeState | "alone";

export const Badge = ({state, children}: {state: BadgeState; children?: Children}) =>
  <span class="state" data-state={state}><i aria-hidden="true"/>{children ?? t.states[state]}</span>;

/** What is final has no badge.  With a leader, the badge appears only when finality is late. */
export const HeightBadge = ({height = 0}: {height?: number}) => height > finalHeight.peek() && height > finalHeight.value
  ? <span class={status.value.leader && "if-late"}><Badge state="saved"/></span> : null;

/** `height` is that of the record's last change. */
export function RecordBadge(props: {collection: string; id: string; height?: number}) {
  const state = findChange(props.collection, props.id)?.state.value ?? "final";
  return state === "final" ? <HeightBadge height={props.height}/> : <Badge state={state}/>;
}

/** Follows the name of a member.  A name cannot imitate its shape. */
export const Affiliation = ({id}: {id?: string}) => !id || isLoneOffice.value ? null
  : <> <bdi class="pill affiliation" title={id}>{showDirections(nameOrganisation(id))}</bdi></>;

export const listAdmins = () => formatList(admins.value.map(({name}) => name), "disjunction");

/** `count` is the `undecided` of a search. */
export const NotSearched = ({count}: {count?: number}) =>
  count ? <strong>{t.private.notSearched(formatNumber(count))}</strong> : null;
