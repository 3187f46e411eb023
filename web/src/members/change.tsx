// SPDX-License-Identifier: Apache-2.0
// One change that admins must approve: what it does, who has approved it, and the button.
import {approveChange, withdrawChange} from "jotchain";
import type {Action, OpenChange, Version} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";
import {readVersions} from "../records/history";
import {findChange} from "../state/change_list";
import {save} from "../state/changes";
import {describeError} from "../state/errors";
import {hasRole, me, members, network, organisations} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {asSentence, formatClock, formatDay, formatList} from "../texts/format";
import {showInvisible} from "../texts/names";
import {Avatar, Button, Copyable, Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Affiliation, RecordBadge} from "../widgets/values";
import {ChangeWarnings, isForbidden} from "./change_warnings";
import {ChangedCode} from "./changed_code";
import {NameWarning, TerminalNote, mayAdminister, nameMember} from "./common";
import {ContractSentences} from "./contract_sentences";
import {
  type ActionText, type Line, describeActions, findLeading, formatJson, titleChange,
} from "./describe_actions";
import {type EndedChange, readEndedChange} from "./ended_changes";
import {
  type JoinedChange, type ParsedChange, joinChanges, requestOpenChanges,
} from "./joined_changes";
import {ProposedSource} from "./proposed_source";
import {SwitchState, isSwitch} from "./protocol_switch";

/** Any transaction of an admin can end a warning, so the query follows each block. */
export const useOpenChanges = () => useQuery([":block"], requestOpenChanges);

const Details = ({title, text}: {title: string; text: string}) =>
  <details><summary>{title}</summary><pre>{showInvisible(text)}</pre></details>;

/** The current state says nothing about a change that has ended. */
function Lines({lines, isOpen}: {lines: Line[]; isOpen: boolean}) {
  const shown = lines.filter(({what}) => isOpen || what !== t.members.allRoles);
  const hasNow = isOpen && lines.some(({now}) => now);
  return <table class="stack differences" hidden={!shown.length}>
    <thead><tr>
      <th>{t.members.what}</th>{hasNow && <th>{t.members.now}</th>}<th>{t.members.afterwards}</th>
    </tr></thead>
    <tbody>{shown.map(({what, now = "", after}) => <tr>
      <th scope="row">{what}</th>
      {hasNow && <td data-name={now && t.members.now}>{showInvisible(now)}</td>}
      <td data-name={t.members.afterwards}>
        {now === after || !isOpen ? showInvisible(after) : <ins>{showInvisible(after)}</ins>}
      </td>
    </tr>)}</tbody>
  </table>;
}

/** One admin can admit a wallet or replace its key, and then propose to give it more roles. */
async function describeOrigin(wallet: string) {
  const versions = await readVersions("wallets", wallet);
  const first = versions.pop();
  const newKey = versions.find(({changed}) => changed.includes("jwk"));
  if (!first) return "";
  const describe = (write: typeof t.members.admittedBy, {wallet = "", iat}: Version<unknown>) =>
    write(nameMember(wallet), `${formatDay(iat)}, ${formatClock(iat)}`);
  const admission = first.height > 0 ? describe(t.members.admittedBy, first) : t.members.fromStart;
  return newKey ? `${admission} ${describe(t.members.keyReplacedBy, newKey)}` : admission;
}

function Identity({wallet, chosenName}: {wallet: string; chosenName?: string}) {
  const name = chosenName ?? members.value.get(wallet)?.name;
  const origin = useQuery(["wallets"], () => describeOrigin(wallet), [wallet]);
  return <>
    {name !== undefined && <NameWarning name={name} wallet={wallet}/>}
    <Loaded query={origin}>{(text) => <p>{text}</p>}</Loaded>
    <p class="under">{t.members.walletId} <code>{wallet}</code></p>
  </>;
}

const ActionSection = ({text, title, isOpen}: {text: ActionText; title: string; isOpen: boolean}) =>
  <section>
    <h2>{title}</h2>
    <Lines lines={text.lines} isOpen={isOpen}/>
    {text.sentences && <ContractSentences sentences={text.sentences} proposed={text.proposed}/>}
    {text.code && <ChangedCode {...text.code}/>}
    <p class="after">{text.effects.join(" ")}</p>
    {text.isVerified &&
      <Note kind="good" title={t.contracts.verified}>{t.contracts.verifiedAdvice}</Note>}
    {text.wallet && <Identity wallet={text.wallet} chosenName={text.chosenName}/>}
    {text.details?.map(([title, text]) => <Details title={title} text={text}/>)}
    {!!text.sourceKeys?.length && <ProposedSource keys={text.sourceKeys}/>}
  </section>;

type PeopleProps = {proposer: string; approvals: string[]; absent?: string[]};

const People = ({proposer, approvals, absent = []}: PeopleProps) => <ul class="feed">
  {[...new Set([proposer, ...approvals, ...absent])].map((wallet) =>
    <li class={absent.includes(wallet) ? "absent" : undefined}>
      <Avatar name={nameMember(wallet)}/>
      <p>{nameMember(wallet)}<Affiliation id={members.value.get(wallet)?.organisation}/><br/>
        <span class="under">{wallet === proposer ? t.members.proposedIt
          : absent.includes(wallet) ? t.members.notYet : t.members.approved}</span></p>
    </li>)}
</ul>;

