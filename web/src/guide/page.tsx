// SPDX-License-Identifier: Apache-2.0
// A short guide for clerks.  It leaves out tasks for which the network has no contract.
import {collections} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en_pages";
import {Facts, Heading, Icon} from "../ui/basics";
import {Badge} from "../ui/values";

type Task = {name: keyof typeof t.guide.tasks; icon: string; page: string; needs?: string};

const TASKS: Task[] = [
  {name: "signIn", icon: "lock", page: "sign-in"},
  {name: "correct", icon: "search", page: "home"},
  {name: "import", icon: "import", page: "import"},
  {name: "cancel", icon: "course", page: "students", needs: "former_enrolments"},
  {name: "changeId", icon: "student", page: "students", needs: "former_enrolments"},
  {name: "grade", icon: "course", page: "courses", needs: "grades"},
  {name: "certify", icon: "paper", page: "students", needs: "certificates"},
  {name: "request", icon: "student", page: "students", needs: "students"},
];
const STATES = ["waiting", "saved", "alone", "refused"] as const;

function Steps({name, icon, page}: Task) {
  const [title, ...steps] = t.guide.tasks[name];
  return <div>
    <h2 class="row"><Icon name={icon}/><a href={linkTo(page)}>{title}</a></h2>
    <ol>{steps.map((step) => <li>{step}</li>)}</ol>
  </div>;
}

export const GuidePage = () => <>
  <Heading title={t.navigation.guide} under={t.guide.introduction}/>
  <section class="guide">
    {TASKS.filter(({needs}) => !needs || collections.value.includes(needs))
      .map((task) => <Steps {...task}/>)}
  </section>
  <section>
    <h2>{t.guide.saving}</h2>
    <Facts rows={[[<Badge state="final"/>, t.guide.saved]]}/>
  </section>
  <section>
    <h2>{t.guide.badges}</h2>
    <Facts rows={STATES.map((state) => [<Badge state={state}/>, t.guide.states[state]])}/>
  </section>
  <section>
    <h2>{t.guide.trouble}</h2>
    <Facts rows={t.guide.answers.map(([problem, answer]) => [problem, answer])}/>
  </section>
</>;
