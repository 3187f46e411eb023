// SPDX-License-Identifier: Apache-2.0
// What the user should do next.
import {type Poll, addOwnVotes} from "../university/campus/data";
import {useOutdated} from "../university/certificates/notices";
import {
  admins, attention, hasRole, isForMe, listUnconfirmed, mayCall, me, network,
} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {asSentence, formatList} from "../texts/format";
import {Button, Icon} from "../ui/basics";

/** The numbers of records, by collection. */
export type Counts = Map<string, number>;
type Task = {icon: string; title: string; text?: string; link: string; action?: string};

const POLLS_MAX = 50;

async function countOpenVotes(signal: AbortSignal) {
  const {records} =
    await listRecords<Poll>("proposals", {sort: "-closed", limit: POLLS_MAX, signal});
  const open = await addOwnVotes(records.filter(({value}) => !value.closed), signal);
  return open.filter(({value}) => !value.hasVoted).length;
}

function* listNetworkTasks(): Generator<Task> {
  const {refused, changes} = attention.value;
  const requests = attention.value.join_requests.filter(isForMe);
  const own = me.value?.organisation ?? "";
  if (listUnconfirmed(own).length > 0) yield {icon: "warn", link: linkTo("organisations", own),
    title: t.staff.unconfirmed, text: t.staff.needsConfirmation};
  const proposers = changes.filter((one) => one.can_approve).map(({proposer}) => proposer.name);
  if (refused.length > 0) yield {icon: "warn", link: "#changes",
    title: t.home.refused(refused.length), text: asSentence(refused[0].reason)};
  if (proposers.length > 0) yield {icon: "approve", link: "#approvals",
    title: t.home.approvals(proposers.length),
    text: t.home.proposedBy(formatList([...new Set(proposers)]))};
  if (network.value.contract_notices.length > 0) yield {icon: "warn", link: "#network",
    title: t.home.oldContract, text: t.home.oldContractAdvice};
  // Anyone can choose the name in a request, so it appears only beside its code.
  if (requests.length > 0) yield {icon: "members", link: "#members",
    title: t.home.requests(requests.length), action: t.home.answer};
  if (hasRole("admin") && admins.value.length === 1) yield {icon: "members", link: "#members",
    title: t.home.inviteAdmins, text: t.home.inviteAdvice, action: t.home.invite};
}

function* listRegistryTasks(counts: Counts, openVotes = 0): Generator<Task> {
  const missing = (counts.get("enrolments") ?? 0) - (counts.get("grades") ?? 0);
  if (mayCall("add_course") && !counts.get("courses")) yield {icon: "course", link: "#courses",
    title: t.home.addCourses, text: t.campus.importOrAdd};
  if (mayCall("register_student") && !counts.get("students")) yield {icon: "student",
    link: "#students", title: t.home.addStudents, text: t.campus.importOrAdd};
  if (mayCall("issue_grade") && missing > 0) yield {icon: "course", link: "#courses",
    title: t.home.missingGrades(missing), text: t.home.missingAdvice};
  if (openVotes > 0) yield {icon: "vote", link: "#proposals",
    title: t.home.openVotes(openVotes), text: t.home.notVoted, action: t.home.vote};
}

export function Attention({counts}: {counts: Counts}) {
  const outdated = useOutdated();
  const hasVotes = mayCall("vote_proposal") && !!counts.get("proposals");
  const votes = useQuery(["proposals"],
    async (signal) => hasVotes ? countOpenVotes(signal) : 0, [hasVotes]);
  const tasks: Task[] = [...listNetworkTasks(), ...outdated ? [{...outdated, icon: "paper"}] : [],
    ...listRegistryTasks(counts, votes.data)];
  return <section>
    <h2>{t.home.attention}</h2>
    {tasks.length === 0 && <p class="under">{t.home.nothingToDo}</p>}
    <ul class="todo">{tasks.map(({icon, title, text, link, action}) => <li key={title}>
      <Icon name={icon}/>
      <div><strong>{title}</strong><p>{text}</p></div>
      <Button href={link}>{action ?? t.home.look}</Button>
    </li>)}</ul>
  </section>;
}
