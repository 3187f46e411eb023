// SPDX-License-Identifier: Apache-2.0
// The ledger deletes a change when it ends, so these functions read the history of its record.
import type {Action} from "jotchain/types";
import {admins} from "../state/network";
import {client} from "../state/session";

type ChangeRecord = {actions: Action[]; approvals: string[]; iat: number; proposer: string};
export type EndedChange = ChangeRecord & {id: string; end: "applied" | "withdrawn" | "expired"};

const LIFETIME_SECONDS = 10_368_000;
const LISTED_MAX = 10;

/** Returns null if the change has never existed, and undefined if it is open. */
export async function readEndedChange(id: string): Promise<EndedChange | null | undefined> {
  const {versions} = await client.history<ChangeRecord>("changes", id, {limit: 2});
  const [last, previous] = versions;
  const record = last?.value ?? previous?.value;
  if (!record) return null;
  const time = last.value ? Date.now() / 1000 : last.iat;
  if (time > record.iat + LIFETIME_SECONDS) return {...record, id, end: "expired"};
  if (last.value) return undefined;
  if (last.action !== "approve_change") return {...record, id, end: "withdrawn"};
  return {...record, id, end: "applied", approvals: [...record.approvals, last.wallet!]};
}

/** Returns the changes of a proposer that have ended lately, with the height of their end. */
async function listEnds(wallet: string) {
  const {versions} = await client.history<{changes: string[]}>("open_changes", wallet);
  return versions.flatMap(({height, value}, index) => (versions[index + 1]?.value?.changes ?? [])
    .filter((id) => !value?.changes.includes(id)).map((id) => ({id, height})));
}

/** Returns the changes of the current admins that have ended last. */
export async function listEndedChanges() {
  const ends = (await Promise.all(admins.value.map(({id}) => listEnds(id)))).flat();
  const newest = ends.sort((a, b) => b.height - a.height).slice(0, LISTED_MAX);
  return (await Promise.all(newest.map(({id}) => readEndedChange(id)))).flatMap((one) => one ?? []);
}
