// SPDX-License-Identifier: Apache-2.0
// Finds out whether transcripts still agree with the records.
import {findOutdated} from "jotchain/certificate_status";
import type {CertificateRecord, CertificateSite, Correction, Row} from "jotchain/types";
import type {Listed} from "../certificates/kind";
import type {SitePlace} from "../certificates/site_place";
import {mayCall, mayRead, network} from "../state/network";
import {readRecord, readRecords} from "../state/records";
import {client} from "../state/session";
import {t} from "../texts";
import {listAdmins} from "../widgets/values";

/** A record with what lists show about it.  `holder` is the current name, or else the ID. */
export type Certificate = CertificateRecord & Listed & {subject: string; corrections: Correction[]};

/** The collections whose private values a certificate needs. */
export const SOURCES = ["certificates", "students", "grades"];
export const findHiddenSource = (): string | undefined => SOURCES.find((one) => !mayRead(one));
export const mayIssue = (): boolean => !findHiddenSource() && mayCall("issue_certificate");

export const SITE = "certificate_site";
export const readSite = () => readRecord<CertificateSite>(SITE, "site");

export const findPlace = (): SitePlace => ({
  sites: SITE, logos: "certificate_logo", key: "site", page: "#certificates",
  issued: "certificates", sources: SOURCES,
  actions: {setSite: "set_certificate_site", setLogo: "set_certificate_logo", publish: "record_publication"},
  usualName: network.value.name, advice: t.transcripts.askForSite(listAdmins()),
  texts: t.transcripts,
});

export const titleOf = (isTranscript: boolean) =>
  isTranscript ? t.transcripts.transcript : t.transcripts.certificate;

/** Returns a function that gives the name for a key, or else the key itself. */
async function readNames(collection: "students" | "courses", keys: string[]) {
  const rows = await readRecords<{name: unknown}>(collection, keys);
  return (key: string) => {
    const name = rows.get(key)?.value.name;
    return typeof name === "string" ? name : key;
  };
}

export async function addStatus(rows: Row<CertificateRecord>[]): Promise<Row<Certificate>[]> {
  const records = rows.map(({value}) => value);
  const [outdated, nameOfStudent, nameOfCourse, site] = await Promise.all([
    findOutdated(client, records),
    readNames("students", records.map(({student}) => student)),
    readNames("courses", records.map(({courses}) => courses[0])),
    readSite(),
  ]);
  return rows.map((row) => {
    const {id, state, student, courses, transcript} = row.value;
    const subject = courses.length === 1 ? nameOfCourse(courses[0]) : titleOf(transcript);
    const corrections = outdated.get(id) ?? [];
    const status = state === "withdrawn" ? row.value.replaced_by ? "replaced" : state
      : state === "issued" && site?.value.published?.left_out.includes(id) ? "rejected"
      : corrections.length > 0 ? "outdated" : state;
    return {...row, value: {...row.value, status, subject, corrections, record: student,
      holder: nameOfStudent(student)}};
  });
}

