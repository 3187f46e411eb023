// SPDX-License-Identifier: Apache-2.0
import type {Action} from "jotchain/types";
import {useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../../bulk/progress";
import {saveEach} from "../../bulk/save_each";
import {useQuery} from "../../state/query";
import {listRecords, readRecords} from "../../state/records";
import {linkTo} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {Empty, Note} from "../../ui/basics";
import {SearchField} from "../../ui/table";
import {Loaded} from "../../widgets/loaded";
import {Sheet} from "../../widgets/sheet";
import {NotSearched} from "../../widgets/values";
import {
  type Enrolment, type Entry, type Registry, keysOfEnrolment, readText, titleOf,
} from "./data";

const CHOICES_MAX = 12;

/** The user chooses records of `collection`.  `given` has the IDs of the other collection. */
export type EnrolProps = {collection: Registry; given: string[]};
type Choice = {id: string; title: string; department: string; isEnrolled: boolean};

function listPairs({collection, given}: EnrolProps, chosen: string[]): Enrolment[] {
  const [courses, students] = collection === "courses" ? [chosen, given] : [given, chosen];
  return courses.flatMap((course) => students.map((student) => ({course, student})));
}

/** Returns the actions that enrol the given with the chosen, each with a key of its own. */
const makeActions = (props: EnrolProps, chosen: string[]) => new Map<string, Action>(
  listPairs(props, chosen).map((pair) =>
    [keysOfEnrolment(pair)[pair.course.includes("/") ? 1 : 0], {action: "enrol_student", ...pair}]));

/** Only a pair with a slash can have the second key. */
const listKeys = (pair: Enrolment) => keysOfEnrolment(pair)
  .slice(0, (pair.course + pair.student).includes("/") ? 2 : 1);

async function findChoices(props: EnrolProps, q: string, signal: AbortSignal) {
  const {records, total = 0, undecided} = await listRecords<Entry>(props.collection,
    {q: q.trim() || undefined, sort: "key", limit: CHOICES_MAX, signal});
  const existing = await readRecords<Enrolment>("enrolments",
    listPairs(props, records.map(({key}) => key)).flatMap(listKeys), {signal});
  const exists = (pair: Enrolment) =>
    listKeys(pair).some((key) => existing.get(key)?.value.course === pair.course);
  const choices = records.map(({key, value}): Choice => ({
    id: key, title: titleOf(props.collection, key, value.name),
    department: readText(value.department),
    isEnrolled: listPairs(props, [key]).every(exists),
  }));
  return {choices, undecided, more: total - choices.length};
}

type Refusal = {reason: string; choice: Choice; label: string};
type Result = {count: number; refusals: Refusal[]};

async function enrol(props: EnrolProps, chosen: Choice[], monitor: Monitor): Promise<Result> {
  const actions = makeActions(props, chosen.map(({id}) => id));
  const [{course}] = actions.values();
  const outcomes = await saveEach("enrolments", actions,
    (count) => ({title: t.campus.enrolled(count), link: linkTo("courses", String(course))}),
    {monitor});
  const refusals = chosen.flatMap((choice) => [...makeActions(props, [choice.id])]
    .flatMap(([key, {student}]) => {
      const reason = outcomes.get(key)?.refusal;
      return reason ? {reason, choice, label: `${choice.title} (${student})`} : [];
    }));
  return {refusals, count: actions.size - refusals.length};
}

function Refusals({refusals, count}: Result) {
  const listLabels = (reason: string) =>
    refusals.filter((one) => one.reason === reason).map(({label}) => label).join(", ");
  return <>
    {[...new Set(refusals.map(({reason}) => reason))].map((reason) =>
      <Note kind="bad" title={reason}>
        {t.campus.notEnrolled(listLabels(reason))} {count === 0 && t.common.nothingChanged}
      </Note>)}
    {count > 0 && <Note kind="good" title={`${t.campus.enrolled(count)}.`}/>}
  </>;
}

export function EnrolSheet(props: EnrolProps) {
  const [q, setQ] = useState("");
  const [chosen, setChosen] = useState<Choice[]>([]);
  const [result, setResult] = useState<Result>();
  const [monitor] = useState(() => new Monitor());
  const found = useQuery([props.collection, "enrolments"],
    (signal) => findChoices(props, q, signal), [q]);
  async function submit() {
    setResult(undefined);
    if (chosen.length === 0) throw new Error(t.campus.chooseOne);
    const outcome = await enrol(props, chosen, monitor);
    setChosen([...new Set(outcome.refusals.map(({choice}) => choice))]);
    setResult(outcome);
    return outcome.refusals.length === 0;
  }
  function showChoice(choice: Choice) {
    const others = chosen.filter(({id}) => id !== choice.id);
    const isChosen = others.length < chosen.length;
    return <label key={choice.id} class="tickbox">
      <input type="checkbox" checked={isChosen || choice.isEnrolled}
        disabled={choice.isEnrolled && !isChosen}
        onChange={() => setChosen(isChosen ? others : [...others, choice])}/>
      <bdi>{choice.title}</bdi>
      <small>{choice.id} · {choice.isEnrolled ? t.campus.isEnrolled : choice.department}</small>
    </label>;
  }
  const title = props.collection === "students" ? t.campus.enrolStudents : t.campus.enrolInCourses;
  return <Sheet title={title} action={t.university.enrol} onSubmit={submit}>
    <BulkProgress monitor={monitor}/>
    {result && <Refusals {...result}/>}
    <SearchField label={t.common.search} value={q} onInput={setQ}/>
    <Loaded query={found}>{({choices, more, undecided}) => <div class="after">
      {[...choices, ...chosen.filter(({id}) => !choices.some((one) => one.id === id))]
        .map(showChoice)}
      {choices.length === 0 && <Empty icon="search" title={t.common.nothingFound}/>}
      <NotSearched count={undecided}/>
      {more > 0 && <p class="hint">{t.campus.searchForMore(more)}</p>}
    </div>}</Loaded>
  </Sheet>;
}
