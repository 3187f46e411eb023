// SPDX-License-Identifier: Apache-2.0
// Tables of enrolments and their grades.
import type {Row} from "jotchain/types";
import {useState} from "preact/hooks";
import {findChange} from "../../state/change_list";
import {mayCall, mayRead} from "../../state/network";
import {t} from "../../texts";
import {labelOf} from "../../texts/format";
import {compareTexts} from "../../texts/unicode";
import {Button} from "../../ui/basics";
import {Pager, type Sorting, Table, type TableColumn} from "../../ui/table";
import {HiddenNote} from "../../widgets/hidden_note";
import {Value} from "../../widgets/untyped_value";
import {RecordBadge} from "../../widgets/values";
import "../texts/en_pages";
import {type Seat, readText} from "./data";
import {EntryLink} from "./entry_link";
import {cancelEnrolment} from "./sheets";

/** Nearly every class fits on one page, so that it can be printed at once. */
const PAGE_SIZE = 1000;

export const HiddenSeatsNote = () =>
  <HiddenNote collection={mayRead("students") ? "grades" : "students"}/>;

export const GradeBadge = ({seat: {key, value}}: {seat: Row<Seat>}) =>
  <RecordBadge collection="grades" id={key} height={value.grade?.height}/>;

export const nameColumn = (member: "student" | "course"): TableColumn<Seat> => ({
  title: labelOf(member),
  cell: ({key, value, height}) => <>
    <EntryLink collection={`${member}s`} id={value[member]} name={value.name}/>
    {!value.grade && !findChange("grades", key) &&
      <> <RecordBadge collection="enrolments" id={key} height={height}/></>}
  </>,
});

export const idColumn = (): TableColumn<Seat> =>
  ({title: labelOf("id"), cell: ({value}) => <bdi class="brief">{value.student}</bdi>});

export const gradeColumn = (): TableColumn<Seat> => ({
  title: labelOf("grade"),
  cell: (seat) => <>
    {seat.value.grade ? <b><Value value={seat.value.grade.value.grade} isPrivate/></b>
      : <span class="under">{t.campus.noGrade}</span>}
    {" "}<GradeBadge seat={seat}/>
  </>,
});

/** There is none if the user or the contract of the network cannot cancel enrolments. */
export const cancelColumns = (): TableColumn<Seat>[] => !mayCall("cancel_enrolment") ? [] : [{
  title: t.campus.enrolment, class: "unprinted",
  cell: (seat) =>
    <Button class="quiet" onClick={() => cancelEnrolment(seat)}>{t.campus.cancelEnrolment}</Button>,
}];

type SeatTableProps = {
  seats: Row<Seat>[]; columns: TableColumn<Seat>[]; class?: string; sorting?: Sorting;
};

export function SeatTable({seats, ...rest}: SeatTableProps) {
  const [offset, setOffset] = useState(0);
  return <>
    <Table rows={seats.slice(offset, offset + PAGE_SIZE)} {...rest}/>
    {seats.length > PAGE_SIZE &&
      <Pager offset={offset} total={seats.length} size={PAGE_SIZE} onMove={setOffset}/>}
  </>;
}

/** Shows how often each grade was given. */
export function GradeCounts({seats}: {seats: Row<Seat>[]}) {
  const counts = new Map<string, number>();
  for (const {value} of seats) {
    const grade = readText(value.grade?.value.grade);
    if (grade) counts.set(grade, (counts.get(grade) ?? 0) + 1);
  }
  if (counts.size === 0) return null;
  const most = Math.max(...counts.values());
  const grades = [...counts.keys()].sort(compareTexts);
  return <section>
    <h2>{t.campus.gradesSoFar}</h2>
    <ul class="spread">{grades.map((grade) => <li>
      <b>{grade}</b><i style={{width: `${70 * counts.get(grade)! / most}%`}}/>{counts.get(grade)}
    </li>)}</ul>
  </section>;
}
