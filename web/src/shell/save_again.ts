// SPDX-License-Identifier: Apache-2.0
// Reads what the user had entered in a transaction that has not applied, and saves it again.
import {digestOf, findDigests, openDisclosure, reveal} from "jotchain/disclosures";
import {fromBase64url} from "jotchain/encoding";
import {readToken} from "jotchain/tokens";
import type {Action, Attention} from "jotchain/types";
import {save} from "../state/changes";
import {finalHeight} from "../state/network";
import {settleChange} from "../state/open_questions";
import {client} from "../state/session";

export type Unsaved = Attention["refused"][number];
export type Entered = {actions: Action[]; mark?: string};

/** The random whitespace behind a payload has this length.  The mark of the inbox follows it. */
const NONCE_CHARACTERS = 24;

export async function readEntered({id, height}: Unsaved): Promise<Entered> {
  const options = {query: {height}};
  const {token} = await client.request(`/v1/transactions/${id}`, options);
  const {actions} = readToken(token, "transaction+jwt").payload;
  const values = new Map();
  if (findDigests(actions).length > 0)
    for (const one of (await client.request(`/v1/disclosures/${id}`, options)).disclosures)
      values.set(await digestOf(one), openDisclosure(one));
  const payload = new TextDecoder().decode(fromBase64url(token.split(".")[1]));
  const mark = payload.slice(payload.lastIndexOf("}") + 1 + NONCE_CHARACTERS);
  return {actions: reveal(actions, values), mark: mark || undefined};
}

/**
 * Another chain can still apply what a block has refused that is not final.  Of several actions that
 * a block has refused together, an import has already sent the others again.
 */
export const canSaveAgain = ({height, actions}: Unsaved): boolean =>
  height === undefined || (height <= finalHeight.value && actions === 1);

/** Nothing is wrong with such a change, so the user need not look at it. */
export const onlyFollows = ({code}: Unsaved): boolean => code === "seq_gap";

export async function saveAgain(change: Unsaved, title: string): Promise<void> {
  const {actions, mark} = await readEntered(change);
  const droppedSeq = change.status === "dropped" ? change.seq : undefined;
  await save(actions, {title, mark, droppedSeq, records: change.records});
  settleChange(change.id);
}
