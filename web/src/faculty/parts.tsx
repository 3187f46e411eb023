// SPDX-License-Identifier: Apache-2.0
import type {Row} from "jotchain/types";
import {walletId} from "../state/session";
import {listPublicRows, readCell} from "./cells";
import type {FacultyParts} from "./index";
import {Offers, isEnrolled, readOffer} from "./offers";
import {listFailingActions} from "./standing";
import {loadFacultyTexts} from "./texts";
import {addToVote} from "./vote";

const ENROLLING = ["enrol_student", "join_waiting_list"];
/** In a term, these belong to its offer.  The course has only the values that an offer begins with. */
const REPLACED_BY_OFFER = [
  "teacher",
  "credits",
  "enrol_until",
  "capacity",
  "taken",
  "course_runs",
  "results",
  ...ENROLLING,
];

const readPresentTerm = async (signal: AbortSignal): Promise<Row<unknown> | undefined> =>
  (await listPublicRows("study_terms", {state: "present"}, signal)).at(0);

/** Before the first term, a student enrols on the usual page of a course. */
async function readCourseParts(signal: AbortSignal): Promise<FacultyParts> {
  const [term, [student]] = await Promise.all([
    readPresentTerm(signal),
    listPublicRows("students", {account: walletId.value!}, signal),
  ]);
  if (!term || !student) return {};
  const study = {term, student};
  return {
    list: <Offers study={study} />,
    record: ({key}) => ({omitted: REPLACED_BY_OFFER, notes: <Offers study={study} course={key} />}),
  };
}

export async function readRegistrarParts(
  course: string,
  signal: AbortSignal,
): Promise<FacultyParts> {
  const term = await readPresentTerm(signal);
  const runs = term
    ? await listPublicRows("course_runs", {study_term: term.key, course}, signal)
    : [];
  const failing = listFailingActions(!!term, runs.map(readOffer).at(0));
  // A course counts only those who have enrolled before the first term.
  const hasNoCount = (row: Row<unknown>): boolean => !!term && !readCell("courses", row, "taken");
  return {record: (row) => ({omitted: hasNoCount(row) ? [...failing, "taken"] : failing})};
}

/** In a term, a student enrols among its offers, where she sees which of them can take her. */
export async function readStudentParts(
  isStudent: boolean,
  signal: AbortSignal,
): Promise<FacultyParts> {
  const term = await readPresentTerm(signal);
  function listOmitted(student: Row<unknown>): string[] {
    if (!isEnrolled(student) || (term && isStudent)) return ENROLLING;
    return term ? [] : ["join_waiting_list"];
  }
  const listDegree = (student: Row<unknown>): string[] =>
    readCell("students", student, "study_status") === "graduated" ? [] : ["create_degree_award"];
  return {record: (student) => ({omitted: [...listOmitted(student), ...listDegree(student)]})};
}

export async function readParts(table: string, signal: AbortSignal): Promise<FacultyParts> {
  await loadFacultyTexts();
  return table === "votes" ? {record: addToVote} : readCourseParts(signal);
}
