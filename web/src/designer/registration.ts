// SPDX-License-Identifier: Apache-2.0
// Signs what `jotchain contract register` signs: the uploads, and then one change.
import {hashText} from "jotchain/encoding";
import {nowSeconds} from "jotchain/time";
import type {Action, Schema} from "jotchain/types";
import {staySignedIn} from "../state/activity";
import {countFitting, measure} from "../state/batch";
import {save} from "../state/changes";
import {network} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import type {Compiled, Draft} from "./requests";

const UPLOAD_GAS = 40_000;
const UPLOAD_SCHEMA: Schema = {
  type: "object",
  properties: {source: {type: "string"}, token: {type: "string"}},
};

const sign = (type: string, payload: object): Promise<string> =>
  client.signer!.signToken(type, {...payload, iat: nowSeconds()});

/** The node executes the pending transactions of a wallet in order, so none needs to wait. */
async function uploadParts(actions: Action[]): Promise<void> {
  const costs = await Promise.all(
    actions.map(async (action) => {
      const cost = await measure(UPLOAD_SCHEMA, action, UPLOAD_GAS);
      if (countFitting([cost]) === 0) throw new Error(t.designer.tooLarge);
      return cost;
    }),
  );
  const sent: Promise<unknown>[] = [];
  for (let at = 0, count = 0; at < actions.length; at += count) {
    count = countFitting(costs.slice(at), network.value.params.tx_gas_max);
    sent.push(client.submit(actions.slice(at, at + count)));
  }
  await Promise.all(sent);
}

async function signAndSave(
  source: string,
  draft: Draft,
  grants: Action[],
  title: string,
): Promise<string> {
  const tokens = await Promise.all(draft.functions.map((one) => sign("function+jwt", one)));
  await uploadParts(
    [{source}, ...tokens.map((token) => ({token}))].map((part) =>
      Object.assign(part, {action: "contract.upload"}),
    ),
  );
  const functions = await Promise.all(tokens.map(hashText));
  const token = await sign("contract+jwt", {...draft.contract, functions});
  const change = await save([{action: "contract.register", token}, ...draft.guards, ...grants], {
    title,
  });
  if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
  return change.accepted.value!.id;
}

/** Returns its id when a block has the change.  Further admins may have to approve it. */
export const register = ({source, draft}: Compiled, grants: Action[], title: string) =>
  staySignedIn(signAndSave(source, draft!, grants, title));
