// SPDX-License-Identifier: Apache-2.0
// The QR codes of the certificates that records have now, for documents.  Nothing here issues one.
import type {CertificateSite, Row} from "jotchain/types";
import {t} from "../texts";
import {requestKind} from "./declared";
import {readSiteAt} from "./site_place";
import {type Certificate, findLink, mayReadIssued, placeOf, readIssuedFor} from "./status";
import {loadCertifiedTexts} from "./texts";

export type Lack = keyof typeof t.certified.lacks;
/** `link` is the text of the QR code.  `reason` is a sentence in the user's language. */
export type CurrentCode = {link: string} | {lack: Lack; reason: string};

const describeLack = (lack: Lack): CurrentCode => ({lack, reason: t.certified.lacks[lack]});

/** The newest valid certificate counts.  Without one, the newest of all gives the reason. */
function chooseCode(issued: Row<Certificate>[], site?: CertificateSite): CurrentCode {
  const chosen = issued.find(({value}) => value.status === "issued") ?? issued.at(0);
  if (!chosen || !site) return describeLack("none");
  const {status, content} = chosen.value;
  if (content?.obstacle === "hidden") return describeLack("hidden");
  if (status === "outdated" || status === "expired" || status === "rejected")
    return describeLack(status);
  const link = findLink(site, chosen);
  return link ? {link} : describeLack("hidden");
}

/**
 * Returns an entry for each key.  A code opens all values of its certificate, so only a user who
 * may read all of them gets it.
 */
export async function readCurrentCodes(
  collection: string,
  keys: string[],
  signal?: AbortSignal,
): Promise<Map<string, CurrentCode>> {
  await loadCertifiedTexts();
  const kind = await requestKind(collection, signal);
  if (!kind || !mayReadIssued(kind))
    return new Map(keys.map((key) => [key, describeLack(kind ? "hidden" : "undeclared")]));
  const [issued, site] = await Promise.all([
    readIssuedFor(kind, keys, signal),
    readSiteAt(placeOf(kind)),
  ]);
  return new Map(keys.map((key) => [key, chooseCode(issued.get(key)!, site?.value)]));
}
