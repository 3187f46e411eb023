// SPDX-License-Identifier: Apache-2.0
import {groupTables, isOwnView, listOwnTables, mayAddTo} from "../registers/own_tables";
import {listViews} from "../state/collections";
import {describeCollection, isDeclared, savedViews} from "../state/descriptions";
import {collections, hasRole, isLoneOffice, looksAfterNode, me} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {readsSomeRows} from "../state/rights";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Button, Empty, Icon, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {listAdmins} from "../widgets/values";
import {Activity} from "./activity";
import type {OwnSections} from "./own_record";
import {SearchButton} from "./search";

/** The numbers of records, by collection. */
type Counts = Map<string, number>;
type CountProps = {collection: string; view?: string; own?: OwnSections};

function ViewCount({collection, view, own}: CountProps) {
  const {data} = useQuery(own?.listCountTopics(collection, view) ?? [collection],
    (signal) => listRecords(collection, {view, limit: 0, signal}), [savedViews.value, view]);
  if (data?.total === undefined) return null;
  const count = formatNumber(data.total);
  return <>{data.undecided === data.undecided_erased ? count : data.total > 0 && t.home.atLeast(count)}</>;
}

function Tables({counts, own}: {counts: Counts; own?: OwnSections}) {
  const groups = groupTables(listOwnTables().filter(({name}) => counts.get(name) || mayAddTo(name)));
  const list = (group?: string) => <ul class="tables">{groups.get(group)?.map(({name, to, label, icon}) =>
    <li key={name}>
      <a href={linkTo(...to)}>
        <Icon name={icon}/><b>{label}</b> <span>{readsSomeRows(name)
          ? <ViewCount collection={name} own={own}/> : formatNumber(counts.get(name) ?? 0)}</span>
      </a>
      {listViews(name).filter((view) => isOwnView(name, view.name)).map((view) =>
        <a class="view" key={view.name} href={linkTo(...view.to)}>
          {view.label} <span><ViewCount collection={name} view={view.name} own={own}/></span>
        </a>)}
    </li>)}</ul>;
  return <section hidden={!groups.size}>
    <h2>{t.home.tables}</h2>
    {list()}
    {[...groups.keys()].map((group) => group && <details key={group}><summary>{group}</summary>{list(group)}</details>)}
  </section>;
}

function StartButtons() {
  const Adding = useQuery([], async () => me.value && import("./adding"), [!me.value]).data
    ?.AddingButtons;
  return <div class="buttons starts">
    {Adding && <Adding tables={listOwnTables()}/>}
  </div>;
}

const NoRegister = () => <Empty icon="table" title={t.home.noRegister}
  buttons={hasRole("admin") && <Button class="main" href="#design">{t.home.design}</Button>}>
  {hasRole("admin") ? t.home.designAdvice : t.home.askForRegister(listAdmins())}
</Empty>;

export function Safety({part}: {part: "Isolation" | "Prompts" | "Problems" | "Upkeep"}) {
  const Part = useQuery([], () => import("./safety")).data?.[part];
  return Part ? <Part/> : null;
}

/** A column of the key changes only when a row comes or goes. */
const listSizeTopics = () => listOwnTables().filter(({name}) => !readsSomeRows(name))
  .map(({name}) => isDeclared(name) ? `${name}.${describeCollection(name).key[0]}` : name);

export function HomePage() {
  const personal = useQuery(me.value ? [`wallets/${me.value.id}`, "epochs"] : [], async (signal) =>
    me.value && (await import("./own_record")).findOwnSections(signal), [me.value]);
  const [own, isKnown] = [personal.data, !me.value || !!personal.data || !!personal.error];
  const Attention = useQuery([], async () => me.value && import("./attention"), [!me.value]).data?.Attention;
  const sizes = useQuery(["epochs", ...listSizeTopics()], async (): Promise<Counts> =>
    new Map((await client.collections()).map(({name, count}) => [name, count])));
  const hasRegister = collections.value.length > 0;
  const signIn = <Button class="main" href="#sign-in">{t.common.signIn}</Button>;
  return <>
    <h1 class="visually-hidden">{t.navigation.home}</h1>
    <SearchButton label={t.home.search}/>
    {hasRegister ? <StartButtons/> : <NoRegister/>}
    {!me.value &&
      <Note kind="lock" title={t.errors.signedOut} buttons={signIn}>{t.home.visitorAdvice}</Note>}
    {looksAfterNode() && <Safety part="Prompts"/>}
    <Loaded query={sizes}>{(counts) => <>
      {Attention && <Attention isQuiet={!!own?.sections.length}/>}
      {looksAfterNode() && <Safety part="Problems"/>}
      {me.value && own?.sections}
      {hasRegister && isKnown && <Tables counts={counts} own={own}/>}
    </>}</Loaded>
    {isKnown && !own?.isAll && <Activity/>}
    {looksAfterNode() && !isLoneOffice.value && <Safety part="Upkeep"/>}
  </>;
}
