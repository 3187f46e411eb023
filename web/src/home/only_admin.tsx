// SPDX-License-Identifier: Apache-2.0
// Nobody can replace the key of the only admin.  Once colleagues depend on it, she is asked for a
// way back.
import type {VNode} from "preact";
import {createPreference} from "../account/preferences";
import {isNodeWallet} from "../registers/people";
import {admins, me, members, status} from "../state/network";
import {t} from "../texts";
import "../texts/en/account";
import {Button, Note} from "../ui/basics";
import {isServiceAccount} from "../widgets/held_keys";

/** The id of the wallet whose owner has said that she has a copy. */
const copiedWallet = createPreference("copied-wallet");

const hasColleague = (): boolean =>
  [...members.value.values()].some(
    (one) =>
      one !== me.value &&
      !one.revoked &&
      !isServiceAccount(one) &&
      !isNodeWallet(one, status.value.wallet ?? ""),
  );

export function OnlyAdminPrompt(): VNode | null {
  const [only, second] = admins.value;
  // The wallet of a node has a recovery sheet, and is in its backups.
  const isAtRisk = !second && only === me.value && only?.id !== status.value.wallet;
  if (!isAtRisk || copiedWallet.value === only.id || !hasColleague()) return null;
  const words = t.account.onlyAdmin;
  const buttons = (
    <>
      <Button href="#members">{words.addAdmin}</Button>
      <Button onClick={() => (copiedWallet.value = only.id)}>{words.hasCopy}</Button>
    </>
  );
  return (
    <Note kind="warn" title={words.title} buttons={buttons}>
      {words.advice}
    </Note>
  );
}
