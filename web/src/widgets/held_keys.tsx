// SPDX-License-Identifier: Apache-2.0
// Marks the people for whom the node of their organisation signs.
import type {VNode} from "preact";
import {contracts, memberOf} from "../state/descriptions";
import {me} from "../state/network";
import {t} from "../texts";
import "../texts/en_forms";
import {Note} from "../ui/basics";

const Mark = ({text}: {text: string}): VNode => (
  <>
    {" "}
    <span class="pill" title={t.held.hint}>
      {text}
    </span>
  </>
);

/** For a wallet, or a request to join. */
export const HeldKey = ({held}: {held?: boolean}): VNode | null =>
  held ? <Mark text={t.held.key} /> : null;

/** For a transaction. */
export const SignedByNode = ({held}: {held?: boolean}): VNode | null =>
  held ? <Mark text={t.held.signed} /> : null;

export const markSigner = (name: string, held?: boolean): string =>
  held ? `${name} (${t.held.signed})` : name;

/** Whether an action refuses a caller whose key a node holds. */
export const needsOwnKey = (action: string): boolean =>
  contracts.value.some(
    (contract) =>
      contract.retired === undefined &&
      contract.functions.includes(action) &&
      ["description", "actions", action, "own_key"].reduce<unknown>(memberOf, contract) === true,
  );

export const lacksOwnKey = (action: string): boolean => !!me.value?.held && needsOwnKey(action);

/** Explains, before the user fills in a form, that its action would be refused. */
export const OwnKeyNote = ({action}: {action: string}): VNode | null =>
  lacksOwnKey(action) ? <Note kind="lock" title={t.held.needsOwnKey} /> : null;
