// SPDX-License-Identifier: Apache-2.0
// The check page that the node serves itself, and the changes that switch it on.
import {setRoles} from "jotchain/actions";
import type {CheckPage} from "jotchain/api";
import type {Action} from "jotchain/types";
import {save} from "../state/changes";
import {hasPrivate} from "../state/descriptions";
import {notify} from "../state/events";
import {findFunction, hasRole, me, members, organisations, status} from "../state/network";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";
import type {SitePlace} from "./site_place";

const TOPICS = [":check-page", ":final", ":status"];
const LATE_MS = 2000;

export async function readCheckPage(signal?: AbortSignal): Promise<CheckPage> {
  const page: CheckPage = await client.request("/v1/check-page", {signal});
  if (page.late || page.state === "untested") setTimeout(notify, LATE_MS, [":check-page"]);
  return page;
}

export const useCheckPage = (): Query<CheckPage | undefined> =>
  useQuery(TOPICS, async (signal) => me.value && readCheckPage(signal), [!me.value]);

/** Without an address, it switches the page off. */
export const switchCheckPage = (address?: string): Promise<unknown> =>
  client
    .request("/v1/check-page", {body: {on: !!address, address}})
    .finally(() => notify([":check-page"]));

/** Returns the roles that the node still needs to write this site. */
export function listMissingRoles({sources, actions}: SitePlace): string[] {
  const held = members.value.get(status.value.wallet)?.roles ?? [];
  const maySign = findFunction(actions.publish)?.roles.some((role) => held.includes(role));
  return [
    ...(maySign ? [] : ["publisher"]),
    ...sources.filter(hasPrivate).map((table) => `reads_${table}`),
  ].filter((role) => !held.includes(role));
}

/** The staff of an organisation can have only the roles that the admins have granted to it. */
export async function giveNodeRoles(place: SitePlace): Promise<void> {
  const {wallet} = status.value;
  const give = listMissingRoles(place).toSorted();
  const send = (action: Action): ReturnType<typeof save> =>
    save(action, {title: place.texts.own.giveRoles, link: "#members"});
  const organisation = members.value.get(wallet)?.organisation;
  if (give.length === 0) return;
  if (!organisation) return void (await send(setRoles(wallet, {give})));
  const granted = organisations.value.get(organisation)!.roles;
  const lacking = give.filter((role) => !granted.includes(role));
  if (lacking.length > 0) {
    if (!hasRole("admin")) throw new Error(place.texts.own.needsGrant(lacking.join(", ")));
    const grant = await send({action: "organisation.grant", organisation, give: lacking, take: []});
    if (grant.accepted.value?.proposed) return;
  }
  await send({action: "staff.set_roles", wallet, give, take: []});
}
