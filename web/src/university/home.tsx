// SPDX-License-Identifier: Apache-2.0
// What the university adds to the home page and its search.
import type {TransactionSummary} from "jotchain/types";
import type {VNode} from "preact";
import {collections, mayCall, network} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {linkTo} from "../state/router";
import {type Counts, type Task, traitsOf} from "../state/template";
import {t} from "../texts";
import {type Poll, addOwnVotes} from "./campus/data";
import {AddButton, CallButton, ImportButton} from "./campus/parts";
import {useOutdated} from "./certificates/notices";

const POLLS_MAX = 50;

const has = (part: string): boolean => !!traitsOf(part).icon;

export const Starts = (): VNode => (
  <>
    {has("students") && (
      <>
        <AddButton to="students" />
        <ImportButton name="register_student" />
      </>
    )}
    {has("courses") && (
      <CallButton needs="issue_grade" icon="book" href="#courses">
        {t.university.enterGrades}
      </CallButton>
    )}
  </>
);

async function countOpenVotes(signal: AbortSignal): Promise<number> {
  const {records} = await listRecords<Poll>("proposals", {
    sort: "-closed",
    limit: POLLS_MAX,
    signal,
  });
  const open = await addOwnVotes(
    records.filter(({value}) => !value.closed),
    signal,
  );
  return open.filter(({value}) => !value.hasVoted).length;
}

function* listRegistryTasks(counts: Counts, openVotes = 0): Generator<Task> {
  const texts = t.university;
  const missing = (counts.get("enrolments") ?? 0) - (counts.get("grades") ?? 0);
  const lacks = (part: string): boolean => has(part) && !counts.get(part);
  if (network.value.contract_notices.length > 0)
    yield {icon: "warn", link: "#network", title: texts.oldContract, text: texts.oldContractAdvice};
  if (mayCall("add_course") && lacks("courses"))
    yield {icon: "book", link: "#courses", title: texts.addCourses, text: t.university.importOrAdd};
  if (mayCall("register_student") && lacks("students"))
    yield {
      icon: "person",
      link: "#students",
      title: texts.addStudents,
      text: t.university.importOrAdd,
    };
  if (mayCall("issue_grade") && has("courses") && missing > 0)
    yield {
      icon: "book",
      link: "#courses",
      title: texts.missingGrades(missing),
      text: texts.missingAdvice,
    };
  if (openVotes > 0)
    yield {
      icon: "vote",
      link: "#proposals",
      title: texts.openVotes(openVotes),
      text: texts.notVoted,
      action: texts.vote,
    };
}

export function useTasks(counts: Counts): Task[] {
  const outdated = useOutdated();
  const hasVotes = has("proposals") && mayCall("vote_proposal") && !!counts.get("proposals");
  const votes = useQuery(["proposals"], async (signal) => (hasVotes ? countOpenVotes(signal) : 0), [
    hasVotes,
  ]);
  return [
    ...(outdated ? [{...outdated, icon: "paper"}] : []),
    ...listRegistryTasks(counts, votes.data),
  ];
}

/** An enrolment or a grade leads to its class. */
export function linkToActivity({action, records}: TransactionSummary): string | undefined {
  const record = records.find(({collection}) => collections.value.includes(collection));
  if (!record || !has("courses") || !["enrol_student", "issue_grade"].includes(action)) return;
  // With more slashes, a key does not show where the ID of the course ends.
  const parts = record.collection === "enrolled" ? [record.key] : record.key.split("/");
  if (parts.length <= 2) return linkTo("courses", parts[0]);
}
