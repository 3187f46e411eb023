// SPDX-License-Identifier: Apache-2.0
// A certificate as it is printed.
import type {CertificateFacts} from "jotchain/types";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatDay} from "../../texts/format";
import {QrCode} from "../../ui/qr_code";
import {Rosette} from "../../ui/rosette";
import {titleOf} from "./status";

/** A certificate whose credential was verified. */
export type Verified = {facts: CertificateFacts; credential: string; link: string};
type Content = Pick<CertificateFacts, "site" | "student" | "grades" | "gradesRecorded">;

const ONE_COLUMN_MAX = 12;

const GradeTable = ({grades}: Pick<Content, "grades">) => <table>
  <thead><tr><th>{t.certificates.course}</th><th>{t.certificates.grade}</th></tr></thead>
  <tbody>{grades.map(({course, name, grade}) =>
    <tr key={course}>
      <th scope="row"><bdi>{name}</bdi></th><td><bdi class="brief">{grade}</bdi></td>
    </tr>)}
  </tbody>
</table>;

const Code = ({facts: {id, site, signer, time}, link}: Verified) => <footer>
  <QrCode text={link}/>
  <div>
    <p><b>{t.certificates.anyoneChecks}</b></p>
    <p>{t.certificates.scan(site.url.replace("https://", ""))}<br/>{t.certificates.distrust}</p>
    <p>{t.certificates.issuedBy} <bdi>{signer.name}</bdi>, {formatDay(time)}</p>
    <p>{t.certificates.number} {id.replace("urn:uuid:", "")}</p>
  </div>
</footer>;

/** Without `issued`, it is a preview and has no code. */
export function Paper({content, issued}: {content: Content; issued?: Verified}) {
  const {site, student, grades, gradesRecorded} = content;
  const isLong = grades.length > ONE_COLUMN_MAX;
  const half = Math.ceil(grades.length / 2);
  const columns = isLong ? [grades.slice(0, half), grades.slice(half)] : [grades];
  return <div class="preview">
    <article class="paper" data-long={isLong || undefined}>
      <Rosette id={student.id}/>
      <header><i class="mark" aria-hidden="true"/><p dir="auto">{site.name}</p></header>
      <h2>{titleOf(grades.length === gradesRecorded)}</h2>
      <p class="big"><bdi>{student.name}</bdi></p>
      <p><bdi>{t.certificates.student(student.id)}</bdi> · <bdi>{student.department}</bdi></p>
      <div class="results">{columns.map((some) => <GradeTable grades={some}/>)}</div>
      {issued ? <Code {...issued}/>
        : <footer><i class="qr soon"/><p>{t.certificates.codeLater}</p></footer>}
    </article>
  </div>;
}
