// SPDX-License-Identifier: Apache-2.0
// Whether the certificates of records still agree with them, and who is their issuer.
import {findDigests} from "jotchain/disclosures";
import {hasPrivatePart} from "jotchain/private_parts";
import {
  hasPrivateValues,
  isOutOfDate,
  listShownColumns,
  readCertified,
  writeRecordLink,
} from "jotchain/record_certificates";
import {endOfDay} from "jotchain/record_credential";
import {nowSeconds} from "jotchain/time";
import type {
  CertificateKind,
  CertificateSite,
  CertifiedContent,
  IssuedRecord,
  Row,
  ShownMember,
} from "jotchain/types";
import {findColumn} from "../registers/served_columns";
import {divideForFilters} from "../state/filter_batches";
import {mayCall, mayRead, me, nameOrganisation, network} from "../state/network";
import {listAllRecords} from "../state/records";
import {listReadRules} from "../state/rights";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {listAdmins} from "../widgets/values";
import type {Listed} from "./kind";
import {hasOtherResults} from "./results";
import {type SitePlace, readSiteAt} from "./site_place";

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
    sources: listTopics(kind),
    key: issuer ?? "site",
    page: linkToCertified(kind),
    usualName: issuer ? nameOrganisation(issuer) : network.value.name,
    advice: issuer ? texts.askIssuer : texts.askForSite(listAdmins()),
  };
}

/** Returns the other tables from which a formula derives the last day. */
export const listEndTables = (collection: string, until = ""): string[] =>
  findColumn(collection, until)?.linked_tables ?? [];

/** The collections that the pages read. */
export const listTopics = (kind: CertificateKind): string[] => [
  ...new Set([
    kind.issued,
    kind.sites,
    kind.collection,
    ...listShownColumns(kind, kind).map(({collection}) => collection),
    ...listEndTables(kind.collection, kind.until),
  ]),
];

/** A right to only some records is not enough: the other certificates would look out of date. */
const isHiddenColumn = ({collection, name, schema}: ShownMember): boolean =>
  hasPrivatePart(schema) &&
  !mayRead(collection) &&
  !listReadRules(collection).some(({columns, where}) => !where.length && columns.includes(name));

/** Returns the first collection in which the user may not read a value that the pages need. */
export const findHiddenTable = (kind: CertificateKind): string | undefined =>
  [kind.issued, kind.sites].find((one) => hasPrivateValues(kind, one) && !mayRead(one)) ??
  listShownColumns(kind, kind).find(isHiddenColumn)?.collection;

export const mayReadIssued = (kind: CertificateKind): boolean =>
  (!kind.isOwned || !!findIssuer(kind)) && !findHiddenTable(kind);

/** Whether a right opens only some certificates to the user, such as those of their own record. */
export const isHolder = (kind: CertificateKind): boolean =>
  !!findHiddenTable(kind) && listReadRules(kind.issued).length > 0;

/** Returns the contents whose results the present formulas would not give for the same rows. */
async function findSuperseded(
  kind: CertificateKind,
  contents: CertifiedContent[],
): Promise<CertifiedContent[]> {
  const {rows: present, members} = kind;
  if (!present || !mayCall(kind.actions.issue)) return [];
  const older = contents.filter(
    ({rows}) => rows?.collection === present.collection && rows.formulas !== present.formulas,
  );
  const again = await readCertified(
    client,
    kind,
    older.map(({record, rows}) => ({record, members, rows: {...present, keys: rows!.keys}})),
  );
  return older.filter(({derived}, index) => hasOtherResults(derived, again[index].derived));
}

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
  const contentOf = new Map(issued.map((row, index) => [row, contents[index]]));
  const superseded = await findSuperseded(kind, contents);
  return rows.map((row) => {
    const content = contentOf.get(row);
    // An older certificate can show a column that the user may not read, and so cannot compare.
    const isHidden = isHolder(kind)
      ? findDigests(content?.values).length > 0
      : listShownColumns(kind, row.value).some(isHiddenColumn);
    const status = !content
      ? "withdrawn"
      : isOutOfDate(isHidden ? {...row.value, shows: []} : row.value, content)
        ? "outdated"
        : site?.value.published?.left_out.includes(row.key)
          ? "rejected"
          : (endOfDay(row.value.expires, kind) ?? Infinity) <= nowSeconds()
            ? "expired"
            : "issued";
    const isSuperseded = status === "issued" && superseded.includes(content!);
    return {...row, value: {...row.value, status, isSuperseded, content, holder: row.value.record}};
  });
}

/** Returns for each record the issuer's certificates that are not withdrawn, the newest first. */
export async function readIssuedFor(
  kind: CertificateKind,
  keys: string[],
  signal?: AbortSignal,
): Promise<Map<string, Row<Certificate>[]>> {
  const owner = findIssuer(kind);
  const found = new Map<string, Row<Certificate>[]>(keys.map((key) => [key, []]));
  for (const batch of divideForFilters(found.keys())) {
    const where = {record: {in: batch}, state: "issued", ...(owner && {owner})};
    const rows = await listAllRecords<IssuedRecord>(kind.issued, {where, sort: "-index", signal});
    for (const row of await addStatus(kind, rows)) found.get(row.value.record)?.push(row);
  }
  return found;
}

/** Returns the text of the QR code, but only while the user sees the values that were certified. */
export function findLink(
  site: CertificateSite,
  {key, value}: Row<Certificate>,
): string | undefined {
  const {status, shows, content, link} = value;
  const isShown = (status === "issued" || status === "expired") && shows === content?.shows;
  return isShown && typeof link === "string" ? writeRecordLink(site, key, link) : undefined;
}

/** Returns an empty text if the user's organisation can certify this content. */
export function describeObstacle(
  kind: CertificateKind,
  {obstacle, owner}: CertifiedContent,
): string {
  const {obstacles} = t.certified;
  if (obstacle !== "missing" && owner !== findIssuer(kind)) return obstacles.foreign;
  return obstacle ? obstacles[obstacle] : "";
}

/** A certificate that lacks a newer linked row is valid too, but is no reason not to issue. */
export const findEqual = (
  issued: Row<Certificate>[],
  {rows}: CertifiedContent,
): Row<Certificate> | undefined =>
  issued.find(
    ({value}) =>
      value.status === "issued" &&
      !value.isSuperseded &&
      value.rows?.keys.length === rows?.keys.length,
  );
