// SPDX-License-Identifier: Apache-2.0
// What other pages say about certificates.  The code is loaded only for users who may read them.
import {mayCall, mayRead} from "../../state/network";
import {useQuery} from "../../state/query";
import {linkTo} from "../../state/router";
import {template} from "../../state/template";
import {t} from "../../texts";
import {labelOf} from "../../texts/format";
import {Button, Note} from "../../ui/basics";

/** The collections whose private values a certificate needs. */
export const SOURCES = ["certificates", "students", "grades"];
export const findHiddenSource = () => SOURCES.find((one) => !mayRead(one));
export const mayReadCertificates = () =>
  template.value.collections.has("certificates") && !findHiddenSource();
export const mayIssue = () => mayReadCertificates() && mayCall("issue_certificate");

export type Scope = {student?: string; course?: string};

/** Returns the notice about certificates that are out of date, or nothing if there are none. */
export function useOutdated(scope: Scope = {}) {
  const {data} = useQuery(SOURCES, async () =>
    mayIssue() ? (await import("./status")).describeOutdated(scope) : undefined, [scope]);
  return data;
}

export function OutdatedNote(scope: Scope) {
  const notice = useOutdated(scope);
  if (!notice) return null;
  const look = <Button href={notice.link}>{t.home.look}</Button>;
  return <Note kind="warn" title={notice.title} buttons={look}>{notice.text}</Note>;
}

/** A section that lists the certificates of a student, if there are any. */
export function StudentCertificates({student}: {student: string}) {
  const {data: module} =
    useQuery([], async () => mayReadCertificates() ? import("./status") : undefined);
  return module ? <module.CertificatesOf student={student}/> : null;
}

export const labelIssue = (count: number) => labelOf(count > 1 ? "certificates" : "certificate");

export const IssueButton = ({students, ...rest}: {students: string[]; class?: string}) =>
  !mayIssue() ? null : <Button icon="paper" href={linkTo("issue", ...students)} {...rest}>
    {labelIssue(students.length)}
  </Button>;
