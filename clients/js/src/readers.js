// SPDX-License-Identifier: Apache-2.0
// A node sees the private values that it receives (docs/SPEC.md, "Values of organisations").
/** @import {Client} from "./client.js" */
/** @import {Action, LedgerFunction, Schema} from "./types.js" */
import {isProtocolAction} from "./actions.js";
import {isObject} from "./encoding.js";
import {NewReadersError, WrongOrganisationError, isAbsent} from "./errors.js";
import {READERS, Sealer, findArgument, isRestricted, listReaderSources} from "./schema.js";
import {functionPath} from "./transport.js";

/** @param {unknown} error @returns {undefined} */
export function ignoreAbsent(error) {
  if (!isAbsent(error)) throw error;
}

/** @param {Client} client @param {Action} call */
async function hasRestrictedValues(client, {action, ...values}) {
  if (isProtocolAction(action)) return false;
  const {params} = await client.request(functionPath(action));
  const sealer = new Sealer();
  if (isRestricted(params)) await sealer.seal(params, values);
  return sealer.disclosures.length > 0;
}

/** @param {Client} client @param {string} sender a wallet or its key */
export async function findOrganisation(client, sender) {
  return (await client.member(sender).catch(ignoreAbsent))?.organisation;
}

/**
 * A digest counts too, because a contract cannot tell it from a new value.
 * @param {Schema | undefined} schema @param {unknown} value @returns {boolean}
 */
export function hasPrivateValues(schema, value) {
  if (!schema || value === undefined) return false;
  if (schema.items?.properties?.["..."]) return !Array.isArray(value) || value.length > 0;
  if (Array.isArray(value)) return value.some((item) => hasPrivateValues(schema.items, item));
  return (
    isObject(value) &&
    Object.entries(schema.properties ?? {}).some(([name, part]) =>
      hasPrivateValues(part, value[name]),
    )
  );
}

/**
 * Returns the call with the readers that its function takes from arguments and stored records.
 * @param {Client} client @param {Schema} schema @param {Action} call @returns {Promise<Action>}
 */
export async function addDeclaredReaders(client, schema, call) {
  const sources = listReaderSources(schema);
  const given = call[READERS] ?? [];
  if (sources.length === 0 || !Array.isArray(given) || !hasPrivateValues(schema, call)) return call;
  const found = await Promise.all(
    sources.map(async ({argument, collection, key, member}) => {
      const [named, id] = [findArgument(call, argument), findArgument(call, key)];
      if (named !== undefined || !collection || !["string", "number"].includes(typeof id))
        return named;
      return findArgument(await client.record(collection, String(id), {current: true}), member);
    }),
  );
  const declared = found.filter((id) => typeof id === "string" && id);
  return {...call, [READERS]: [...new Set([...given, ...declared])]};
}

/**
 * Returns the actions as `submit` would complete them.  Throws as `checkReceiver` does.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export async function prepareDryRun(client, sender, actions) {
  if (!(await findOrganisation(client, sender))) return actions;
  const names = new Set(
    actions.map(({action}) => action).filter((name) => !isProtocolAction(name)),
  );
  // The node explains an unknown function better.
  const schemas = new Map(
    await Promise.all(
      [...names].map(
        async (name) =>
          /** @type {const} */ ([
            name,
            (await client.request(functionPath(name)).catch(ignoreAbsent))?.params,
          ]),
      ),
    ),
  );
  const completed = await Promise.all(
    actions.map((call) => addDeclaredReaders(client, schemas.get(call.action) ?? {}, call)),
  );
  await checkReceiver(client, sender, completed);
  return completed;
}

/**
 * Throws if the sender may rely on an earlier version, which kept arguments within an organisation.
 * @param {Client} client @param {string} sender @param {LedgerFunction} called
 */
export async function checkReaders(client, sender, {name, opened}) {
  if (opened?.restricted && (await findOrganisation(client, sender)))
    throw new NewReadersError(
      `In version ${opened.version} of ${name}, only your organisation ` +
        `and those that you named could read ${opened.arguments.join(", ")}. Now others can, so ` +
        "nothing was sent. If you agree, pass `acceptNewReaders`.",
    );
}

/**
 * Throws if the actions have private values that the organisation of the node may not read.
 * @param {Client} client @param {string} sender a wallet or its key @param {Action[]} actions
 */
export async function checkReceiver(client, sender, actions) {
  const own = await findOrganisation(client, sender);
  if (!own) return;
  const {organisation} = await client.request("/v1/status");
  const elsewhere = actions.filter(
    (call) => ![own, call[READERS] ?? []].flat().includes(organisation),
  );
  for (const call of elsewhere) {
    // oxlint-disable-next-line no-await-in-loop -- the first such action ends the search
    if (await hasRestrictedValues(client, call))
      throw new WrongOrganisationError(
        `This node may not read the private values of ` +
          `${call.action}, so they were not sent. Use a node of ${own}.`,
      );
  }
}
