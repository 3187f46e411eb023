// SPDX-License-Identifier: Apache-2.0
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {useRef, useState} from "preact/hooks";
import {OutdatedNote} from "../certificates/notices";
import type {RecordAdditions} from "../../records/additions";
import {type ExportFormat, downloadTable} from "../../records/export";
import {ExportButtons} from "../../records/record_table";
import {Records} from "../../table/records_page";
import {mayCall} from "../../state/network";
import {type Query, useQuery} from "../../state/query";
import {readRecord, readRecords} from "../../state/records";
import {type PageProps, linkTo} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatNumber} from "../../texts/format";
import {Button, Empty, Facts, Heading, Meter} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {type Course, type Seat, countRecords, readText, useSeats} from "./data";
import {GradeGrid} from "./grade_grid";
import {AddButton, CallButton, ImportButton} from "./parts";
import {
  GradeCounts, HiddenSeatsNote, SeatTable, cancelColumns, gradeColumn, idColumn, nameColumn,
} from "./seats";
import {enrol} from "./sheets";

type ListedCourse = Course & {taken?: number};
type ClassProps = {row: Row<Course>; seats: Row<Seat>[]};

const describeSeats = (taken: number, capacity?: number) =>
  capacity ? t.campus.share(formatNumber(taken), formatNumber(capacity)) : formatNumber(taken);

/** The columns have the names that an import of grades expects. */
const exportClass = ({row, seats}: ClassProps, format: ExportFormat) => downloadTable(row.key, [
  ["course", "student", "name", "grade"],
  ...seats.map(({value}) =>
    [value.course, value.student, value.name, value.grade?.value.grade].map(readText)),
], format);

function ClassList({row, seats}: ClassProps) {
  const facts = <Facts class="strip" rows={[
    [t.campus.seatsTaken, describeSeats(seats.length, row.value.capacity)],
    [t.campus.gradesMissing, seats.filter(({value}) => !value.grade).length || t.campus.none],
  ]}/>;
  if (!seats.length) return <>{facts}<Empty icon="person" title={t.campus.nobodyEnrolled}/></>;
  return <section>
    {facts}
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

const addToRecord = (row: Row<Course>, seats: Query<Row<Seat>[]>): RecordAdditions => ({
  correction: "update_course",
  buttons: <>
    <CallButton needs="enrol_student"
      onClick={() => enrol({collection: "students", given: [row.key]})}>
      {t.campus.enrolStudents}
    </CallButton>
    {!!seats.data?.length &&
      <CallButton needs="issue_grade" href={linkTo("courses", row.key, "grades")}
        class={mayCall("update_course") ? "" : "main"}>
        {t.university.enterGrades}
      </CallButton>}
  </>,
  notes: <><HiddenSeatsNote/><OutdatedNote course={row.key}/></>,
  sections: <Loaded query={seats}>{(all) => <ClassList row={row} seats={all}/>}</Loaded>,
  aside: <GradeCounts seats={seats.data ?? []}/>,
});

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

function CoursePage({id, wantsGrading}: {id: string; wantsGrading: boolean}): VNode {
  // The form stays if the user loses the role or a query fails, because it may have unsaved grades.
  const [isGrading] = useState(wantsGrading && mayCall("issue_grade"));
  const seats = useSeats("course", id);
  const course = useQuery(["courses"], async (signal) =>
    isGrading ? readRecord<Course>("courses", id, {signal}) : null);
  const last = useRef<Partial<ClassProps>>({}).current;
  last.row = course.data ?? last.row;
  last.seats = seats.data ?? last.seats;
  const pending: Query<unknown> = course.data === undefined ? course : seats;
  const status = <Loaded query={pending}>{() => null}</Loaded>;
  if (last.row && last.seats?.length) return <>{status}<Grading {...last as ClassProps}/></>;
  return isGrading && pending.data === undefined ? status
    : <Records<Course> collection="courses" id={id} record={(row) => addToRecord(row, seats)}/>;
}

async function addSeatsTaken(rows: Row<Course>[], signal: AbortSignal) {
  const counts = await readRecords<number>("enrolled", rows.map(({key}) => key), {signal});
  return rows.map((row) => ({...row, value: {...row.value, taken: counts.get(row.key)?.value}}));
}

function SeatsTaken({course: {taken = 0, capacity}}: {course: ListedCourse}) {
  const text = describeSeats(taken, capacity);
  return capacity ? <Meter count={taken} max={capacity}>{text}</Meter> : <>{text}</>;
}

function MissingGrades({course: {id, taken = 0}}: {course: ListedCourse}) {
  const {data: missing} = useQuery(["grades"], async (signal) =>
    taken && taken - await countRecords("grades", {where: {course: id}, signal}), [taken]);
  return <>{missing === undefined ? "" : missing > 0 ? formatNumber(missing) : t.campus.none}</>;
}

export const CoursesPage = ({args: [id, part]}: PageProps): VNode =>
  id ? <CoursePage id={id} wantsGrading={part === "grades"}/>
    : <Records<ListedCourse> collection="courses" list={{
      offered: [], omitted: ["added_by", "capacity", "changed_by"], sort: "name", isTall: true,
      extend: addSeatsTaken, topics: ["enrolled"],
      buttons: <><ImportButton name="add_course"/><AddButton to="courses" class="main"/></>,
      columns: [{title: t.campus.seatsTaken, cell: ({value}) => <SeatsTaken course={value}/>},
        {title: t.campus.gradesMissing, cell: ({value}) => <MissingGrades course={value}/>}],
    }}/>;
