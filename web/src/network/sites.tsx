// SPDX-License-Identifier: Apache-2.0
import type {Site, SiteList} from "jotchain/api";
import type {JSX} from "preact";
import {nameOrganisation} from "../state/network";
import {t} from "../texts";
import "../texts/en/network";
import {formatTime} from "../texts/format";
import {TableSection} from "./table";

function describePresence({own, presence, since}: Site): string {
  const texts = t.network.sites;
  if (own) return texts.own;
  return presence === "unknown" ? texts.unknown : texts[presence](formatTime(since));
}

function describeVoting({presence, votes, witness}: Site): string {
  const texts = t.network.sites;
  if (!witness) return texts.noWitness;
  if (presence === "unknown") return texts.unknown;
  return votes ? texts.votes : texts.votesNotNow;
}

function describeReserve({complete, may_fail: count}: SiteList): string {
  const texts = t.network.sites;
  if (!complete) return texts.incomplete;
  return count === undefined ? texts.tooFew : texts.mayFail[count];
}

export function Sites({list}: {list: SiteList}): JSX.Element {
  const texts = t.network.sites;
  const rows = list.sites.map((site) => ({
    key: site.wallet,
    cells: [
      <bdi title={site.wallet}>{site.name}</bdi>,
      site.organisation ? <bdi>{nameOrganisation(site.organisation)}</bdi> : t.network.none,
      describePresence(site),
      site.way ? texts.ways[site.way] : "",
      site.release ?? texts.unknown,
      describeVoting(site),
    ],
  }));
  return (
    <TableSection title={texts.title} columns={texts.columns} rows={rows}>
      <p class="after">{describeReserve(list)}</p>
    </TableSection>
  );
}
