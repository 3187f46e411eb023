// SPDX-License-Identifier: Apache-2.0
// Each contract of a new register needs a change of its own.  Admins read and approve them as one.
import type {Register} from "jotchain/api";
import {NetworkError} from "jotchain/errors";
import type {Action, OpenChange} from "jotchain/types";
import {parseContractToken} from "../state/proposed";
import {client} from "../state/session";

/** `proposed` has the contract that each action registers, at the index of the action. */
export type ParsedChange = OpenChange & {proposed: (Register | undefined)[]};
export type JoinedChange = ParsedChange & {ids: string[]};

/** One unreadable token must not hide the other changes.  The page of its own change reports it. */
function parseProposed({action, token}: Action): Promise<Register | undefined> | undefined {
  if (action !== "contract.register") return undefined;
  return parseContractToken(String(token)).catch((error) => {
    if (error instanceof NetworkError) throw error;
    return undefined;
  });
}

const parseChange = async (change: OpenChange): Promise<ParsedChange> => ({
  ...change,
  proposed: await Promise.all(change.actions.map(parseProposed)),
});

/** The node examines four contracts for each request, and an admin can have eight open changes. */
export async function requestOpenChanges(): Promise<ParsedChange[]> {
  const {changes} = await client.attention();
  const isPending = changes.some(({warnings}) =>
    warnings?.some((one) => one.coded_message?.code === "review.pending"),
  );
  return Promise.all((isPending ? (await client.attention()).changes : changes).map(parseChange));
}

function nameGroup({
  id,
  proposed: [first],
  proposer,
  approvals,
  can_approve,
}: ParsedChange): string {
  const name = first?.group?.name;
  return name && first.version === 1
    ? JSON.stringify([name, proposer, approvals, can_approve])
    : id;
}

function append(
  joined: JoinedChange,
  {id, actions, proposed, contracts = [], warnings = []}: ParsedChange,
): void {
  for (const one of contracts)
    joined.contracts!.push({...one, action: one.action + joined.actions.length});
  for (const one of warnings)
    if (!joined.warnings!.some(({message}) => message === one.message)) joined.warnings!.push(one);
  joined.actions.push(...actions);
  joined.proposed.push(...proposed);
  joined.ids.push(id);
}

/** Joins the changes of a new register that have the same proposer and the same approvals. */
export function joinChanges(changes: ParsedChange[]): JoinedChange[] {
  const groups = new Map<string, JoinedChange>();
  for (const change of changes) {
    const name = nameGroup(change);
    if (!groups.has(name))
      groups.set(name, {
        ...change,
        ids: [],
        actions: [],
        proposed: [],
        contracts: [],
        warnings: [],
      });
    append(groups.get(name)!, change);
  }
  return [...groups.values()];
}
