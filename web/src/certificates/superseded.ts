// SPDX-License-Identifier: Apache-2.0
// Finds out whether a certificate is to be replaced, because newer formulas give other results.
//
// Only the page can compute these results, from private values.  So this browser remembers what it
// has found for the present formulas: the id of such a certificate, or that there is none.
import type {CertificateKind, IssuedRecord} from "jotchain/types";
import type {DeclaredCertificate} from "../state/certificates";
import {listRecords, readRecords} from "../state/records";
import {nodeAddress} from "../state/session";
import {requestKind} from "./declared";
import {addStatus, findIssuer, mayReadIssued} from "./status";

/** A kind needs the whole contract, and changes only with it. */
const kinds = new WeakMap<DeclaredCertificate, CertificateKind | null>();

async function searchSuperseded(kind: CertificateKind, signal: AbortSignal): Promise<string> {
  const owner = findIssuer(kind);
  const where = {state: "issued", ...(owner && {owner})};
  let after: string | undefined;
  do {
    const options = {where, limit: 200, after, private: false, signal};
    const {records, next} = await listRecords<IssuedRecord>(kind.issued, options);
    const older = records.filter(({value}) => value.rows?.formulas !== kind.rows!.formulas);
    const keys = older.map(({key}) => key);
    const rows = [...(await readRecords<IssuedRecord>(kind.issued, keys)).values()];
    const found =
      keys.length && (await addStatus(kind, rows)).find(({value}) => value.isSuperseded);
    if (found) return found.key;
    after = next;
  } while (after);
  return "";
}

async function isIssued({issued}: CertificateKind, key: string): Promise<boolean> {
  const {records} = await listRecords(issued, {
    key: [key],
    where: {state: "issued"},
    private: false,
  });
  return records.length > 0;
}

export async function hasSuperseded(
  declared: DeclaredCertificate,
  signal: AbortSignal,
): Promise<boolean> {
  const options = {where: {state: "issued"}, limit: 0, private: false, signal};
  if (!(await listRecords(declared.issued, options)).total) return false;
  const kind = kinds.get(declared) ?? (await requestKind(declared.collection, signal));
  kinds.set(declared, kind);
  if (!kind?.rows || !mayReadIssued(kind)) return false;
  const name = `superseded ${nodeAddress} ${kind.issued} ${findIssuer(kind) ?? ""}`;
  const prefix = `${kind.rows.formulas} `;
  const saved = localStorage.getItem(name);
  let id = saved?.startsWith(prefix) ? saved.slice(prefix.length) : undefined;
  if (id === undefined || (id && !(await isIssued(kind, id)))) {
    id = await searchSuperseded(kind, signal);
    localStorage.setItem(name, prefix + id);
  }
  return !!id;
}
