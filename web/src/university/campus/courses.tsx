// SPDX-License-Identifier: Apache-2.0
import type {Row} from "jotchain/types";
import {RecordTable} from "../../records/record_table";
import {useQuery} from "../../state/query";
import {readRecords} from "../../state/records";
import type {PageProps} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatNumber, labelOf} from "../../texts/format";
import {Empty, Heading, Meter} from "../../ui/basics";
import type {Column} from "../../ui/table";
import {CourseDetails, describeSeats} from "./course";
import {type Course, countRecords} from "./data";
import {CallButton, ImportButton, WithEntry, entryColumns} from "./parts";
import {addEntry} from "./sheets";

type ListedCourse = Course & {taken?: number};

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

function CourseList() {
  const columns: Column<ListedCourse>[] = [...entryColumns("courses"),
    {title: t.campus.seatsTaken, cell: ({value}) => <SeatsTaken course={value}/>},
    {title: t.campus.gradesMissing, cell: ({value}) => <MissingGrades course={value}/>}];
  return <>
    <Heading title={labelOf("courses")}>
      <ImportButton name="add_course"/>
      <CallButton needs="add_course" class="main" icon="plus" onClick={() => addEntry("courses")}>
        {t.university.add.courses}
      </CallButton>
    </Heading>
    <RecordTable<ListedCourse> collection="courses" columns={columns}
      filter="department" sort="name"
      searchLabel={t.campus.searchByName} extend={addSeatsTaken} topics={["enrolled"]}
      empty={<Empty icon="book" title={t.campus.noCourses}>{t.university.importOrAdd}</Empty>}/>
  </>;
}

export const CoursesPage = ({args: [id, part]}: PageProps) => !id ? <CourseList/>
  : <WithEntry<Course> collection="courses" id={id}>
    {(row) => <CourseDetails row={row} wantsGrading={part === "grades"}/>}
  </WithEntry>;
