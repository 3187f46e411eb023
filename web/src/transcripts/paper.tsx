// SPDX-License-Identifier: Apache-2.0
// A certificate as it is printed.
import type {CertificateFacts} from "jotchain/types";
import {PaperFrame} from "../certificates/paper";
import {t} from "../texts";
import {findPlace, titleOf} from "./status";

/** A certificate whose credential was verified. */
export type Verified = {facts: CertificateFacts; credential: string; link: string};
type Content = Pick<CertificateFacts, "site" | "student" | "grades" | "gradesRecorded">;

const ONE_COLUMN_MAX = 12;

const GradeTable = ({grades}: Pick<Content, "grades">) => <table>
  <thead><tr><th>{t.transcripts.course}</th><th>{t.transcripts.grade}</th></tr></thead>
  <tbody>{grades.map(({course, name, grade}) =>
    <tr key={course}>
      <th scope="row"><bdi class="course">{course}</bdi> <bdi>{name}</bdi></th>
      <td><bdi class="brief">{grade}</bdi></td>
    </tr>)}
  </tbody>
</table>;

/** Without `issued`, it is a preview and has no code. */
export function Paper({content, issued}: {content: Content; issued?: Verified}) {
  const {site, student, grades, gradesRecorded} = content;
  const isLong = grades.length > ONE_COLUMN_MAX;
  const half = Math.ceil(grades.length / 2);
  const columns = isLong ? [grades.slice(0, half), grades.slice(half)] : [grades];
  const issue = issued && {...issued.facts, link: issued.link, by: issued.facts.signer.name};
  return <PaperFrame place={findPlace()} site={site} seed={student.id} isLong={isLong} issue={issue}
    title={titleOf(grades.length === gradesRecorded)}>
    <p class="big"><bdi>{student.name}</bdi></p>
    <p><bdi>{t.transcripts.student(student.id)}</bdi> · <bdi>{student.department}</bdi></p>
    <div class="results">{columns.map((some) => <GradeTable grades={some}/>)}</div>
  </PaperFrame>;
}
