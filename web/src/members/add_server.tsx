// SPDX-License-Identifier: Apache-2.0
// The command with which an organisation gets a further server.
import type {VNode} from "preact";
import {welcome} from "../state/network";
import {linkTo} from "../state/router";
import {nodeAddress} from "../state/session";
import {t} from "../texts";
import "../texts/en/invitation";
import {Copyable} from "../ui/basics";

/** Without `organisation`, the server is that of a new one. */
export function JoinCommand({organisation}: {organisation?: string}): VNode {
  const names = [welcome.value!.network, ...(organisation ? [organisation] : [])];
  const link = `${nodeAddress}/${linkTo("welcome", "organisation", ...names)}`;
  return (
    <>
      <p>{t.invitation.run}</p>
      <Copyable text={`sudo jotchain setup --domain NAME --join '${link}'`} />
      <p>{organisation ? t.invitation.serverNext : t.invitation.next}</p>
    </>
  );
}
