// SPDX-License-Identifier: Apache-2.0
// Signs what `jotchain contract register` signs: the uploads, and then one change.
import {hashText} from "jotchain/encoding";
import {nowSeconds} from "jotchain/time";
import type {Action} from "jotchain/types";
import {staySignedIn} from "../state/activity";
import {costOf, countFitting} from "../state/batch";
import {save} from "../state/changes";
import {network} from "../state/network";
import {client} from "../state/session";
import {FUNCTION_TYPE, listUploads} from "./draft_size";
import type {Compiled, Draft} from "./requests";

const UPLOAD_GAS = 40_000;
/** A node keeps at most 256 pending transactions of one wallet. */
const PENDING_UPLOADS_MAX = 64;

const sign = (type: string, payload: object): Promise<string> =>
  client.signer!.signToken(type, {...payload, iat: nowSeconds()});

/** The node executes the pending transactions of a wallet in order, so several can wait. */
async function uploadParts(actions: Action[]): Promise<void> {
  const costs = actions.map((sealed) => costOf({sealed, disclosures: []}, UPLOAD_GAS));
  let sent: Promise<unknown>[] = [];
  for (let at = 0, count = 0; at < actions.length; at += count) {
    count = countFitting(costs.slice(at), network.value.params.tx_gas_max) || 1;
    sent.push(client.submit(actions.slice(at, at + count)));
    if (sent.length < PENDING_UPLOADS_MAX) continue;
    await Promise.all(sent);
    sent = [];
  }
  await Promise.all(sent);
}

/** Returns the payload of the contract token. */
async function uploadDraft(source: string, draft: Draft): Promise<object> {
  if (draft.uploads) {
    await uploadParts(draft.uploads);
    return draft.contract;
  }
  const tokens = await Promise.all(draft.functions.map((one) => sign(FUNCTION_TYPE, one)));
  await uploadParts(listUploads(source, tokens));
  return {...draft.contract, functions: await Promise.all(tokens.map(hashText))};
}

async function signAndSave(
  source: string,
  draft: Draft,
  grants: Action[],
  title: string,
): Promise<string> {
  const token = await sign("contract+jwt", await uploadDraft(source, draft));
  const change = await save([{action: "contract.register", token}, ...draft.guards, ...grants], {
    title,
  });
  if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
  return change.accepted.value!.id;
}

/** Returns its id when a block has the change.  Further admins may have to approve it. */
export const register = ({source, draft}: Compiled, grants: Action[], title: string) =>
  staySignedIn(signAndSave(source, draft!, grants, title));
