// SPDX-License-Identifier: Apache-2.0
// Whether the certificates of records still agree with them, and who is their issuer.
import {hasPrivateValues, isOutOfDate, readCertified} from "jotchain/record_certificates";
import {endOfDay} from "jotchain/record_credential";
import {kindOfRows, resolveShown} from "jotchain/shown_values";
import {nowSeconds} from "jotchain/time";
import type {CertificateKind, CertifiedContent, IssuedRecord, Row} from "jotchain/types";
import {me, nameOrganisation, network} from "../state/network";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {listAdmins} from "../widgets/values";
import type {Listed} from "./kind";
import {type SitePlace, readSiteAt} from "./site";

export type KindProps = {kind: CertificateKind};
/** `content` is what its members are now.  A withdrawn certificate has none. */
export type Certificate = IssuedRecord & Listed & {content?: CertifiedContent};

export const linkToCertified = ({collection}: CertificateKind, ...rest: string[]): string =>
  linkTo("certified", collection, ...rest);

/** The issuer is the user's organisation if the records have owners, and otherwise the network. */
export const findIssuer = ({isOwned}: CertificateKind): string | undefined =>
  isOwned ? me.value?.organisation : undefined;

export function placeOf(kind: CertificateKind): SitePlace {
  const issuer = findIssuer(kind);
  const texts = t.certified;
  return {
    ...kind,
    texts,
    key: issuer ?? "site",
    page: linkToCertified(kind),
    usualName: issuer ? nameOrganisation(issuer) : network.value.name,
    advice: issuer ? texts.askIssuer : texts.askForSite(listAdmins()),
  };
}

const listShownCollections = (kind: CertificateKind, members: string[]): string[] => [
  kind.collection,
  ...members.map((path) => resolveShown(kind, path).collection),
];

/** The collections that the pages read. */
export const listTopics = (kind: CertificateKind): string[] => [
  ...new Set([
    kind.issued,
    kind.sites,
    ...listShownCollections(kind, kind.members),
    ...(kind.rows ? listShownCollections(kindOfRows(kind, kind.rows), kind.rows.members) : []),
  ]),
];

export const listPrivateTopics = (kind: CertificateKind): string[] =>
  listTopics(kind).filter((collection) => hasPrivateValues(kind, collection));

export async function addStatus(
  kind: CertificateKind,
  rows: Row<IssuedRecord>[],
): Promise<Row<Certificate>[]> {
  const issued = rows.filter(({value}) => value.state === "issued");
  const [contents, site] = await Promise.all([
    readCertified(
      client,
      kind,
      issued.map(({value}) => value),
    ),
    readSiteAt(placeOf(kind)),
  ]);
  return rows.map((row) => {
    const content: CertifiedContent | undefined = contents[issued.indexOf(row)];
    const status = !content
      ? "withdrawn"
      : isOutOfDate(row.value, content)
        ? "outdated"
        : site?.value.published?.left_out.includes(row.key)
          ? "rejected"
          : (endOfDay(row.value.expires, kind) ?? Infinity) <= nowSeconds()
            ? "expired"
            : "issued";
    return {...row, value: {...row.value, status, content, holder: row.value.record}};
  });
}
