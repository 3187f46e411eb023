// SPDX-License-Identifier: Apache-2.0
// A short guide for clerks.
import {listCollections} from "../state/collections";
import {listDescriptions, savedViews} from "../state/descriptions";
import {hasRole, looksAfterNode, me, status, welcome} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en/guide";
import "../texts/en/mail";
import "../texts/en/transfer";
import {Facts, Heading, Icon} from "../ui/basics";
import {Badge} from "../widgets/values";

type GuideTask = {icon: string; link: string; texts: string[]};

const STATES = ["waiting", "saved", "alone", "refused"] as const;

function listTasks(): GuideTask[] {
  const {tasks} = t.guide;
  const lists = listCollections();
  const table = lists.find(({to}) => to[0] === "records");
  const link = linkTo(...(table ?? lists.at(0))?.to ?? ["home"]);
  const signed = listDescriptions().find((one) => one.sign_offs.length > 0);
  const usesSignOn = me.value ? me.value.held : welcome.value?.sign_on;
  return [
    {icon: "lock", link: "#sign-in", texts: usesSignOn ? tasks.signOn : tasks.signIn},
    ...savedViews.value.some(({attention}) => attention) ? [{icon: "home", link: "#home",
      texts: [...t.mail.guide, ..."mail" in status.value ? [t.mail.guideStep] : []]}] : [],
    {icon: "plus", link, texts: tasks.add},
    {icon: "search", link: "#home", texts: tasks.correct},
    ...table ? [{icon: "table", link, texts: tasks.cells},
      {icon: "filter", link, texts: tasks.filter},
      {icon: "approve", link, texts: tasks.several}] : [],
    ...table ? [{icon: "copy", link, texts: t.transferGuide.paste},
      {icon: "calendar", link, texts: t.transferGuide.restore},
      {icon: "paper", link, texts: t.transferGuide.folder}] : [],
    ...signed ? [{icon: "check", link: linkTo("records", signed.name), texts: tasks.signOff}] : [],
    {icon: "import", link: "#import", texts: tasks.import},
    {icon: "person", link, texts: tasks.request},
    ...hasRole("admin") ? [{icon: "columns", link: "#design", texts: tasks.design}] : [],
    ...hasRole("admin") && table ? [{icon: "function", link, texts: tasks.columns}] : [],
  ];
}

const Steps = ({icon, link, texts: [title, ...steps]}: GuideTask) => <div>
  <h2 class="row"><Icon name={icon}/><a href={link}>{title}</a></h2>
  <ol>{steps.map((step) => <li>{step}</li>)}</ol>
</div>;

export const GuidePage = () => <>
  <Heading title={t.navigation.guide} under={t.guide.introduction}/>
  <section class="guide">
    {listTasks().map((task) => <Steps {...task}/>)}
  </section>
  <section>
    <h2>{t.guide.saving}</h2>
    <Facts rows={[[<Badge state="final"/>, t.guide.saved]]}/>
  </section>
  <section>
    <h2>{t.guide.badges}</h2>
    <Facts rows={STATES.filter((state) => state !== "alone" || looksAfterNode())
      .map((state) => [<Badge state={state}/>, t.guide.states[state]])}/>
  </section>
  <section>
    <h2>{t.guide.trouble}</h2>
    <Facts rows={t.guide.answers.map(([problem, answer]) => [problem, answer])}/>
  </section>
</>;
