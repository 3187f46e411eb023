// SPDX-License-Identifier: Apache-2.0
// The table of a collection, or of one of its views.
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useMemo} from "preact/hooks";
import {ConversionNote} from "../designer/conversion_note";
import type {ListAdditions} from "../records/additions";
import {
  ColumnsSheet,
  type TableColumn,
  addTitles,
  listShownNames,
  makeColumns,
} from "../records/columns";
import {FilterSheet} from "../records/filter_sheet";
import {FilterChips, listConditions, toWhere} from "../records/filters";
import {offerReferredMatches} from "../records/referred_matches";
import {columnOf} from "../registers/columns";
import {type Member, withInnerReferences} from "../registers/members";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {type SavedView, describeCollection} from "../state/descriptions";
import {describeError} from "../state/errors";
import type {Topic} from "../state/events";
import {FIRST_VIEW, type Filter, type View, setView, views} from "../state/list_views";
import {me, readableCollections} from "../state/network";
import {type OwnView, addressOfOwnView} from "../state/own_views";
import {useQuery} from "../state/query";
import {linkToList} from "../state/router";
import {t} from "../texts";
import "../texts/en_grid";
import {formatNumber, labelOf, labelOfView} from "../texts/format";
import {Button, Empty, Heading, Note} from "../ui/basics";
import {SearchField} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {showDialog} from "../widgets/sheet";
import {HiddenNote, NotSearched} from "../widgets/values";
import {BulkBar} from "./bulk_bar";
import {Grid} from "./grid";
import {listGroupings, readTotals} from "./groups";
import {readView, useView} from "./list_address";
import {usePrintMenu} from "./list_output";
import {PasteStatus} from "./paste";
import {SaveViewSheet} from "./save_view";
import {type ShownList, printout} from "./shown_list";
import {GroupMenu, HeadButtons, UndoButtons} from "./tools";
import {findTotals} from "./totals";
import {WorkStatus} from "./work_status";
import {type Worksheet, worksheetOf} from "./worksheet";

type Props = {
  collection: string;
  members: Member[];
  added: ListAdditions;
  view?: SavedView;
  own?: OwnView;
};
type Change = (part: Partial<View>) => void;

const listFilterable = (members: Member[]): Member[] =>
  withInnerReferences(members).filter((member) => listConditions(member).length > 0);

/** An address or a new version of the contract can lack what the user has chosen. */
function makeList({collection, members, added, view, own}: Props, chosen: View): ShownList {
  const columns: TableColumn[] = [
    ...makeColumns(collection, members, {shown: chosen.columns}),
    ...(added.columns ?? []),
  ];
  const {filters} = chosen;
  const sortable = [
    added.sort,
    view?.sort,
    ...columns.map(({sort}) => sort),
    ...listGroupings(members).map(({name}) => name),
  ].map((one) => one?.replace(/^-/, ""));
  const sort = sortable.includes(chosen.sort.replace(/^-/, "")) ? chosen.sort : "";
  return {
    collection,
    members,
    view,
    columns,
    filters,
    title: own?.name ?? (view ? labelOfView(view.name) : labelOf(collection)),
    options: {
      view: view?.name,
      q: chosen.q.trim() || undefined,
      where: toWhere(filters),
      sort: sort.replace(/^-?$/, "$&key"),
    },
    group: listGroupings(members).some(({name}) => name === chosen.group) ? chosen.group : "",
    totals: findTotals(
      columns.flatMap(({member}) => member ?? []),
      chosen.totals,
    ),
    extend: async (rows, signal) =>
      addTitles(members, (await added.extend?.(rows, signal)) ?? rows, signal),
  };
}

