// SPDX-License-Identifier: Apache-2.0
// Signs what `jotchain contract register` signs: the uploads, and then one change.
import {nowSeconds} from "jotchain/time";
import type {Accepted, Action} from "jotchain/types";
import {staySignedIn} from "../state/activity";
import {costOf, countFitting} from "../state/batch";
import {save} from "../state/changes";
import {network} from "../state/network";
import {client} from "../state/session";
import type {Compiled, Draft} from "./requests";

const UPLOAD_GAS = 40_000;
/** A node keeps at most 256 pending transactions of one wallet. */
const PENDING_UPLOADS_MAX = 64;

/** The node executes the pending transactions of a wallet in order, so several can wait. */
async function uploadParts(actions: Action[]): Promise<void> {
  const costs = actions.map((sealed) => costOf({sealed, disclosures: []}, UPLOAD_GAS));
  let sent: Promise<unknown>[] = [];
  let last: Promise<Accepted> | undefined;
  for (let at = 0, count = 0; at < actions.length; at += count) {
    count = countFitting(costs.slice(at), network.value.params.tx_gas_max) || 1;
    sent.push((last = client.submit(actions.slice(at, at + count))));
    if (sent.length < PENDING_UPLOADS_MAX) continue;
    await Promise.all(sent);
    sent = [];
  }
  await Promise.all(sent);
  // The node finds its doubts about a version only when a block has all parts.
  if (last) await client.follow((await last).id, {until: "block"});
}

async function signAndSave(draft: Draft, grants: Action[], title: string): Promise<string> {
  await uploadParts(draft.uploads);
  const token = await client.signer!.signToken("contract+jwt", {
    ...draft.contract,
    iat: nowSeconds(),
  });
  const change = await save([{action: "contract.register", token}, ...draft.guards, ...grants], {
    title,
  });
  if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
  return change.accepted.value!.id;
}

/** Returns its id when a block has the change.  Further admins may have to approve it. */
export const register = ({draft}: Compiled, grants: Action[], title: string) =>
  staySignedIn(signAndSave(draft!, grants, title));
