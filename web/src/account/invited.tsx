// SPDX-License-Identifier: Apache-2.0
// The link with which a network invites organisations is for a command.  This page says so.
import type {JSX} from "preact";
import {JoinCommand} from "../members/add_server";
import {isOrganisationId} from "../members/common";
import {welcome} from "../state/network";
import {t} from "../texts";
import "../texts/en/invitation";
import "../texts/en/organisations";
import {Card, Footer} from "./card";

type Props = {network?: string; organisation?: string};

export function InvitedOrganisation({network, organisation}: Props): JSX.Element {
  if (network !== welcome.value!.network || (organisation && !isOrganisationId(organisation)))
    return (
      <Card title={t.organisations.damagedLink}>
        <Footer />
      </Card>
    );
  return (
    <Card title={organisation ? t.invitation.addServer : t.invitation.title}>
      <JoinCommand organisation={organisation} />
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
