// SPDX-License-Identifier: Apache-2.0
// The declaration `certificate` in the description of a contract, which can be any JSON.
/** @import * as T from "./types.js" */
import {isObject} from "./encoding.js";

/** Follows the names of members.  @param {unknown} value @param {string[]} path @returns {any} */
export const partOf = (value, ...path) =>
  path.reduce(
    (outer, name) => (isObject(outer) && Object.hasOwn(outer, name) ? outer[name] : undefined),
    value,
  );

/** @param {unknown} list @returns {string[]} */
export const textsIn = (list) =>
  Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];

/**
 * Returns the names of the collections and the actions that a certificate generates.
 * @param {string} collection @param {string} one the name of one of its records
 */
export const nameCertificateParts = (collection, one) => ({
  issued: `${collection}_certificates`,
  sites: `${collection}_sites`,
  logos: `${collection}_logos`,
  actions: {
    issue: `certify_${one}`,
    withdraw: `withdraw_${one}_certificate`,
    setSite: `set_${one}_site`,
    setLogo: `set_${one}_logo`,
    setPins: `set_${one}_pins`,
    publish: `record_${one}_publication`,
  },
});

/**
 * Returns undefined if the collection has no certificate.
 * @param {unknown} contract @param {string} collection @returns {T.CertificateKind | undefined}
 */
export function readCertificateKind(contract, collection) {
  const entry = partOf(contract, "collections", collection);
  const {title, show, where, until, stated, roles, rows} = Object(partOf(entry, "certificate"));
  const one = partOf(entry, "singular");
  if (typeof title !== "string" || typeof one !== "string") return undefined;
  return {
    contract,
    collection,
    title,
    members: textsIn(show),
    roles: textsIn(roles),
    where: Array.isArray(where) ? where : [],
    until: textsIn([until])[0],
    ...(stated === true && {isStated: true}),
    ...(isObject(rows) && {
      rows: {
        collection: textsIn([rows.collection]).join(),
        by: textsIn([rows.by]).join(),
        members: textsIn(rows.show),
        where: Array.isArray(rows.where) ? rows.where : [],
        formulas: textsIn([rows.formulas])[0] ?? "[]",
        ...(rows.fallbacks && {fallbacks: textsIn(rows.fallbacks)}),
      },
    }),
    isOwned: !!entry.owned,
    ...nameCertificateParts(collection, one),
  };
}