/** Keeps the rows of the list loaded.  Returns false while they are still those of another one. */
function useRows(sheet: Worksheet, list: ShownList, topics: Topic[]): boolean {
  const order = JSON.stringify([list.options, list.group]);
  const key = JSON.stringify([
    order,
    list.group && [...list.totals.keys()],
    topics,
    list.members.map(({name}) => name),
    readableCollections.value,
  ]);
  const followed = useMemo(() => list, [key]);
  useLayoutEffect(() => {
    if (sheet.place.order !== order) sheet.rewind(order);
    return sheet.rows.follow(followed, topics);
  }, [followed]);
  // What is not followed would be out of date at the next visit.
  useLayoutEffect(() => () => sheet.forgetRows(), []);
  return sheet.rows.loaded.value?.list === followed || !!sheet.rows.error.value;
}

function OutdatedNote({collection, count}: {collection: string; count: number}): VNode {
  const open = async (): Promise<void> =>
    (await import("../designer/recompute")).openRecompute(collection);
  return (
    <Note
      kind="warn"
      title={t.grid.outdated(count, formatNumber(count))}
      buttons={me.value && <Button onClick={open}>{t.grid.recompute}</Button>}
    />
  );
}

function NoRows({list, change}: {list: ShownList; change: Change}): VNode {
  const {
    collection,
    members,
    view,
    filters,
    options: {q},
  } = list;
  if (!q && !filters.length)
    return view ? (
      <Empty icon="filter" title={t.register.emptyView} />
    ) : (
      <Empty icon="table" title={t.table.empty} />
    );
  const clear = (
    <Button onClick={() => change({q: "", filters: []})}>
      {filters.length > 0 ? t.table.clearFilters : t.table.clear}
    </Button>
  );
  return (
    <Empty icon="search" title={t.table.nothingFound} buttons={clear}>
      {q && (
        <NotSearched collections={[collection, ...members.flatMap(({target}) => target ?? [])]} />
      )}
    </Empty>
  );
}

type ToolsProps = {
  sheet: Worksheet;
  list: ShownList;
  q: string;
  change: Change;
  children: Children;
  /** It is the list of the collection, and no view. */
  isPlain: boolean;
};

function Tools({sheet, list, q, change, isPlain, children}: ToolsProps): VNode {
  const {collection, members, filters, view} = list;
  const filterable = listFilterable(members);
  const others = ({member}: Filter): Filter[] => filters.filter((one) => one.member !== member);
  const edit = (first: Member): void =>
    showDialog(
      <FilterSheet
        members={filterable}
        first={first}
        filters={filters}
        onApply={(filter) => change({filters: [...others(filter), filter]})}
      />,
    );
  const addFilter = (): void =>
    edit(filterable.find(({name}) => name === sheet.member?.name) ?? filterable[0]);
  const chooseColumns = (): void =>
    showDialog(
      <ColumnsSheet
        {...{collection, members}}
        first={listShownNames(list.columns)}
        isRemembered={isPlain}
        onChange={(columns) => change({columns})}
      />,
    );
  return (
    <>
      <div class="tools">
        <SearchField label={t.common.search} value={q} onInput={(text) => change({q: text})} />
        {filterable.length > 0 && (
          <Button class="compact" icon="filter" onClick={addFilter}>
            <span>{t.register.filter}</span>
          </Button>
        )}
        <GroupMenu list={list} onChoose={(group) => change({group})} />
        <Button class="compact" icon="columns" onClick={chooseColumns}>
          <span>{t.register.columns}</span>
        </Button>
        {children}
        {describeCollection(collection).singular && me.value && (
          <div class="steps">
            <UndoButtons sheet={sheet} />
          </div>
        )}
      </div>
      <FilterChips
        members={withInnerReferences(members)}
        {...{filters, view}}
        onEdit={edit}
        onRemove={(filter) => change({filters: others(filter)})}
      />
    </>
  );
}

function findUsualView({members, added, view, own}: Props): View {
  if (own) return readView(own.query, members);
  return {
    ...FIRST_VIEW,
    sort: view?.sort ?? added.sort ?? "",
    group: view?.group ?? "",
    columns: view?.columns.length ? view.columns : undefined,
  };
}

