// SPDX-License-Identifier: Apache-2.0
import type {Row} from "jotchain/types";
import {IssueButton, OutdatedNote, StudentCertificates} from "../certificates/notices";
import {History} from "../../records/history";
import {mayCall, mayRead} from "../../state/network";
import {type PageProps, linkTo, linkToRecord} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en_forms";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {Button, Empty, Facts} from "../../ui/basics";
import type {Column} from "../../ui/table";
import {Loaded} from "../../widgets/loaded";
import {Value} from "../../widgets/values";
import {type Seat, type Student, readText, useSeats} from "./data";
import {CallButton, EnrolButton, EntryHeading, WithEntry} from "./parts";
import {HiddenSeatsNote, SeatTable, cancelColumns, gradeColumn, nameColumn} from "./seats";
import {changeId, correctEntry} from "./sheets";

function StudentFacts({student}: {student: Student}) {
  const facts: [string, unknown][] = [
    [labelOf("name"), readText(student.name) ? undefined : student.name],
    [labelOf("id"), student.id],
    [labelOf("born"), student.born],
    [labelOf("department"), student.department],
    [t.campus.registeredBy, student.registered_by],
  ];
  return <Facts class="strip" rows={facts.filter(([, value]) => value !== undefined)
    .map(([label, value]) => [label, <Value value={value} isPrivate/>])}/>;
}

function CoursesOf({student}: {student: string}) {
  const gradedBy: Column<Seat> = {title: t.campus.gradedBy, class: "under wide",
    cell: ({key, value: {grade}}) => grade && <>
      <Value value={grade.value.by}/>
      {" · "}<a href={linkToRecord("grades", key)}>{t.records.history}</a>
    </>};
  return <section>
    <h2>{t.campus.coursesAndGrades}</h2>
    <Loaded query={useSeats("student", student)}>{(seats) => seats.length === 0
      ? <Empty icon="book" title={t.campus.noCourses}/>
      : <SeatTable seats={seats}
        columns={[nameColumn("course"), gradeColumn(), gradedBy, ...cancelColumns()]}/>}
    </Loaded>
  </section>;
}

const StudentDetails = ({row}: {row: Row<Student>}) => <>
  <EntryHeading collection="students" row={row}>
    <CallButton needs="update_student" onClick={() => correctEntry("students", row)}>
      {t.campus.correct}
    </CallButton>
    {mayCall("move_enrolment") &&
      <CallButton needs="change_student_id" onClick={() => changeId(row)}>
        {t.campus.correctId}
      </CallButton>}
    <EnrolButton students={[row.key]}/>
    {mayRead("students") &&
      <Button href={linkTo("data", "students", row.key)}>{t.campus.allData}</Button>}
    {readText(row.value.name) && <IssueButton class="main" students={[row.key]}/>}
  </EntryHeading>
  <HiddenSeatsNote/>
  <OutdatedNote student={row.key}/>
  <StudentFacts student={row.value}/>
  <div class="split">
    <CoursesOf student={row.key}/>
    <aside>
      <StudentCertificates student={row.key}/>
      <History collection="students" id={row.key}/>
    </aside>
  </div>
</>;

export const StudentPage = ({args: [id]}: PageProps) =>
  <WithEntry<Student> collection="students" id={id}>
    {(row) => <StudentDetails row={row}/>}
  </WithEntry>;
