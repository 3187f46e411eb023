// SPDX-License-Identifier: Apache-2.0
import {IssueButton} from "../certificates/notices";
import {RecordTable} from "../../records/record_table";
import {mayRead} from "../../state/network";
import {t} from "../../texts";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {Empty, Heading} from "../../ui/basics";
import type {Column} from "../../ui/table";
import {HiddenNote, Value} from "../../widgets/values";
import type {Entry} from "./data";
import {AddStudentButton, EnrolButton, ImportButton, entryColumns} from "./parts";

export function StudentsPage() {
  const hasNames = mayRead("students");
  const changedBy: Column<Entry> = {title: t.campus.changedBy, class: "under wide",
    cell: ({value}) => <Value value={value.changed_by}/>};
  return <>
    <Heading title={labelOf("students")}>
      <ImportButton name="register_student"/>
      <AddStudentButton class="main"/>
    </Heading>
    <HiddenNote collection="students"/>
    <RecordTable collection="students" filter="department"
      columns={[...entryColumns("students", hasNames), changedBy]}
      searchLabel={hasNames ? t.campus.searchByName : t.campus.searchById}
      bulk={(keys) => <><EnrolButton students={keys}/><IssueButton students={keys}/></>}
      empty={<Empty icon="person" title={t.campus.noStudents}>{t.university.importOrAdd}</Empty>}/>
  </>;
}
