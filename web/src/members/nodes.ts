// SPDX-License-Identifier: Apache-2.0
// The node with which an organisation joins.  src/app/setup/applying_node.hpp describes the way.
import {readJoinRequest} from "jotchain";
import type {Action, JoinRequest} from "jotchain/types";
import {attention, me, network, status} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en/invitation";
import {mayManage} from "./common";
import {listStaffRoles} from "./organisations";
import {limitRoles} from "./role_limit";
import {isImportant, isReading, opensBallots} from "./roles";
import {saveForWallet} from "./sheets";

/** The admins may still give the wallet some roles. */
const SPARE_ROLES = 2;

export const linkToNewOrganisation = (): string =>
  linkTo("welcome", "organisation", network.value.id);

/** Returns the request with which the node of this page asks to join the user's staff. */
export const findNodeRequest = (): JoinRequest | undefined =>
  attention.value.join_requests.find(
    ({wallet, post, organisation}) =>
      wallet === status.value.wallet && post === "staff" && mayManage(organisation),
  );

/** The node gets all roles that read.  A manager who has no role yet gets the others too. */
export async function addOwnNode({token}: JoinRequest, keyId: string): Promise<void> {
  const {wallet, organisation} = await readJoinRequest(token);
  if (wallet !== keyId) throw new Error(t.members.damagedLink);
  const roles = listStaffRoles(organisation);
  const actions: Action[] = [
    {
      action: "staff.add",
      token,
      roles: roles.filter(isReading).slice(0, limitRoles() - SPARE_ROLES),
    },
  ];
  const personal = roles.filter((role) => !opensBallots(role));
  if (personal.length > 0 && me.value!.listedRoles.every(isImportant))
    actions.push({
      action: "staff.set_roles",
      wallet: me.value!.id,
      give: personal.slice(0, limitRoles() - SPARE_ROLES),
      take: [],
    });
  await saveForWallet(wallet, actions, t.survival.addNode);
}
