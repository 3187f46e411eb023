// SPDX-License-Identifier: Apache-2.0
// The link with which a network invites organisations is for a command.  This page says so.
import type {JSX} from "preact";
import {welcome} from "../state/network";
import {linkTo} from "../state/router";
import {nodeAddress} from "../state/session";
import {t} from "../texts";
import "../texts/en_invitation";
import "../texts/en_organisations";
import {Copyable} from "../ui/basics";
import {Card, Footer} from "./card";

export function InvitedOrganisation({network}: {network?: string}): JSX.Element {
  if (network !== welcome.value!.network)
    return (
      <Card title={t.organisations.damagedLink}>
        <Footer />
      </Card>
    );
  const link = `${nodeAddress}/${linkTo("welcome", "organisation", network)}`;
  return (
    <Card title={t.invitation.title}>
      <p>{t.invitation.run}</p>
      <Copyable text={`sudo jotchain setup --domain NAME --join '${link}'`} />
      <p>{t.invitation.next}</p>
      <p class="under">
        {t.invitation.trial}{" "}
        <a href="docs/ORGANISATIONS.md" target="_blank">
          {t.invitation.manual}
        </a>
      </p>
      <Footer />
    </Card>
  );
}
