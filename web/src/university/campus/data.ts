// SPDX-License-Identifier: Apache-2.0
// The records of contracts/campus.jot and contracts/proposals.jot.
import type {ListOptions, Row, Sealed} from "jotchain/types";
import {useQuery} from "../../state/query";
import {listAllRecords, readRecords} from "../../state/records";
import {client, walletId} from "../../state/session";
import {t} from "../../texts";
import {compareTexts} from "../../texts/unicode";

/** A private text is revealed, sealed, or erased. */
export type PrivateText = string | Sealed | [];
export type Registry = "students" | "courses";
/** What students and courses have in common. */
export type Entry = {id: string; name: PrivateText; department: string; changed_by: string};
export type Course = Entry & {capacity?: number};
export type Enrolment = {course: string; student: string};
export type Grade = Enrolment & {grade: PrivateText; by: string};
/** An enrolment with its grade.  In a class, `name` is the student's, otherwise the course's. */
export type Seat = Enrolment & {name?: PrivateText; grade?: Row<Grade>};

/** The collections to which the user adds records, with an ID that the form suggests. */
export const KINDS = {
  students: {argument: "student", add: "register_student", firstId: "S00001"},
  courses: {argument: "course", add: "add_course", firstId: "C001"},
  nfts: {argument: "nft", add: "generate_nft", firstId: "N001"},
};

/** The two keys that an enrolment and its grade can have.  See `key_of` in the contract. */
export const keysOfEnrolment = ({course, student}: Enrolment) => [`${course}/${student}`,
  `${course}/${student}/the-first-${[...course].length}-characters-are-the-course`];

export const readText = (value: unknown) => typeof value === "string" ? value : "";

/** The ID stands for a name that cannot be shown. */
export const titleOf = (collection: string, id: string, name: unknown) =>
  readText(name) || (collection === "students" ? t.university.student(id) : id);

export const countRecords = async (collection: string, options: ListOptions) =>
  (await client.list(collection, {...options, limit: 0})).total ?? 0;

/** The class of a course, or the courses of a student, in the order of the names. */
export function useSeats(owner: keyof Enrolment, id: string) {
  const other = owner === "course" ? "student" : "course";
  return useQuery(["enrolments", "grades", `${other}s`], async (signal): Promise<Row<Seat>[]> => {
    const options = {where: {[owner]: id}, signal};
    const [enrolments, grades] = await Promise.all([
      listAllRecords<Enrolment>("enrolments", options), listAllRecords<Grade>("grades", options)]);
    const ids = enrolments.map(({value}) => value[other]);
    const entries = await readRecords<Entry>(`${other}s`, ids, {signal});
    const gradesByKey = new Map(grades.map((row) => [row.key, row]));
    const seats = enrolments.map((row) => ({...row, value: {...row.value,
      name: entries.get(row.value[other])?.value.name, grade: gradesByKey.get(row.key)}}));
    return seats.sort(({value: a}, {value: b}) =>
      compareTexts(readText(a.name), readText(b.name)) || compareTexts(a[other], b[other]));
  }, [id]);
}

export type Poll = {
  id: string; description: string; votes: number; closed?: boolean; hasVoted?: boolean;
};

/** Sets `hasVoted` for the user. */
export async function addOwnVotes(rows: Row<Poll>[], signal: AbortSignal) {
  const keyOf = (row: Row<Poll>) => `${row.key}/${walletId.value}`;
  const votes = await readRecords("votes", walletId.value ? rows.map(keyOf) : [], {signal});
  return rows.map((row) => ({...row, value: {...row.value, hasVoted: votes.has(keyOf(row))}}));
}
