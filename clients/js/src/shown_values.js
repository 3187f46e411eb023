// SPDX-License-Identifier: Apache-2.0
// What a declared certificate shows of its records.  src/tasks/certificates/declared_certificate.cpp must
// find the same values.
/** @import * as T from "./types.js" */
import {partOf, textsIn} from "./certificate_kinds.js";
import {isSealed} from "./disclosures.js";
import {canonicalJson, hashText, isObject} from "./encoding.js";

/** @typedef {(collection: string, key: string) => unknown} FindRecord */

/**
 * A certificate keeps the names that the members had when it was issued.
 * @param {T.CertificateKind} kind @param {string} collection @param {string} issuedName
 * @returns {T.ShownMember}
 */
function findMember({contract}, collection, issuedName) {
  const entry = partOf(contract, "collections", collection);
  const [name] = Object.entries(Object(partOf(entry, "was"))).find(([, former]) =>
    textsIn(former).includes(issuedName),
  ) ?? [issuedName];
  return {collection, name, schema: partOf(entry, "schema", "properties", name)};
}

/**
 * Returns the member that a path names.  A `ref` that leads to it is `via`.
 * @param {T.CertificateKind} kind @param {string} path @returns {T.ShownMember}
 */
export function resolveShown(kind, path) {
  const [first, second] = path.split(".");
  const via = findMember(kind, kind.collection, first);
  const target = /^ref:(.+)/.exec(textsIn([partOf(via.schema, "format")]).join())?.[1] ?? "";
  return second === undefined ? via : {...findMember(kind, target, second), via};
}

/**
 * Reads a member of the current form, also from a record that an earlier version has stored.
 * @param {T.CertificateKind} kind @param {T.ShownMember} member @param {unknown} record
 */
function readMember({contract}, {collection, name}, record) {
  const entry = partOf(contract, "collections", collection);
  if (!isObject(record) || textsIn(partOf(entry, "removed")).includes(name)) return undefined;
  const stored = [...textsIn(partOf(entry, "was", name)), name].find((one) =>
    Object.hasOwn(record, one),
  );
  return stored ? record[stored] : partOf(entry, "defaults", name);
}

/**
 * Returns the record that has a member, if the certified record leads to one.
 * @param {T.CertificateKind} kind @param {string} key @param {T.ShownMember} member
 * @param {FindRecord} find @returns {T.RecordName | undefined}
 */
export function findSource(kind, key, {collection, via}, find) {
  const source = via ? readMember(kind, via, find(kind.collection, key)) : key;
  return collection && typeof source === "string" ? {collection, key: source} : undefined;
}

/** The paths of linked rows begin in their own collection.
 * @param {T.CertificateKind} kind @param {{collection: string}} rows @returns {T.CertificateKind} */
export const kindOfRows = (kind, {collection}) => ({...kind, collection});

/**
 * Returns the records from which the values come, as far as `find` knows the references.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} request @param {FindRecord} find
 * @returns {T.RecordName[]}
 */
export const listSources = (kind, {record, members, rows}, find) => [
  {collection: kind.collection, key: record},
  ...members.flatMap((path) => findSource(kind, record, resolveShown(kind, path), find) ?? []),
  ...(rows?.keys.flatMap((key) =>
    listSources(kindOfRows(kind, rows), {record: key, members: rows.members}, find),
  ) ?? []),
];

/**
 * A file has only its name and hash.  No proof discloses those of a private file, because they are
 * one value with its key.  They then come from `stated`, and the certificate's hash confirms them.
 * @param {any} value @param {any} stated @returns {T.Json}
 */
function showValue(value, stated) {
  if (Array.isArray(value)) return value.map((item, index) => showValue(item, stated?.[index]));
  if (!isObject(value)) return value;
  if (!("@file" in value))
    return Object.fromEntries(
      Object.entries(value).map(([name, part]) => [name, showValue(part, partOf(stated, name))]),
    );
  const details = isSealed(value.secret) ? (stated ?? value.secret) : (value.secret ?? value);
  if (isSealed(details)) return details;
  return details.name === undefined ? null : {name: details.name, sha256: details.sha256};
}

/** @param {T.LinkedRows} rows @param {Record<string, T.Json>} values of one row */
const dropUnneededFallbacks = ({members, fallbacks}, values) =>
  Object.fromEntries(
    Object.entries(values).filter(
      ([path]) =>
        !textsIn(fallbacks).includes(path) ||
        !Object.hasOwn(values, members[members.indexOf(path) - 1]),
    ),
  );

/**
 * Returns the values by path, without the empty ones.  A value that is not revealed stays sealed.
 * Linked rows are a list of such objects, under the name of their collection.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} issued
 * @param {FindRecord} find @param {unknown} [stated] the values in a credential
 * @returns {Record<string, T.Json>}
 */
export function readShownValues(kind, {record, members, rows}, find, stated) {
  const own = Object.fromEntries(
    members.flatMap((path) => {
      const member = resolveShown(kind, path);
      const source = findSource(kind, record, member, find);
      const found = source && readMember(kind, member, find(source.collection, source.key));
      const value = showValue(found, partOf(stated, path)) ?? [];
      return Array.isArray(value) && value.length === 0 ? [] : [[path, value]];
    }),
  );
  if (!rows) return own;
  const linked = rows.keys.map((key, index) =>
    dropUnneededFallbacks(
      rows,
      readShownValues(
        kindOfRows(kind, rows),
        {record: key, members: rows.members},
        find,
        partOf(stated, rows.collection)?.[index],
      ),
    ),
  );
  return {...own, [rows.collection]: linked};
}

/** Returns the member `shows` of a certificate's record. @param {object} values */
export const hashShownValues = (values) => hashText(canonicalJson(values));
