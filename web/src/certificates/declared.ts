// SPDX-License-Identifier: Apache-2.0
// The library proves a certificate from the stored contract, which the page passes on unread.
import {readCertificateKind} from "jotchain/certificate_kinds";
import {apiPath} from "jotchain/transport";
import type {CertificateKind} from "jotchain/types";
import {findCertificateKind} from "../state/certificates";
import {describeCollection} from "../state/descriptions";
import {client} from "../state/session";

/** Returns null if the table has no certificate. */
export async function requestKind(
  table: string,
  signal?: AbortSignal,
): Promise<CertificateKind | null> {
  if (!findCertificateKind(table)) return null;
  const path = apiPath("contracts", describeCollection(table).contract);
  return readCertificateKind(await client.request(path, {signal}), table) ?? null;
}