export function CollectionPage(given: Props): VNode {
  const {collection, added, view, own} = given;
  const members = given.members.filter(({name}) => !added.omitted?.includes(name));
  const id = own
    ? addressOfOwnView(own).join("/")
    : view
      ? `${collection}/${view.name}`
      : collection;
  const [chosen, lostFilters] = useView(id, findUsualView({...given, members}), members);
  const change: Change = (part) => setView(id, {...(views.value.get(id) ?? chosen), ...part});
  const sheet = worksheetOf(id, collection);
  const list = (sheet.list = makeList({...given, members}, chosen));

  const topics = [
    ...new Set([
      collection,
      "epochs",
      ...members.flatMap(({target}) => target ?? []),
      ...(added.topics ?? []),
    ]),
  ];
  const isCurrent = useRows(sheet, list, topics);
  const totals = useQuery(
    [collection, "epochs"],
    async (signal) => (list.totals.size > 0 ? readTotals(list, undefined, signal) : undefined),
    [{...list.options, sort: ""}, [...list.totals.keys()]],
  );
  const {q, sort = ""} = list.options;
  const replaceSearch = (filter: Filter): void =>
    change({
      q: "",
      filters: [...list.filters.filter(({member}) => member !== filter.member), filter],
    });
  const suggestions = useQuery(
    topics,
    async (signal) => q && offerReferredMatches(members, q, signal, replaceSearch),
    [q, list.filters],
  );
  const {
    loaded: {value: loaded},
    error: {value: error},
  } = sheet.rows;
  useLayoutEffect(() => (printout.value = undefined), [loaded?.list, loaded?.height]);
  usePrintMenu(sheet, totals.isLoading ? undefined : totals.data?.members);
  const {text, isForOwners} = describeCollection(collection);
  const saveView = (): void =>
    showDialog(<SaveViewSheet {...{list, chosen, own}} onSaved={() => setView(id, undefined)} />);

  return (
    <div class="workplace">
      <Heading
        title={list.title}
        under={!view && !own && text}
        back={view || own ? [linkToList(collection), labelOf(collection)] : undefined}
      >
        <HeadButtons {...{list, added, own}} />
      </Heading>
      {members.some(({isPrivate}) => isPrivate) && (
        <HiddenNote collection={collection} isForOwners={isForOwners} />
      )}
      <ConversionNote collection={collection} />
      {lostFilters.map(({member}) => (
        <Note
          key={member}
          kind="warn"
          title={t.grid.lostFilter(
            labelIn(scopeOfCollection(collection), [columnOf(collection, member)]),
          )}
        />
      ))}
      {!!loaded?.outdated && <OutdatedNote collection={collection} count={loaded.outdated} />}
      <div class="list" aria-busy={!isCurrent || totals.isLoading || suggestions.isLoading}>
        <Tools {...{sheet, list, change}} q={chosen.q} isPlain={!view && !own}>
          <Button class="wide" icon="view" onClick={saveView}>
            {t.grid.views.save}
          </Button>
        </Tools>
        {suggestions.data}
        <PasteStatus />
        <WorkStatus collection={sheet.collection} />
        {printout.value}
        <p class="printed">{t.register.onlyOnePage}</p>
        {!!totals.error && !error && <Note kind="bad" title={describeError(totals.error)} />}
        {(!loaded || !!error) && <Loaded query={{error, isLoading: !error}}>{() => null}</Loaded>}
        {loaded && (
          <Grid
            {...{sheet, list, totals}}
            isTall={added.isTall}
            sorting={{
              sort: sort.replace(/^(-?)key$/, "$1"),
              onSort: (next) => change({sort: next}),
            }}
            onTotal={(name, kind) => change({totals: new Map(chosen.totals).set(name, kind)})}
            empty={
              loaded.total === 0 &&
              !suggestions.data && <NoRows list={loaded.list} change={change} />
            }
          >
            <BulkBar sheet={sheet} added={added} />
          </Grid>
        )}
      </div>
    </div>
  );
}
