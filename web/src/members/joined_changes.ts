// SPDX-License-Identifier: Apache-2.0
// Each contract of a new register needs a change of its own.  Admins read and approve them as one.
import {readToken} from "jotchain";
import type {OpenChange} from "jotchain/types";
import {readOutline} from "../state/registers";
import {client} from "../state/session";

export type JoinedChange = OpenChange & {ids: string[]};

/** The node examines four contracts for each request, and an admin can have eight open changes. */
export async function requestOpenChanges(): Promise<OpenChange[]> {
  const {changes} = await client.attention();
  const isPending = changes.some(({warnings}) =>
    warnings?.some((one) => one.coded_message?.code === "review.pending"),
  );
  return isPending ? (await client.attention()).changes : changes;
}

function nameGroup({id, actions: [first], proposer, approvals, can_approve}: OpenChange): string {
  if (first.action !== "contract.register") return id;
  const {payload} = readToken(String(first.token), "contract+jwt");
  const {name} = readOutline(payload);
  return name && payload.version === 1
    ? JSON.stringify([name, proposer, approvals, can_approve])
    : id;
}

function append(
  joined: JoinedChange,
  {id, actions, contracts = [], warnings = []}: OpenChange,
): void {
  for (const one of contracts)
    joined.contracts!.push({...one, action: one.action + joined.actions.length});
  for (const one of warnings)
    if (!joined.warnings!.some(({message}) => message === one.message)) joined.warnings!.push(one);
  joined.actions.push(...actions);
  joined.ids.push(id);
}

/** Joins the changes of a new register that have the same proposer and the same approvals. */
export function joinChanges(changes: OpenChange[]): JoinedChange[] {
  const groups = new Map<string, JoinedChange>();
  for (const change of changes) {
    const name = nameGroup(change);
    if (!groups.has(name))
      groups.set(name, {...change, ids: [], actions: [], contracts: [], warnings: []});
    append(groups.get(name)!, change);
  }
  return [...groups.values()];
}
