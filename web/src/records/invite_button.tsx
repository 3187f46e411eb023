// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {findUpdate} from "../forms/revisions";
import {type PersonalTable, findPersonalTable} from "../registers/own_records";
import {mayChange} from "../registers/rights";
import {memberOf, textOf} from "../state/descriptions";
import {hasRole, isManager, me, members} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en/own_record";
import {Button} from "../ui/basics";

type Props = {collection: string; id: string; stored: unknown};

export const mayEnterWallet = ({collection, column}: PersonalTable): boolean =>
  !!findUpdate(collection) && mayChange(collection, column);

/** A record with a revoked wallet can get another one. */
export const isActiveWallet = (id: string): boolean => !!id && !members.value.get(id)?.revoked;

/** Leads from a record that has no active wallet to the invitation of its person. */
export function InviteButton({collection, id, stored}: Props): VNode | null {
  const table = findPersonalTable(collection);
  if (!table || isActiveWallet(textOf(memberOf(stored, table.column)))) return null;
  if (!mayEnterWallet(table) && !hasRole("admin") && !isManager(me.value?.organisation))
    return null;
  return (
    <Button icon="person" href={linkTo("members", "invite", collection, id)}>
      {t.ownRecord.invite}
    </Button>
  );
}
