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
import {LINKED_ROWS_MAX, fitsOneProof, hasValidRows} from "./linked_rows.js";
import {hasPrivatePart} from "./private_parts.js";
import {endOfDay} from "./record_credential.js";
import {computeShownFormulas} from "./shown_formulas.js";
import {
  hashShownValues,
  kindOfRows,
  listSources,
  readShownValues,
  resolveShown,
} from "./shown_values.js";
import {findEnd, readStatedEnds} from "./stated_ends.js";
import {nowSeconds} from "./time.js";
import {apiPath} from "./transport.js";

const OBSTACLES = {
  missing: "The record does not exist.",
  condition: "The record does not meet the condition of its certificate.",
  hidden: "A private value of the certificate is not for you, or has not reached this node.",
  fileKey: "The certificate would reveal the key of a file. Declare that member as `private file`.",
  lostEnd: "The last day of the certificate is erased, or cannot be computed.",
  expired: "The certificate would have expired already.",
  tooMany: `A certificate can show at most ${LINKED_ROWS_MAX} linked rows, and this record has more.`,
  tooLarge: "The records of the certificate do not fit into one proof.",
};

/** @param {T.CertificateKind} kind @param {string} collection */
export const hasPrivateValues = ({contract}, collection) =>
  !!partOf(contract, "collections", collection, "private");

/**
 * Returns the columns that a certificate shows, and the references that lead to them.
 * @param {T.CertificateKind} kind
 * @param {{members: string[], rows?: {collection: string, members: string[]}}} shown
 * @returns {T.ShownMember[]}
 */
export const listShownColumns = (kind, {members, rows}) => [
  ...members
    .map((path) => resolveShown(kind, path))
    .flatMap((column) => (column.via ? [column.via, column] : [column])),
  ...(rows ? listShownColumns(kindOfRows(kind, rows), rows) : []),
];

/** In a closed network, a file that is not private has its key in the record.
 * @param {unknown} value @returns {boolean} */
const hasFileKey = (value) =>
  isObject(value) && "@file" in value
    ? "key" in value
    : typeof value === "object" && Object.values(value ?? {}).some(hasFileKey);

/** Returns conditions as parameters of a list. @param {{where: unknown[]}} declared */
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

/** Returns those keys whose records meet the conditions.
 * @param {Client} client @param {{collection: string, where: unknown[]}} kind
 * @param {string[]} keys */
async function selectCertifiable(client, kind, keys) {
  const requests = [];
  for (const rest = [...new Set(keys)]; rest.length > 0;) {
    const query = {...writeConditions(kind), key: rest.splice(0, KEYS_PER_REQUEST), limit: 1000};
    requests.push(client.request(apiPath("records", kind.collection), {query}));
  }
  return new Set((await Promise.all(requests)).flatMap(({records}) => records).map(({key}) => key));
}

/** Reads the records that the certificates use, and returns a function that finds them.
 * @param {Client} client @param {T.CertificateKind} kind @param {T.ShownSelection[]} requests */
async function readSources(client, kind, requests) {
  /** @type {Map<string, unknown>} */
  const records = new Map();
  /** @param {string} collection @param {string} key */
  const find = (collection, key) => records.get(`${collection}/${key}`);
  const withPrivate = new Set(
    requests
      .flatMap((request) => listShownColumns(kind, request))
      .filter(({schema}) => hasPrivatePart(schema))
      .map(({collection}) => collection),
  );
  function readMissing() {
    const names = requests
      .flatMap((request) => listSources(kind, request, find))
      .filter(({collection, key}) => !find(collection, key));
    return Promise.all(
      [...new Set(names.map((one) => one.collection))].map(async (collection) => {
        const keys = names.flatMap((one) => (one.collection === collection ? one.key : []));
        const rows = await readRows(client, collection, keys, withPrivate.has(collection));
        for (const [key, {value}] of rows) records.set(`${collection}/${key}`, value);
      }),
    );
  }
  await readMissing();
  await readMissing(); // This finds the records that they refer to.
  return find;
}

/** Returns a test whether a record meets `while`, and its rows their conditions on `today`.
 * @param {Client} client @param {T.CertificateKind} kind @param {T.ShownSelection[]} requests */
async function readConditions(client, kind, requests) {
  const records = await selectCertifiable(
    client,
    kind,
    requests.map(({record}) => record),
  );
  const keys = requests.flatMap(({rows}) => rows?.keys ?? []);
  const current = kind.rows?.where.some((one) => partOf(one, "variable"))
    ? await selectCertifiable(client, kind.rows, keys)
    : new Set(keys);
  /** @param {T.ShownSelection} request */
  return ({record, rows}) =>
    records.has(record) && (rows?.keys ?? []).every((key) => current.has(key));
}

/** Returns a function that finds the end of a record's new certificate.
 * @param {Client} client @param {T.CertificateKind} kind @param {T.ShownSelection[]} requests
 * @param {(collection: string, key: string) => unknown} find
 * @returns {Promise<(record: string) => import("./stated_ends.js").End>} */
