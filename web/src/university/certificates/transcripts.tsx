// SPDX-License-Identifier: Apache-2.0
// Issues a transcript for each of many students.
import {signal} from "@preact/signals";
import {useLayoutEffect, useState} from "preact/hooks";
import {describeSigning} from "../../certificates/issue";
import {NoSiteNote} from "../../certificates/site";
import {describeError} from "../../state/errors";
import {useQuery} from "../../state/query";
import {linkTo, useLeaveWarning} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {Button, Heading, Meter} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {Badge} from "../../widgets/values";
import {canCertify, describeDelay, issue, readSources} from "./issuing";
import {SITE, findPlace, readNames, readSite} from "./status";

/** While the transcript waits, it has neither an id nor a refusal. */
type Outcome = {id?: string; refusal?: string};

/** A node accepts only a limited number of pending transactions from one wallet. */
const WAITING_MAX = 32;

class Batch {
  readonly outcomes = signal(new Map<string, Outcome>());  // by student
  readonly isRunning = signal(false);
  #isStopped = false;

  /** Skips the students who got their transcript in an earlier run. */
  async run(students: string[]) {
    this.isRunning.value = true;
    this.#isStopped = false;
    const waiting: Promise<void>[] = [];
    for (const student of students.filter((one) => !this.outcomes.value.get(one)?.id)) {
      if (waiting.length === WAITING_MAX) await waiting.shift();
      if (this.#isStopped) break;
      const refuse = (error: unknown) => this.#set(student, {refusal: describeError(error)});
      this.#set(student, {});
      try {
        const {id, saved} = await issueTranscript(student);
        waiting.push(saved.then(() => this.#set(student, {id}), refuse));
      } catch (error) {
        refuse(error);
      }
    }
    await Promise.all(waiting);
    this.isRunning.value = false;
  }

  stop() {
    this.#isStopped = true;
  }

  #set(student: string, outcome: Outcome) {
    this.outcomes.value = new Map(this.outcomes.value).set(student, outcome);
  }
}

async function issueTranscript(student: string) {
  const sources = await readSources(student);
  if (!sources || !canCertify(sources)) throw new Error(t.certificates.needsGrade);
  const delay = describeDelay(sources);
  if (delay) throw new Error(delay);
  return issue({student});
}

function Result({outcome}: {outcome?: Outcome}) {
  if (!outcome) return null;
  if (outcome.id) return <a href={linkTo("certificates", outcome.id)}>{t.certificates.issued}</a>;
  return outcome.refusal ? <span class="error">{outcome.refusal}</span> : <Badge state="waiting"/>;
}

export function Transcripts({students}: {students: string[]}) {
  const texts = t.certificates;
  const [batch] = useState(() => new Batch());
  const {data: site} = useQuery([SITE], readSite);
  const names = useQuery(["students"], () => readNames("students", students));
  const [outcomes, isRunning] = [batch.outcomes.value, batch.isRunning.value];
  const issued = [...outcomes.values()].flatMap(({id}) => id ?? []);
  useLeaveWarning(isRunning && texts.leave);
  useLayoutEffect(() => () => batch.stop(), []);
  return <>
    <Heading title={texts.transcripts} under={texts.oneEach}
      back={["#students", labelOf("students")]}>
      {isRunning ? <Button onClick={() => batch.stop()}>{texts.stop}</Button>
        : issued.length < students.length &&
          <Button class={issued.length ? "" : "main"} disabled={!site}
            onClick={() => batch.run(students)}>
            {issued.length ? texts.issueRest : texts.issue}
          </Button>}
      {!isRunning && issued.length > 0 &&
        <Button class="main" href={linkTo("certificates", ...issued)}>{texts.openAll}</Button>}
    </Heading>
    {site === null && <NoSiteNote place={findPlace()}/>}
    <div role="status">
      <Meter count={issued.length} max={students.length}>
        {texts.progress(issued.length, students.length)}
      </Meter>
      {isRunning && describeSigning()}
    </div>
    <Loaded query={names}>{(nameOf) => <table class="after">
      <thead>
        <tr><th>{labelOf("name")}</th><th>{labelOf("id")}</th><th>{texts.state}</th></tr>
      </thead>
      <tbody>{students.map((id) => <tr key={id}>
        <th scope="row">{nameOf(id)}</th><td>{id}</td><td><Result outcome={outcomes.get(id)}/></td>
      </tr>)}</tbody>
    </table>}</Loaded>
  </>;
}
