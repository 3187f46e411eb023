// SPDX-License-Identifier: Apache-2.0
// The actions of the protocol (docs/SPEC.md, section 5).  Pass the results to `Client.submit`.
/** @import {Action} from "./types.js" */

/** @param {string} name */
export const isProtocolAction = (name) => ["approve_change", "evidence", "propose_change",
  "register_function", "register_wallet", "restore_wallet", "retire_function", "revoke_wallet",
  "set_key", "set_params", "set_roles", "withdraw_change", "contract.register", "contract.retire",
  "contract.upload", "organisation.appoint", "organisation.confirm", "organisation.create",
  "organisation.grant", "organisation.leave", "organisation.resume", "organisation.suspend",
  "staff.add", "staff.restore", "staff.revoke", "staff.set_manager", "staff.set_roles",
  "organisation.accept", "organisation.cancel", "contract.discard",
].includes(name);

/** @param {string[]} roles */
const sortRoles = (roles = []) => [...new Set(roles)].sort();

/** @param {string} token a registration request @param {string[]} [roles] */
export const registerWallet = (token, roles) =>
  ({action: "register_wallet", token, roles: sortRoles(roles)});

/** @param {string} wallet @param {{give?: string[], take?: string[]}} roles */
export const setRoles = (wallet, {give, take}) =>
  ({action: "set_roles", wallet, give: sortRoles(give), take: sortRoles(take)});

/** @param {string} wallet */
export const revokeWallet = (wallet) => ({action: "revoke_wallet", wallet});

/** @param {string} wallet */
export const restoreWallet = (wallet) => ({action: "restore_wallet", wallet});

/** @param {string} wallet @param {string} token a registration request with `replaces` */
export const setKey = (wallet, token) => ({action: "set_key", wallet, token});

/** @param {string} token a `function+jwt` */
export const registerFunction = (token) => ({action: "register_function", token});

/** @param {string} name */
export const retireFunction = (name) => ({action: "retire_function", name});

/**
 * @param {Record<string, number>} changes
 * @param {number} after a number of blocks; from protocol version 2 on, also of block intervals
 */
export const setParams = (changes, after = 64) => ({action: "set_params", changes, after});

/** The id of its transaction becomes the id of the change. @param {Action[]} actions */
export const proposeChange = (actions) => ({action: "propose_change", actions});

/** @param {string} change */
export const approveChange = (change) => ({action: "approve_change", change});

/** @param {string} change */
export const withdrawChange = (change) => ({action: "withdraw_change", change});