function describeStanding(change: OpenChange): ["good" | "lock" | "warn", string, string] {
  const missing = t.members.missing(change.missing);
  const others =
    formatList(change.waiting_for.map(({wallet}) => nameMember(wallet)), "disjunction");
  if (!hasRole("admin")) return ["lock", missing, t.members.onlyAdmins(others)];
  if (isForbidden(change)) return ["lock", missing, t.members.notHere];
  if (change.would_apply) return ["good", t.members.onlyYours, t.members.withYours];
  if (change.can_approve) return ["good", missing, t.members.canApprove(others)];
  if (change.missing > 0 && change.approvals.some(({wallet}) => wallet === me.value?.id))
    return ["good", `${t.members.youApproved} ${missing}`, t.members.canApprove(others)];
  return ["warn", t.members.impossible, asSentence(showInvisible(change.reason ?? ""))];
}

function Decision({change, title}: {change: JoinedChange; title: string}) {
  const {id} = change;
  const [refusal, setRefusal] = useState("");
  async function send(makeAction: (id: string) => Action, verb: string) {
    setRefusal("");
    try {
      for (const key of change.ids) {
        const records = [{collection: "changes", key}];
        const link = linkTo("approvals", key);
        await save(makeAction(key), {title: `${verb}: ${title}`, link, records});
      }
    } catch (error) {
      setRefusal(describeError(error));
    }
  }
  const {approve, withdraw} = t.members;
  const buttons = mayAdminister() && findChange("changes", id)?.state.value !== "waiting" && <>
    {change.can_approve && !isForbidden(change) &&
      <Button class="main" onClick={() => send(approveChange, approve)}>{approve}</Button>}
    {change.proposer.wallet === me.value?.id &&
      <Button onClick={() => send(withdrawChange, withdraw)}>{withdraw}</Button>}
  </>;
  const signIn = <Button href="#sign-in">{t.common.signIn}</Button>;
  const [kind, standing, advice] = describeStanding(change);
  return <>
    {refusal && <Note kind="bad" title={refusal}>{t.common.nothingChanged}</Note>}
    <ChangeWarnings change={change}/>
    <Note kind={kind} title={standing} buttons={me.value ? buttons : signIn}>{advice}</Note>
    <TerminalNote/>
  </>;
}

const ProgramWarning = ({id}: {id: string}) => <>
  <Note kind="warn" title={t.members.unchecked}>{t.members.checkProgram}</Note>
  <Copyable text={`jotchain proposals --source ${id}`}/>
</>;

type LayoutProps = {change: JoinedChange | EndedChange; children: Children};

/** The button comes after the last action, so that a long change cannot hide one below it. */
function ChangeLayout({change, children}: LayoutProps) {
  const {id, actions} = change;
  const concerned = actions.map(({wallet}) => members.value.get(String(wallet)));
  const isOpen = !("end" in change);
  const contracts = isOpen ? change.contracts : undefined;
  const query = useQuery(["functions"], () => describeActions(actions, contracts),
    [concerned, network.value, contracts, [...organisations.value]]);
  const titleOf = (texts: ActionText[]) => titleChange(texts[findLeading(actions)], texts.length);
  return <Loaded query={query}>{(texts) => <>
    <Heading title={titleOf(texts)}
      back={["#approvals", t.navigation.approvals]}
      under={<RecordBadge collection="changes" id={id}/>}/>
    {!isOpen && <Note kind={change.end === "applied" ? "good" : "lock"}
      title={t.members.results[change.end]}/>}
    {!isOpen && change.end === "applied" && actions.some(isSwitch) && <SwitchState/>}
    <div class="split change">
      <div>
        {texts.map((text, index) => <ActionSection text={text} isOpen={isOpen}
          title={texts.length > 1 ? `${index + 1}. ${text.title}` : t.members.content}/>)}
        <section>
          {isOpen && texts.some((text) => text.hasProgram) && <ProgramWarning id={id}/>}
          {isOpen && <Decision change={change} title={titleOf(texts)}/>}
          <Details title={t.members.exact} text={formatJson({id, actions})}/>
        </section>
      </div>
      <aside><section>{children}</section></aside>
    </div>
  </>}</Loaded>;
}

const Open = ({change}: {change: JoinedChange}) => <ChangeLayout change={change}>
  <h2>{t.members.count(change.approvals.length, change.needed)}</h2>
  <People proposer={change.proposer.wallet} approvals={change.approvals.map(({wallet}) => wallet)}
    absent={change.waiting_for.map(({wallet}) => wallet)}/>
  <p class="under after">{t.members.endsOn(formatDay(change.expires))}</p>
</ChangeLayout>;

function Ended({id}: {id: string}) {
  const query = useQuery(["changes"], () => readEndedChange(id));
  return <Loaded query={query}>{(change) => !change ? <NotFound/> : <ChangeLayout change={change}>
    <h2>{t.members.whoApproved}</h2><People {...change}/>
  </ChangeLayout>}</Loaded>;
}

/** A change that arrives while the user reads must not slip under the button. */
function OpenGroup({id, changes}: {id: string; changes: ParsedChange[]}) {
  const find = (among: ParsedChange[]) => joinChanges(among).find(({ids}) => ids.includes(id));
  const [seen] = useState(() => find(changes)?.ids ?? [id]);
  const open = changes.filter((one) => seen.includes(one.id));
  const change = find(open) ?? joinChanges(open).at(0);
  return change ? <Open change={change}/> : <Ended id={id}/>;
}

export function ChangePage({id}: {id: string}) {
  return <Loaded query={useOpenChanges()}>{(changes) =>
    <OpenGroup key={id} id={id} changes={changes}/>}</Loaded>;
}
