// SPDX-License-Identifier: Apache-2.0
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import type {RecordAdditions} from "../../records/additions";
import type {TickedAction} from "../../records/ticked";
import {mayCall, mayRead} from "../../state/network";
import {type PageProps, linkTo, linkToRecord, navigate} from "../../state/router";
import {Records} from "../../table/records_page";
import {t} from "../../texts";
import "../../texts/en/forms";
import {Empty} from "../../ui/basics";
import type {TableColumn} from "../../ui/table";
import {Loaded} from "../../widgets/loaded";
import {Value} from "../../widgets/untyped_value";
import {
  IssueButton, OutdatedNote, StudentCertificates, labelIssue, mayIssue,
} from "../certificates/notices";
import "../texts/en_pages";
import {type Entry, type Seat, readText, useSeats} from "./data";
import {AddButton, CallButton, EnrolButton, ImportButton, openEnrolment} from "./parts";
import {HiddenSeatsNote, SeatTable, cancelColumns, gradeColumn, nameColumn} from "./seats";
import {changeId} from "./sheets";

function CoursesOf({student}: {student: string}) {
  const gradedBy: TableColumn<Seat> = {title: t.campus.gradedBy, class: "under wide",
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

const addToRecord = (row: Row<Entry>): RecordAdditions => ({
  correction: "update_student",
  buttons: <>
    {mayCall("move_enrolment") &&
      <CallButton needs="change_student_id" onClick={() => changeId(row)}>
        {t.campus.correctId}
      </CallButton>}
    <EnrolButton students={[row.key]}/>
    {readText(row.value.name) && <IssueButton students={[row.key]}/>}
  </>,
  notes: <>{mayRead("students") && <HiddenSeatsNote/>}<OutdatedNote student={row.key}/></>,
  sections: <CoursesOf student={row.key}/>,
  aside: <StudentCertificates student={row.key}/>,
});

const listTickedActions = (count: number): TickedAction[] => [
  mayCall("enrol_student") && {label: t.university.enrol, run: openEnrolment},
  mayIssue() && {label: labelIssue(count), icon: "paper",
    run: (keys: string[]) => navigate(linkTo("issue", ...keys))},
].flatMap((action) => action || []);

export const StudentsPage = ({args: [id]}: PageProps): VNode =>
  <Records collection="students" id={id || undefined} record={addToRecord} list={{
    offered: [], omitted: ["born", "registered_by"],
    buttons: <><ImportButton name="register_student"/><AddButton to="students" class="main"/></>,
    bulk: listTickedActions,
  }}/>;