async function readEnds(client, kind, requests, find) {
  if (!kind.isStated) return (record) => findEnd(kind, {value: find(kind.collection, record)});
  const keys = requests.map(({record}) => record);
  const ends = await readStatedEnds(client, kind, keys, hasPrivateValues(kind, kind.collection));
  return (record) => ends.get(record) ?? {isHidden: true};
}

/**
 * Returns what certificates would show now, and why they could not be issued.  The user must be a
 * reader of each private column that they show, or that gives their last day.
 * @param {Client} client @param {T.CertificateKind} kind
 * @param {T.ShownSelection[]} requests @returns {Promise<T.CertifiedContent[]>}
 */
export async function readCertified(client, kind, requests) {
  const find = await readSources(client, kind, requests);
  const meetsConditions = await readConditions(client, kind, requests);
  const endOf = await readEnds(client, kind, requests, find);
  /** @param {T.ShownSelection} request @param {boolean} isHidden
   * @param {T.CertifiedContent["statedEnd"]} end */
  function findObstacle(request, isHidden, end) {
    const own = find(kind.collection, request.record);
    const sources = listSources(kind, request, find);
    if (!own) return "missing";
    if (!meetsConditions(request) || !hasValidRows(kind, request, find)) return "condition";
    if (isHidden) return "hidden";
    if ((request.rows?.keys.length ?? 0) > LINKED_ROWS_MAX) return "tooMany";
    if (request.rows && !fitsOneProof(kind, sources, find)) return "tooLarge";
    if (sources.some((one) => hasFileKey(find(one.collection, one.key)))) return "fileKey";
    if (end === "lost") return "lostEnd";
    return end === "passed" ? "expired" : undefined;
  }

  return Promise.all(
    requests.map(async (request) => {
      const {record, members, rows} = request;
      const values = readShownValues(kind, request, find);
      const isHidden = findDigests(values).length > 0;
      const {expires, isLost, isHidden: isEndHidden = false} = endOf(record);
      const hasPassed = (endOfDay(expires, kind) ?? Infinity) <= nowSeconds();
      /** @type {T.CertifiedContent["statedEnd"]} */
      const statedEnd = isLost ? "lost" : !expires ? "none" : hasPassed ? "passed" : "ahead";
      return {
        record,
        members,
        values,
        ...(rows && {rows, derived: isHidden ? {} : computeShownFormulas(rows, values)}),
        ...(expires && {expires}),
        ...(kind.isStated && !isEndHidden && {statedEnd}),
        obstacle: findObstacle(request, isHidden || isEndHidden, statedEnd),
        shows: await hashShownValues(values),
        owner: kind.isOwned ? partOf(find(kind.collection, record), "owner") : undefined,
      };
    }),
  );
}

/**
 * Returns what a new certificate would show.  It has all linked rows that meet the condition.
 * @param {Client} client @param {T.CertificateKind} kind @param {string} record
 */
export async function draftCertified(client, kind, record) {
  /** @type {T.ShownSelection} */
  const request = {record, members: kind.members};
  if (kind.rows) {
    const {by, where, ...shown} = kind.rows;
    const query = writeConditions({where: [{op: "eq", member: by, value: record}, ...where]});
    /** @type {{keys: string[]}} */
    const {keys} = await client.request(apiPath("keys", shown.collection), {query});
    const order = new Intl.Collator("en", {numeric: true});
    request.rows = {...shown, keys: keys.slice(0, LINKED_ROWS_MAX + 1).sort(order.compare)};
  }
  return (await readCertified(client, kind, [request]))[0];
}

/** A certificate that was issued without a last day stays valid until its column's day has passed.
 * @param {T.IssuedRecord} issued @param {T.CertifiedContent} content */
const hasOtherEnd = (issued, {statedEnd, expires}) =>
  issued.expires
    ? !!statedEnd && issued.expires !== expires
    : statedEnd === "passed" || statedEnd === "lost";

/**
 * Compares as `jotchain site` does.
 * @param {T.IssuedRecord} issued with its private values @param {T.CertifiedContent} content
 */
export const isOutOfDate = (issued, content) =>
  content.obstacle === "missing" ||
  content.obstacle === "condition" ||
  content.owner !== issued.owner ||
  hasOtherEnd(issued, content) ||
  (typeof issued.shows === "string" && content.shows !== issued.shows);

/** @param {{url: string}} site @param {string} id @param {string} link of the record */
export const writeRecordLink = ({url}, id, link) =>
  `${url}/#${id.replace("urn:uuid:", "")}.${link}`;

/**
 * Returns the action that issues a certificate with exactly this content.  A last day that the
 * issuer states becomes public.
 * @param {T.CertificateKind} kind @param {T.CertifiedContent} content
 */
export function certifyContent(kind, {record, rows, shows, expires, obstacle}) {
  if (obstacle) throw new InputError(OBSTACLES[obstacle]);
  const link = `${toBase64url(randomBytes(16))}.${toBase64url(randomBytes(32))}`;
  return {
    action: kind.actions.issue,
    id: `urn:uuid:${crypto.randomUUID()}`,
    record,
    link,
    shows,
    ...(rows && {rows: rows.keys}),
    ...(kind.isStated && expires && {expires}),
  };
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
  const content = await draftCertified(client, kind, record);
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
