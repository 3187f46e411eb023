// SPDX-License-Identifier: Apache-2.0
// Transcripts on the pages of certificates.  The paper shows the verified credential, never the
// record's copy.
import {VerificationError} from "jotchain";
import {isPublished} from "jotchain/certificate_status";
import {openCertificate} from "jotchain/certificates";
import type {CertificateRecord, Correction} from "jotchain/types";
import type {VNode} from "preact";
import {IssueButton} from "../certificates/issue";
import type {Kind, Opened} from "../certificates/kind";
import {CertificatePages} from "../certificates/list";
import {readRecords} from "../state/records";
import type {PageProps} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {describeDelay, issue, useSources} from "./issuing";
import {Paper, type Verified} from "./paper";
import {type Certificate, SITE, SOURCES, addStatus, findHiddenSource, findPlace, mayIssue, readSite} from "./status";

/** A transcript is replaced by one with all present grades, and others keep their courses. */
function ReplaceNote({value, verified}: {value: Certificate; verified?: Verified}) {
  const {id, student, courses, transcript, corrections} = value;
  const texts = t.transcripts;
  const {data: sources} = useSources(student);
  const request = {student, courses: transcript ? undefined : courses, replaces: id};
  const delay = sources && describeDelay(sources, request.courses);
  const canReplace = mayIssue() && corrections.every(({now}) => now !== undefined);
  function describe({course, then, now}: Correction) {
    const grade = verified?.facts.grades.find((one) => one.course === course);
    const what = grade?.name ?? course ?? labelOf("name");
    return now === undefined ? texts.erased(what) : texts.corrected(what, then, now);
  }
  const replace = <IssueButton place={findPlace()} issue={() => issue(request)} replaces
    disabled={!sources || !!delay}/>;
  return <Note kind="warn" title={texts.outdated} buttons={canReplace && replace}>
    {corrections.map(describe).join(" ")} {texts.siteSaysSo}
    {canReplace && delay && ` ${delay}`}
  </Note>;
}

/** A certificate that does not verify still has a page, so that it can be withdrawn. */
async function verify(value: Certificate): Promise<Partial<Opened>> {
  if (value.status === "rejected") return {};
  try {
    const verified = await openCertificate(client, value);
    return {correction: <ReplaceNote value={value} verified={verified}/>, ...verified && {
      paper: <Paper key={value.id} content={verified.facts} issued={verified}/>,
    }};
  } catch (error) {
    if (!(error instanceof VerificationError)) throw error;
    const status = value.state === "withdrawn" ? value.status : "rejected";
    return {fault: error.message, value: {...value, status}};
  }
}

async function open(ids: string[], signal: AbortSignal) {
  const PER_REQUEST = 20;
  const site = (await readSite())?.value;
  const opened: Opened[] = [];
  for (const rest = [...ids]; rest.length > 0;) {
    const some = rest.splice(0, PER_REQUEST);
    const rows = await readRecords<CertificateRecord>("certificates", some, {signal});
    for (const row of await addStatus(some.flatMap((id) => rows.get(id) ?? [])))
      opened.push({...row, title: row.value.subject, isOnSite: isPublished(site, row),
        ...await verify(row.value)});
  }
  return opened;
}

export const describeKind = (): Kind<CertificateRecord> => ({
  place: findPlace(), title: t.transcripts.title, howToIssue: t.transcripts.howToIssue,
  issued: "certificates", certified: "students", withdraw: "withdraw_certificate",
  topics: [...SOURCES, SITE], findHidden: findHiddenSource, hasPublicStatus: true,
  labels: {holder: labelOf("name"), subject: t.transcripts.what}, sorts: {issued: "issued_at"},
  addStatus, open,
});

export const CertificatesPage = ({args}: PageProps): VNode => <CertificatePages kind={describeKind()} args={args}/>;
