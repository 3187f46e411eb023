// SPDX-License-Identifier: Apache-2.0
// Marks the people and programs for whom the node of their organisation signs.
import type {VNode} from "preact";
import {findRegisterAction} from "../state/descriptions";
import {me} from "../state/network";
import {t} from "../texts";
import "../texts/en/forms";
import {Note} from "../ui/basics";

type Signer = {held?: boolean; name?: string};

/** The node gives this ending to the name of each service account. */
export const isServiceAccount = ({held, name}: Signer): boolean =>
  !!held && !!name?.endsWith(" (API)");

const Mark = ({text, signer}: {text: string; signer: Signer}): VNode => (
  <>
    {" "}
    <span class="pill" title={isServiceAccount(signer) ? t.held.accountHint : t.held.hint}>
      {isServiceAccount(signer) ? t.held.account : text}
    </span>
  </>
);

/** For a wallet, or a request to join. */
export const HeldKey = (signer: Signer): VNode | null =>
  signer.held ? <Mark signer={signer} text={t.held.key} /> : null;

/** For a transaction. */
export const SignedByNode = (signer: Signer): VNode | null =>
  signer.held ? <Mark signer={signer} text={t.held.signed} /> : null;

export const markSigner = (name: string, held?: boolean): string =>
  held ? `${name} (${t.held.signed})` : name;

/** Whether an action refuses a caller whose key a node holds. */
export const needsOwnKey = (action: string): boolean => !!findRegisterAction(action)?.needs_own_key;

export const lacksOwnKey = (action: string): boolean => !!me.value?.held && needsOwnKey(action);

/** Explains, before the user fills in a form, that its action would be refused. */
export const OwnKeyNote = ({action}: {action: string}): VNode | null =>
  lacksOwnKey(action) ? <Note kind="lock" title={t.held.needsOwnKey} /> : null;
