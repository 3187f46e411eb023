// SPDX-License-Identifier: Apache-2.0
// What users must know about the loss of a node.  The first page does not load it.
import type {SiteList} from "jotchain/api";
import type {VNode} from "preact";
import {Backups} from "../network/backups";
import {NodeSteps, Survival} from "../network/survival";
import {KeysPrompt, PublishingPrompt} from "../sharing/prompts";
import {offlineSince} from "../state/events";
import {looksAfterNode, me, members, status} from "../state/network";
import {client} from "../state/session";
import type {Task} from "../state/tasks";
import {t} from "../texts";
import "../texts/en/invitation";
import {formatList} from "../texts/format";
import {showInvisible} from "../texts/names";
import {Note} from "../ui/basics";
import {AfterRestore} from "./after_restore";
import {OnlyAdminPrompt} from "./only_admin";

/** Returns the task that names the witnesses that have been absent or unable to vote for two minutes. */
export async function listSiteTasks(): Promise<Task[]> {
  if (!looksAfterNode()) return [];
  const {sites, may_fail: reserve}: SiteList = await client.request("/v1/sites");
  const missing = sites.filter(({missed}) => missed);
  const names = missing.map(({name}) => showInvisible(name));
  if (names.length === 0) return [];
  const text = reserve === 0 ? t.survival.missedLast : t.survival.missedAdvice;
  const isConnected = missing.some(({presence}) => presence === "present");
  const title = (isConnected ? t.survival.silent : t.survival.missed)(formatList(names));
  return [{icon: "warn", link: "#network", title, text}];
}

/** Every user sees this on every page. */
export function Isolation(): VNode | null {
  if (status.value.cut_off) return <Note kind="warn" title={t.upkeep.cutOff} />;
  if (!me.value || status.value.cannot_save) return null;
  return (
    <Note kind="warn" title={t.upkeep.stalled}>
      {t.upkeep.stalledAdvice}
    </Note>
  );
}

export const Prompts = (): VNode => (
  <div class="prompts unprinted">
    <NodeSteps />
    <OnlyAdminPrompt />
    <KeysPrompt />
    <PublishingPrompt />
  </div>
);

export const Problems = (): VNode => (
  <div class="problems unprinted">
    <AfterRestore />
    <Backups isQuiet />
  </div>
);

function NetworkSummary(): VNode {
  const {advice, warnings, connected_nodes: connected} = status.value;
  return (
    <section>
      <h2>{t.navigation.network}</h2>
      {offlineSince.value ? (
        <p>{t.errors.noAnswer}</p>
      ) : (
        <>
          <p>{advice.length > 0 || warnings ? t.upkeep.hasAdvice : t.upkeep.works}</p>
          <a href="#network">{t.upkeep.connected(connected)}</a>
        </>
      )}
      <p>
        <a href="#members">{t.upkeep.members(members.value.size)}</a>
      </p>
    </section>
  );
}

export const Upkeep = (): VNode => (
  <aside class="upkeep split unprinted">
    <Survival />
    <NetworkSummary />
  </aside>
);
