// SPDX-License-Identifier: Apache-2.0
// What an office does with the certificates that a contract declares (docs/CERTIFICATES.md).  It
// only records them in the ledger.  `jotchain site` signs their credentials.
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */
import {partOf, readCertificateKind} from "./certificate_kinds.js";
import {KEYS_PER_REQUEST, readRows} from "./certificate_status.js";
import {findDigests} from "./disclosures.js";
import {isObject, randomBytes, toBase64url} from "./encoding.js";
import {InputError} from "./errors.js";
import {endOfDay} from "./record_credential.js";
import {findSource, hashShownValues, readShownValues, resolveShown} from "./shown_values.js";
import {nowSeconds} from "./time.js";
import {apiPath} from "./transport.js";

const OBSTACLES = {
  missing: "The record does not exist.",
  condition: "The record does not meet the condition of its certificate.",
  hidden: "A private value of the certificate is not for you, or has not reached this node.",
  fileKey: "The certificate would reveal the key of a file. Declare that member as `private file`.",
  expired: "The certificate would have expired already.",
};

/** @param {T.CertificateKind} kind @param {string} collection */
export const hasPrivateValues = ({contract}, collection) =>
  !!partOf(contract, "collections", collection, "private");

/** In a closed network, a file that is not private has its key in the record.
 * @param {unknown} value @returns {boolean} */
const hasFileKey = (value) =>
  isObject(value) && "@file" in value
    ? "key" in value
    : typeof value === "object" && Object.values(value ?? {}).some(hasFileKey);

/** Returns the conditions of `while` as parameters of a list. @param {T.CertificateKind} kind */
function writeConditions({where}) {
  /** @type {Record<string, string[]>} */
  const query = {};
  for (const {op, member, value, days = 0} of where.map(Object)) {
    const other = value ?? new Date((nowSeconds() + days * 86_400) * 1000).toJSON()?.slice(0, 10);
    (query[`${op === "eq" ? "where" : op}.${member}`] ??= []).push(
      typeof other === "string" ? other : JSON.stringify(other),
    );
  }
  return query;
}

/** Returns those keys whose records meet `while`.
 * @param {Client} client @param {T.CertificateKind} kind @param {string[]} keys */
async function selectCertifiable(client, kind, keys) {
  const requests = [];
  for (const rest = [...new Set(keys)]; rest.length > 0;) {
    const query = {...writeConditions(kind), key: rest.splice(0, KEYS_PER_REQUEST), limit: 1000};
    requests.push(client.request(apiPath("records", kind.collection), {query}));
  }
  return new Set((await Promise.all(requests)).flatMap(({records}) => records).map(({key}) => key));
}

/**
 * Returns what certificates would show now, and why they could not be issued.  The user must be a
 * reader of each collection with private values from which they show a member.
 * @param {Client} client @param {T.CertificateKind} kind
 * @param {{record: string, members: string[]}[]} requests @returns {Promise<T.CertifiedContent[]>}
 */
export async function readCertified(client, kind, requests) {
  /** @type {Map<string, Map<string, T.Row<any>>>} */
  const rows = new Map();
  /** @param {string} collection @param {string} key */
  const find = (collection, key) => rows.get(collection)?.get(key)?.value;
  /** @param {T.RecordName[]} names */
  const read = (names) =>
    Promise.all(
      [...new Set(names.map((one) => one.collection))].map(async (collection) =>
        rows.set(
          collection,
          await readRows(
            client,
            collection,
            names.flatMap((one) => (one.collection === collection ? one.key : [])),
            hasPrivateValues(kind, collection),
          ),
        ),
      ),
    );
  /** @param {{record: string, members: string[]}} request */
  const listSources = ({record, members}) => [
    {collection: kind.collection, key: record},
    ...members.flatMap((path) => findSource(kind, record, resolveShown(kind, path), find) ?? []),
  ];
  await read(requests.flatMap(listSources));
  await read(requests.flatMap(listSources)); // This finds the records that they refer to.
  const certifiable = await selectCertifiable(
    client,
    kind,
    requests.map(({record}) => record),
  );

  return Promise.all(
    requests.map(async (request) => {
      const {record, members} = request;
      const own = find(kind.collection, record);
      const values = readShownValues(kind, request, find);
      const expires = kind.until && partOf(own, kind.until);
      /** @type {T.CertifiedContent["obstacle"]} */
      const obstacle = !own
        ? "missing"
        : !certifiable.has(record)
          ? "condition"
          : findDigests(values).length > 0
            ? "hidden"
            : listSources(request).some((one) => hasFileKey(find(one.collection, one.key)))
              ? "fileKey"
              : (endOfDay(expires) ?? Infinity) <= nowSeconds()
                ? "expired"
                : undefined;
      return {
        record,
        members,
        values,
        obstacle,
        shows: await hashShownValues(values),
        owner: kind.isOwned ? partOf(own, "owner") : undefined,
      };
    }),
  );
}

/**
 * Compares as `jotchain site` does.
 * @param {T.IssuedRecord} issued with its private values @param {T.CertifiedContent} content
 */
export const isOutOfDate = (issued, {obstacle, owner, shows}) =>
  obstacle === "missing" ||
  obstacle === "condition" ||
  owner !== issued.owner ||
  (typeof issued.shows === "string" && shows !== issued.shows);

/** @param {{url: string}} site @param {string} id @param {string} link of the record */
export const writeRecordLink = ({url}, id, link) =>
  `${url}/#${id.replace("urn:uuid:", "")}.${link}`;

/**
 * Returns the action that issues a certificate with exactly this content.
 * @param {T.CertificateKind} kind @param {T.CertifiedContent} content
 */
export function certifyContent(kind, {record, shows, obstacle}) {
  if (obstacle) throw new InputError(OBSTACLES[obstacle]);
  const link = `${toBase64url(randomBytes(16))}.${toBase64url(randomBytes(32))}`;
  return {action: kind.actions.issue, id: `urn:uuid:${crypto.randomUUID()}`, record, link, shows};
}

/**
 * Prepares a certificate for a record.  The caller submits its `action`.
 * @param {Client} client @param {string} collection @param {string} record
 */
export async function createRecordCertificate(client, collection, record) {
  const kind = (await client.contracts())
    .filter(({retired}) => retired === undefined)
    .map((contract) => readCertificateKind(contract, collection))
    .find(Boolean);
  if (!kind) throw new InputError(`No contract declares a certificate for ${collection}.`);
  const [content] = await readCertified(client, kind, [{record, members: kind.members}]);
  const action = certifyContent(kind, content);
  /** @type {T.CertificateSite | undefined} */
  const site = await client.record(kind.sites, content.owner ?? "site");
  if (!site) throw new InputError(`First set the website, with ${kind.actions.setSite}.`);
  return {
    id: action.id,
    action,
    values: content.values,
    link: writeRecordLink(site, action.id, action.link),
  };
}
