// SPDX-License-Identifier: Apache-2.0
// The table of a collection, or of one of its views.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {openCall} from "../forms/call";
import {type Member, withInnerReferences} from "../registers/members";
import {findTitles, makeTitle} from "../registers/titles";
import {type SavedView, describeAction, describeCollection} from "../state/descriptions";
import {describeError} from "../state/errors";
import {FIRST_VIEW, type Filter, setView, views} from "../state/list_views";
import {hasRole, mayCall} from "../state/network";
import {readRecords} from "../state/records";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en_register";
import {labelOf, labelOfView} from "../texts/format";
import {Button, Empty, Heading, Note} from "../ui/basics";
import {Sheet, showDialog} from "../widgets/sheet";
import {HiddenNote} from "../widgets/values";
import {openAction} from "./action_sheets";
import {listAdding} from "./actions";
import type {ListAdditions} from "./additions";
import {ColumnsSheet, type TitledRow, addTitles, makeColumns} from "./columns";
import {AsOfButton} from "./days";
import {FilterSheet} from "./filter_sheet";
import {FilterChips, listConditions, toWhere} from "./filters";
import {type Offer, listOffers} from "./offers";
import {RecordTable} from "./record_table";
import {offerReferredMatches} from "./referred_matches";
import {StatementButton} from "./statement";

type Props = {collection: string; members: Member[]; view?: SavedView};
type Part = {collection: string; added: ListAdditions};

const isOffered = ({offered}: ListAdditions, name: string): boolean =>
  offered?.includes(name) ?? true;

function HeadButtons({collection, added}: Part): VNode {
  const {singular, contract} = describeCollection(collection);
  const adding = listAdding(collection).filter(({name}) => mayCall(name) && isOffered(added, name));
  const create = adding.find(({name}) => describeAction(name)?.verb);
  const main = create ?? (adding.length === 1 ? adding[0] : undefined);
  return <>
    <AsOfButton collection={collection}/>
    <Button class="wide" href={linkTo("change-log", collection)}>{t.navigation["change-log"]}</Button>
    {singular && hasRole("admin") &&
      <Button class="wide" href={linkTo("design", contract)}>{t.register.change}</Button>}
    <StatementButton collection={collection}/>
    {create && <Button class="wide" icon="import" href={linkTo("import", create.name)}>
      {t.navigation.import}
    </Button>}
    {adding.map((called) => <Button class={called === main ? "main" : undefined}
      icon={called === create ? "plus" : undefined} onClick={() => openCall(called.name)}>
      {labelOf(called.name)}
    </Button>)}
    {added.buttons}
  </>;
}

type BulkProps = Part & {keys: string[]; onDone: (refused: string[]) => void};

function BulkButtons({collection, added, keys, onDone}: BulkProps): VNode {
  async function open(offer: Offer): Promise<void> {
    const [shown, stored] = await Promise.all(
      [readRecords(collection, keys), readRecords(collection, keys, {private: false})]);
    const rows = keys.flatMap((key) => shown.get(key) ?? []);
    if (!rows.length) throw new Error(t.forms.deletedMeanwhile);
    const titles = await findTitles(collection, rows);
    openAction({offer, onDone, records: rows.map(({key}, index) =>
      ({collection, key, stored: stored.get(key)?.value, title: titles[index]}))});
  }
  // A signer must see each record.
  const offers =
    listOffers(collection).filter(({called, sign}) => !sign && isOffered(added, called.name));
  return <>{added.bulk?.(keys)}{offers.map((offer) =>
    <Button class={offer.verb === "delete" ? "danger" : undefined}
      onClick={() => open(offer).catch((error: unknown) => showDialog(
        <Sheet title={offer.label}><Note kind="bad" title={describeError(error)}/></Sheet>))}>
      {offer.label}
    </Button>)}</>;
}

export function CollectionPage({collection, view, added, ...props}: Props & Part): VNode {
  const members = props.members.filter(({name}) => !added.omitted?.includes(name));
  const sort = view?.sort ?? added.sort;
  const {text, isForOwners} = describeCollection(collection);
  const id = view ? `${collection}/${view.name}` : collection;
  const chosen = views.value.get(id) ?? {...FIRST_VIEW, sort: sort ?? ""};
  const filterable = withInnerReferences(members).filter((one) => listConditions(one).length > 0);
  // A new version of the contract can lack the member of a filter.
  const filters = chosen.filters.filter(({member}) => filterable.some(({name}) => name === member));
  const others = ({member}: Filter): Filter[] => filters.filter((one) => one.member !== member);
  const setFilters = (all: Filter[]): void => setView(id, {...chosen, offset: 0, filters: all});
  const edit = (first: Member): void => showDialog(<FilterSheet members={filterable} first={first}
    filters={filters} onApply={(filter) => setFilters([...others(filter), filter])}/>);
  function replaceSearch(filter: Filter): void {
    const now = views.value.get(id) ?? chosen;
    const kept = now.filters.filter(({member}) => member !== filter.member);
    setView(id, {...now, q: "", offset: 0, filters: [...kept, filter]});
  }
  const extend = async (rows: Row<unknown>[], signal: AbortSignal): Promise<TitledRow[]> =>
    addTitles(members, await added.extend?.(rows, signal) ?? rows, signal);
  const columns = makeColumns(collection, members).map((column, index) =>
    added.wraps && index > 1 ? {...column, class: `wide ${column.class ?? ""}`} : column);
  const chips = <FilterChips members={withInnerReferences(members)} {...{filters, view}}
    onEdit={edit} onRemove={(filter) => setFilters(others(filter))}/>;
  const tools = <>
    {filterable.length > 0 &&
      <Button icon="filter" onClick={() => edit(filterable[0])}>{t.register.filter}</Button>}
    <Button icon="columns"
      onClick={() => showDialog(<ColumnsSheet collection={collection} members={members}/>)}>
      {t.register.columns}
    </Button>
  </>;
  return <div class="register">
    <Heading title={view ? labelOfView(view.name) : labelOf(collection)} under={!view && text}
      back={view && [linkTo("records", collection), labelOf(collection)]}>
      <HeadButtons collection={collection} added={added}/>
    </Heading>
    {members.some(({isPrivate}) => isPrivate) &&
      <HiddenNote collection={collection} isForOwners={isForOwners}/>}
    <RecordTable id={id} collection={collection} scrolls={!added.wraps}
      columns={[...columns, ...added.columns ?? []]}
      sort={sort} tools={tools} where={toWhere(filters)} view={view?.name}
      topics={[...new Set(members.flatMap(({target}) => target ?? [])), ...added.topics ?? []]}
      extend={extend}
      suggest={(q, signal) => offerReferredMatches(members, q, signal, replaceSearch)}
      nameRow={({key, value, titles}: TitledRow) => makeTitle(collection, key, value, titles)}
      bulk={(keys, onDone) => <BulkButtons {...{collection, added, keys, onDone}}/>}
      chips={chips}
      empty={view && <>{chips}<Empty icon="filter" title={t.register.emptyView}/></>}/>
  </div>;
}
