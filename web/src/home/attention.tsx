// SPDX-License-Identifier: Apache-2.0
// What the user should do next.
import {useEffect} from "preact/hooks";
import {listUnfinishedRuns} from "../buttons/journal";
import {certificateKinds} from "../state/certificates";
import {notify} from "../state/events";
import {
  attention, isForMe, isManager, listUnanswered, listWaiting, looksAfterNode, mayCall, me,
  organisations, status,
} from "../state/network";
import {describeWriteObstacle} from "../state/obstacle";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import type {Task} from "../state/tasks";
import {otherResults, unsavedChanges} from "../state/open_questions";
import {inbox, showWaiting, waitingViews} from "../state/waiting";
import {t} from "../texts";
import "../texts/en/attention";
import {asSentence, formatList, labelOfView} from "../texts/format";
import {Button, Icon} from "../ui/basics";

function* listNetworkTasks(): Generator<Task> {
  const {changes} = attention.value;
  const [refused, others] = [unsavedChanges.value, otherResults.value];
  const requests = attention.value.join_requests  // survival.tsx shows that of this node
    .filter((one) => isForMe(one) && one.wallet !== status.value.wallet);
  const own = me.value?.organisation ?? "";
  const text = describeWriteObstacle();
  if (text) yield {icon: "warn", link: "#network", title: t.changes.cannotSave, text};
  if (listUnanswered(own).length > 0) yield {icon: "warn", link: linkTo("organisations", own),
    title: t.attention.unconfirmed,
    text: listWaiting(own).length > 0 ? t.attention.needsAnswer : t.staff.needsConfirmation};
  for (const id of organisations.value.keys())
    if (listWaiting(id).some(({manager}) => manager === me.value?.id))
      yield {icon: "members", link: linkTo("organisations", id), title: t.attention.appointee(id)};
  if (status.value.sign_on?.waiting && isManager(status.value.organisation)) yield {icon: "members",
    link: "#sign-on", title: t.navigation["sign-on"], action: t.home.answer};
  const proposers = changes.filter((one) => one.can_approve).map(({proposer}) => proposer.name);
  if (refused.length > 0) yield {icon: "warn", link: "#changes",
    title: t.attention.refused(refused.length)};
  if (others.length > 0)
    yield {icon: "warn", link: "#changes", title: t.attention.otherResults(others.length)};
  if (proposers.length > 0) yield {icon: "approve", link: "#approvals",
    title: t.attention.approvals(proposers.length),
    text: t.attention.proposedBy(formatList([...new Set(proposers)]))};
  // Anyone can choose the name in a request, so it appears only beside its code.
  if (requests.length > 0) yield {icon: "members", link: "#members",
    title: t.home.requests(requests.length), action: t.home.answer};
}

const listViewTasks = (): Task[] => waitingViews.value.map((view) => ({
  icon: "filter", link: linkTo("views", view.collection, view.name), title: labelOfView(view.name),
  text: asSentence(t.attention.waiting(view.count, showWaiting([view]))),
}));

/** With `isQuiet`, it shows nothing if there is no task. */
export function Attention({isQuiet}: {isQuiet: boolean}) {
  useEffect(() => void (inbox.value?.hasInbox() && notify([":inbox-count"])), []);
  const missed = useQuery([":status"], async () =>
    status.value.warnings && (await import("./safety")).listSiteTasks(), [!status.value.warnings]);
  const hasCertificates = certificateKinds.value.some(({actions}) =>
    looksAfterNode() || mayCall(actions.issue)) || mayCall("issue_certificate");
  const certified = useQuery(hasCertificates ? [":check-page", ":final", ":status"] : [], async (signal) => hasCertificates
    ? (await import("../certificates/tasks")).listCertificateTasks(signal) : []);
  const unfinished = listUnfinishedRuns();
  const runs = useQuery([], async (signal) => unfinished.length > 0
    ? (await import("../buttons/tasks")).listRunTasks(unfinished, signal) : [], [unfinished]);
  const tasks = [...runs.data ?? [], ...inbox.value?.listTasks() ?? [], ...listViewTasks(),
    ...listNetworkTasks(), ...missed.data ?? [], ...certified.data ?? []];
  const isRestored = !!status.value.restore && looksAfterNode();  // it has a list of its own
  if ((isQuiet || isRestored) && tasks.length === 0) return null;
  return <section>
    <h2>{t.home.attention}</h2>
    {tasks.length === 0 && <p class="under">{t.home.nothingToDo}</p>}
    <ul class="todo">{tasks.map(({icon, title, text, link, action}) => <li key={link + title + text}
      class={link === "#network" ? "unprinted" : undefined}>
      <Icon name={icon}/>
      <div><strong>{title}</strong><p>{text}</p></div>
      <Button href={link}>{action ?? t.home.look}</Button>
    </li>)}</ul>
  </section>;
}
