// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {listCollections, listViews} from "../state/collections";
import {describeAction, savedViews} from "../state/descriptions";
import {offlineSince} from "../state/events";
import {
  collections, functions, hasRole, isManager, mayCall, me, members, status,
} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {type Counts, template} from "../state/template";
import {t} from "../texts";
import {formatNumber, labelOf} from "../texts/format";
import {Button, Empty, Facts, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {listAdmins} from "../widgets/values";
import {Activity} from "./activity";
import {Attention} from "./attention";
import {SearchButton} from "./search";

const STARTS_MAX = 4;

function ViewCount({collection, view}: {collection: string; view: string}) {
  const {data} = useQuery([collection],
    (signal) => listRecords(collection, {view, limit: 0, signal}), [savedViews.value, view]);
  return <>{data?.total !== undefined && formatNumber(data.total)}</>;
}

const RecordCounts = ({counts}: {counts: Counts}) => <section>
  <h2>{t.navigation.records}</h2>
  <Facts rows={listCollections().flatMap(({name, to, label}) => [
    [<a href={linkTo(...to)}>{label}</a>, formatNumber(counts.get(name) ?? 0)],
    ...listViews(name).map((view): [VNode, VNode] => [
      <a class="view" href={linkTo(...view.to)}>{view.label}</a>,
      <ViewCount collection={name} view={view.name}/>])])}/>
</section>;

function StartButtons() {
  const {Starts} = template.value;
  const creating = functions.value
    .filter(({name}) => describeAction(name)?.verb === "create" && mayCall(name));
  return <div class="buttons starts">
    {Starts && <Starts/>}
    {creating.slice(0, STARTS_MAX).map(({name}) => <Button icon="plus"
      onClick={async () => (await import("../forms/call")).openCall(name)}>
      {labelOf(name)}
    </Button>)}
  </div>;
}

const NoRegister = () => <Empty icon="table" title={t.home.noRegister}
  buttons={hasRole("admin") && <Button class="main" href="#design">{t.home.design}</Button>}>
  {hasRole("admin") ? t.home.designAdvice : t.home.askForRegister(listAdmins())}
</Empty>;

function NetworkSummary() {
  const {advice, connected_nodes: connected} = status.value;
  return <section>
    <h2>{t.navigation.network}</h2>
    {offlineSince.value ? <p>{t.errors.noAnswer}</p> : <>
      <p>{advice.length > 0 ? t.home.hasAdvice : t.home.works}</p>
      <a href="#network">{t.home.connected(connected)}</a>
    </>}
    <p><a href="#members">{t.home.members(members.value.size)}</a></p>
  </section>;
}

function Safety() {
  const {data} = useQuery([], () => import("./safety"));
  return data ? <data.Safety/> : null;
}

export function HomePage() {
  const sizes = useQuery([":block"], async (): Promise<Counts> =>
    new Map((await client.collections()).map(({name, count}) => [name, count])));
  const hasRegister = collections.value.length > 0;
  const signIn = <Button class="main" href="#sign-in">{t.common.signIn}</Button>;
  return <>
    <h1 class="visually-hidden">{t.navigation.home}</h1>
    <SearchButton label={t.home.search}/>
    {hasRegister ? <StartButtons/> : <NoRegister/>}
    {!me.value &&
      <Note kind="lock" title={t.errors.signedOut} buttons={signIn}>{t.home.visitorAdvice}</Note>}
    <div class="split">
      <div>
        {me.value && <Loaded query={sizes}>{(counts) =>
          <Attention key={!!template.value.useTasks} counts={counts}/>}
        </Loaded>}
        {(hasRole("admin") || isManager(me.value?.organisation)) && <Safety/>}
        <Activity/>
      </div>
      <aside>
        {hasRegister && sizes.data && <RecordCounts counts={sizes.data}/>}
        <NetworkSummary/>
      </aside>
    </div>
  </>;
}
