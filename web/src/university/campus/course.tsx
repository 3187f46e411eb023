// SPDX-License-Identifier: Apache-2.0
import type {Row} from "jotchain/types";
import {useState} from "preact/hooks";
import {OutdatedNote} from "../certificates/notices";
import {type ExportFormat, downloadTable} from "../../records/export";
import {History} from "../../records/history";
import {ExportButtons} from "../../records/record_table";
import {mayCall} from "../../state/network";
import {linkTo} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatNumber, labelOf} from "../../texts/format";
import {Button, Empty, Facts, Heading} from "../../ui/basics";
import {Value} from "../../widgets/values";
import {type Course, type Seat, readText, useSeats} from "./data";
import {GradeGrid} from "./grade_grid";
import {CallButton, EntryHeading, KeptLoaded} from "./parts";
import {
  GradeCounts, HiddenSeatsNote, SeatTable, cancelColumns, gradeColumn, idColumn, nameColumn,
} from "./seats";
import {correctEntry, enrol} from "./sheets";

type ClassProps = {row: Row<Course>; seats: Row<Seat>[]};

export const describeSeats = (taken: number, capacity?: number) =>
  capacity ? t.campus.share(formatNumber(taken), formatNumber(capacity)) : formatNumber(taken);

/** The columns have the names that an import of grades expects. */
const exportClass = ({row, seats}: ClassProps, format: ExportFormat) => downloadTable(row.key, [
  ["course", "student", "name", "grade"],
  ...seats.map(({value}) =>
    [value.course, value.student, value.name, value.grade?.value.grade].map(readText)),
], format);

function ClassList({row, seats}: ClassProps) {
  if (seats.length === 0) return <Empty icon="person" title={t.campus.nobodyEnrolled}/>;
  return <section>
    <div class="between">
      <h2>{t.campus.classList}</h2>
      <div class="buttons">
        <Button icon="print" onClick={() => print()}>{t.common.print}</Button>
        <ExportButtons run={(format) => exportClass({row, seats}, format)}/>
      </div>
    </div>
    <SeatTable seats={seats}
      columns={[nameColumn("student"), idColumn(), gradeColumn(), ...cancelColumns()]}/>
  </section>;
}

const Overview = ({row, seats}: ClassProps) => <>
  <EntryHeading collection="courses" row={row}>
    <CallButton needs="update_course" onClick={() => correctEntry("courses", row)}>
      {t.campus.correct}
    </CallButton>
    <CallButton needs="enrol_student"
      onClick={() => enrol({collection: "students", given: [row.key]})}>
      {t.campus.enrolStudents}
    </CallButton>
    {seats.length > 0 &&
      <CallButton needs="issue_grade" class="main" href={linkTo("courses", row.key, "grades")}>
        {t.university.enterGrades}
      </CallButton>}
  </EntryHeading>
  <HiddenSeatsNote/>
  <OutdatedNote course={row.key}/>
  <Facts class="strip" rows={[
    [labelOf("id"), row.key],
    [labelOf("department"), <Value value={row.value.department}/>],
    [t.campus.seatsTaken, describeSeats(seats.length, row.value.capacity)],
    [t.campus.gradesMissing, seats.filter(({value}) => !value.grade).length || t.campus.none],
  ]}/>
  <div class="split">
    <ClassList row={row} seats={seats}/>
    <aside><GradeCounts seats={seats}/><History collection="courses" id={row.key}/></aside>
  </div>
</>;

const Grading = ({row, seats}: ClassProps) => <>
  <Heading title={t.university.enterGrades}
    back={[linkTo("courses", row.key), readText(row.value.name)]}/>
  <HiddenSeatsNote/>
  <OutdatedNote course={row.key}/>
  <div class="split">
    <section><GradeGrid course={row.value} seats={seats}/></section>
    <aside>
      <GradeCounts seats={seats}/>
      <section><h2>{t.campus.faster}</h2><p class="under">{t.campus.fasterAdvice}</p></section>
    </aside>
  </div>
</>;

export function CourseDetails({row, wantsGrading}: {row: Row<Course>; wantsGrading: boolean}) {
  // The form stays if the user loses the role, because it may contain unsaved grades.
  const [isGrading] = useState(wantsGrading && mayCall("issue_grade"));
  return <KeptLoaded query={useSeats("course", row.key)}>{(seats) => isGrading && seats.length > 0
    ? <Grading row={row} seats={seats}/> : <Overview row={row} seats={seats}/>}
  </KeptLoaded>;
}
