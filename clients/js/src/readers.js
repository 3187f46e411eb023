// SPDX-License-Identifier: Apache-2.0
// A node sees the private values that it receives (docs/SPEC.md, "Values of organisations").
/** @import {Client} from "./client.js" */
/** @import {Action, LedgerFunction} from "./types.js" */
import {isProtocolAction} from "./actions.js";
import {NewReadersError, WrongOrganisationError, isAbsent} from "./errors.js";
import {READERS, Sealer, isRestricted} from "./schema.js";
import {apiPath} from "./transport.js";

/** @param {Client} client @param {Action} call */
async function hasRestrictedValues(client, {action, ...values}) {
  if (isProtocolAction(action)) return false;
  const {params} = await client.request(apiPath("functions", action));
  const sealer = new Sealer();
  if (isRestricted(params)) await sealer.seal(params, values);
  return sealer.disclosures.length > 0;
}

/** @param {Client} client @param {string} sender a wallet or its key */
async function findOrganisation(client, sender) {
  const member = await client.member(sender).catch((error) => {
    if (!isAbsent(error)) throw error;
  });
  return member?.organisation;
}

/**
 * Throws if the sender may rely on an earlier version, which kept arguments within an organisation.
 * @param {Client} client @param {string} sender @param {LedgerFunction} called
 */
export async function checkReaders(client, sender, {name, opened}) {
  if (opened?.restricted && await findOrganisation(client, sender))
    throw new NewReadersError(`In version ${opened.version} of ${name}, only your organisation ` +
      `and those that you named could read ${opened.arguments.join(", ")}. Now others can, so ` +
      "nothing was sent. If you agree, pass `acceptNewReaders`.");
}

/**
 * Throws if the actions have private values that the organisation of the node may not read.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export async function checkReceiver(client, sender, actions) {
  const own = await findOrganisation(client, sender);
  if (!own) return;
  const {organisation} = await client.request("/v1/status");
  const elsewhere = actions.filter((call) =>
    ![own, call[READERS] ?? []].flat().includes(organisation));
  for (const call of elsewhere) {
    // oxlint-disable-next-line no-await-in-loop -- the first such action ends the search
    if (await hasRestrictedValues(client, call))
      throw new WrongOrganisationError(`This node may not read the private values of ` +
        `${call.action}, so they were not sent. Use a node of ${own}.`);
  }
}
