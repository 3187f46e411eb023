// SPDX-License-Identifier: Apache-2.0
// #functions lists the functions of all contracts, and #functions/NAME is the form of one.
import type {LedgerFunction} from "jotchain/types";
import {useLayoutEffect, useState} from "preact/hooks";
import {mayImport} from "../registers/arguments";
import {commentOfAction, scopeOf} from "../registers/scope";
import {type Change, save} from "../state/changes";
import {isOfEditor} from "../state/editors";
import {describeError} from "../state/errors";
import {findFunction, functions, mayCall, me} from "../state/network";
import {type PageProps, linkTo, linkToList} from "../state/router";
import {t} from "../texts";
import "../texts/en/register";
import {formatList, labelOf} from "../texts/format";
import {compareTexts, fold} from "../texts/unicode";
import {Button, Empty, Facts, Heading, Icon, NotFound, Note} from "../ui/basics";
import {SearchField, Table} from "../ui/table";
import {lacksOwnKey, needsOwnKey} from "../widgets/held_keys";
import {askManager} from "../widgets/hidden_note";
import {Badge, listAdmins} from "../widgets/values";
import {Call, CallFields} from "./call";

const listRoles = ({roles}: LedgerFunction) =>
  formatList(roles.map(labelOf), "disjunction") || t.forms.everyMember;
const describeCallers = (called: LedgerFunction) =>
  needsOwnKey(called.name) ? t.held.withOwnKey(listRoles(called)) : listRoles(called);
const describe = ({description, collections}: LedgerFunction) => description ??
  (collections.length ? `${t.forms.uses}: ${collections.map(labelOf).join(", ")}` : "");

function FunctionList() {
  const [search, setSearch] = useState("");
  const matches = (one: LedgerFunction) =>
    fold(`${labelOf(one.name)} ${one.name} ${describe(one)}`).includes(fold(search.trim()));
  const rows = functions.value.filter((one) => !isOfEditor(one.name) && matches(one))
    .map((value) => ({key: value.name, value, height: 0}))
    .sort((a, b) => compareTexts(labelOf(a.key), labelOf(b.key)));
  const lock = <><Icon name="lock"/><span class="visually-hidden">{t.forms.notAllowed}</span></>;
  return <>
    <Heading title={t.navigation.functions} under={t.forms.introduction}/>
    <div class="tools">
      <SearchField label={t.forms.searchFunctions} value={search} onInput={setSearch}/>
    </div>
    {rows.length === 0 ? <Empty icon="search" title={t.common.nothingFound}/>
      : <Table rows={rows} class="functions" columns={[
        {title: t.forms.function,
          cell: ({key}) => <a href={linkTo("functions", key)}>{labelOf(key)}</a>},
        {title: t.forms.about, class: "under wide", cell: ({value}) => describe(value)},
        {title: t.forms.whoMay,
          cell: ({key, value}) => <>
            {describeCallers(value)} {me.value && (!mayCall(key) || lacksOwnKey(key)) && lock}
          </>},
      ]}/>}
  </>;
}

const About = ({called}: {called: LedgerFunction}) => <section>
  <h2>{t.forms.about}</h2>
  <Facts rows={[
    [t.forms.whoMay, describeCallers(called)],
    [t.forms.version, called.version],
    [t.forms.uses, called.collections.map((name, index) =>
      <>{index > 0 && ", "}<a href={linkTo("records", name)}>{labelOf(name)}</a></>)],
  ]}/>
  <p class="under after">{called.contract?.description}</p>
</section>;

const Preview = ({call}: {call: Call}) => <details>
  <summary>{t.forms.willSign}</summary>
  <pre>{JSON.stringify(call.action, null, 2)}</pre>
</details>;

function FunctionForm({called}: {called: LedgerFunction}) {
  const [call, setCall] = useState(() => new Call(called));
  const [result, setResult] = useState<{isBusy?: boolean; sent?: Change; refusal?: string}>({});
  const {isBusy, sent, refusal} = result;
  useLayoutEffect(() => sent && call.draft.focusFirstField(), [call]);
  async function submit(event: SubmitEvent) {
    event.preventDefault();
    if (isBusy) return;
    setResult({isBusy: true});
    try {
      const change = await call.submit((action) => save(action, call.describe()));
      if (!change) return setResult({});
      setResult({sent: change});
      setCall(new Call(call.called));
    } catch (error) {
      setResult({refusal: describeError(error)});
    }
    scrollTo(0, 0);
  }
  return <form noValidate onSubmit={submit} aria-busy={isBusy}>
    {refusal && <Note kind="bad" title={refusal}>{t.common.nothingChanged}</Note>}
    {sent && <Note kind={sent.state.value === "refused" ? "bad" : "good"}
      title={sent.description.title} buttons={<Badge state={sent.state.value}/>}>
      {sent.note.value}
    </Note>}
    <CallFields call={call}/>
    <button class="main" aria-disabled={isBusy}>{t.forms.send}</button>
    <Preview call={call}/>
  </form>;
}

const NotAllowed = ({called}: {called: LedgerFunction}) => me.value
  ? <Empty icon="lock" title={t.forms.notAllowed}>
    {askManager() ?? t.forms.needsRole(listRoles(called), listAdmins())}
  </Empty>
  : <Empty icon="lock" title={t.errors.signedOut}
    buttons={<Button class="main" href="#sign-in">{t.common.signIn}</Button>}/>;

/** An action that is generated for an existing record takes its arguments from that record. */
function Usage({called}: {called: LedgerFunction}) {
  const {verb, name} = scopeOf(called);
  if (!mayCall(called.name)) return <NotAllowed called={called}/>;
  if (lacksOwnKey(called.name))
    return <Empty icon="lock" title={t.forms.notAllowed}>{t.held.needsOwnKey}</Empty>;
  if (!verb || verb === "create") return <FunctionForm called={called}/>;
  return <Empty icon="table" title={t.register.onRecord(t.register.verbs[verb])}
    buttons={<Button class="main" href={linkToList(name)}>{labelOf(name)}</Button>}/>;
}

export function FunctionsPage({args: [name]}: PageProps) {
  if (!name) return <FunctionList/>;
  const called = findFunction(name);
  if (!called) return <NotFound/>;
  return <>
    <Heading title={labelOf(name)} back={["#functions", t.navigation.functions]}
      under={commentOfAction(called)}>
      {mayImport(called) &&
        <Button icon="import" href={linkTo("import", name)}>{t.navigation.import}</Button>}
    </Heading>
    <div class="split">
      <Usage called={called}/>
      <aside><About called={called}/></aside>
    </div>
  </>;
}
