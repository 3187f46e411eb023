// SPDX-License-Identifier: Apache-2.0
import {walletId} from "../state/session";
import {listPublicRows} from "./cells";
import type {FacultyParts} from "./index";
import {Offers, readOffer} from "./offers";
import {listFailingActions} from "./standing";
import {loadFacultyTexts} from "./texts";
import {addToVote} from "./vote";

/** In a term, these belong to its offer.  The course has only the values that an offer begins with. */
const REPLACED_BY_OFFER = [
  "teacher",
  "credits",
  "enrol_until",
  "capacity",
  "taken",
  "course_runs",
  "results",
  "enrol_student",
  "join_waiting_list",
];

/** Before the first term, a student enrols on the usual page of a course. */
async function readCourseParts(signal: AbortSignal): Promise<FacultyParts> {
  const [[term], [student]] = await Promise.all([
    listPublicRows("study_terms", {state: "present"}, signal),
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
  const [term] = await listPublicRows("study_terms", {state: "present"}, signal);
  const runs = term
    ? await listPublicRows("course_runs", {study_term: term.key, course}, signal)
    : [];
  return {record: () => ({omitted: listFailingActions(!!term, runs.map(readOffer).at(0))})};
}

export async function readParts(table: string, signal: AbortSignal): Promise<FacultyParts> {
  await loadFacultyTexts();
  return table === "votes" ? {record: addToVote} : readCourseParts(signal);
}
