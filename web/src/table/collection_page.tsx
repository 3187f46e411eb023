// SPDX-License-Identifier: Apache-2.0
// The table of a collection, or of one of its views.
import type {RegisterView} from "jotchain/api";
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useMemo, useRef} from "preact/hooks";
import {UnfinishedRuns} from "../buttons/offers";
import {ConversionNote} from "../designer/conversion/conversion_note";
import {RetiringNote} from "../designer/retiring/buttons";
import {
  ColumnsSheet,
  type GridColumn,
  addTitles,
  listShownNames,
  makeColumns,
  rememberColumns,
} from "../records/columns";
import {FilterSheet} from "../records/filter_sheet";
import {FilterChips, isHiddenColumn, listFilterable, toWhere} from "../records/filters";
import {ReadingNote} from "../records/reading_note";
import {type Column, withInnerReferences} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {isStoredPrivately, listDerivedTopics} from "../registers/derived";
import {type KeptTitles, useKeptTitles} from "../registers/kept_titles";
import {commentOfCollection, labelIn, scopeOfCollection} from "../registers/scope";
import {columnOf} from "../registers/served_columns";
import {listTitleTopics} from "../registers/topics";
import {PublishingPrompt} from "../sharing/prompts";
import {contracts, describeCollection} from "../state/descriptions";
import {describeError} from "../state/errors";
import type {Topic} from "../state/events";
import {FIRST_VIEW, type Filter, type View, setView, views} from "../state/list_views";
import {me, readableCollections} from "../state/network";
import {type OwnView, addressOfOwnView} from "../state/own_views";
import {useQuery} from "../state/query";
import {rights} from "../state/rights";
import {linkToList} from "../state/router";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/grid";
import {formatNumber, labelOf, labelOfView} from "../texts/format";
import {Button, Empty, Heading, Note} from "../ui/basics";
import {SearchField} from "../ui/table";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {BulkBar} from "./bulk_bar";
import {Chart, ChartButton} from "./chart/chart";
import {Grid} from "./grid";
import {listGroupings, readTotals} from "./groups";
import {useView} from "./list_address";
import {usePrintMenu} from "./list_output";
import {PasteStatus} from "./paste/paste";
import {readOwnView, useForgetting} from "./private_views";
import {putTitleLast} from "./row_summary";
import {SaveViewSheet} from "./save_view";
import {type ShownList, printout} from "./shown_list";
import {GroupMenu, HeadButtons, UndoButtons} from "./tools";
import {findTotals} from "./totals";
import {WorkStatus} from "./work_status";
import {type Worksheet, isPhone, worksheetOf} from "./worksheet";

type Props = {collection: string; columns: Column[]; view?: RegisterView; own?: OwnView};
type Change = (part: Partial<View>) => void;

/** An address or a new version of the contract can lack what the user has chosen. */
function makeList(
  {collection, columns, view, own}: Props,
  chosen: View,
  kept: KeptTitles,
): ShownList {
  const usual = makeColumns(collection, columns, {shown: chosen.columns});
  const gridColumns: GridColumn[] =
    isPhone.value && !chosen.columns ? putTitleLast(collection, usual) : usual;
  const {filters} = chosen;
  const sortable = [
    isHiddenColumn(columns, view?.sort.replace(/^-/, "")) ? undefined : view?.sort,
    ...gridColumns.map(({sort}) => sort),
    ...listGroupings(columns).map(({name}) => name),
  ].map((one) => one?.replace(/^-/, ""));
  const sort = sortable.includes(chosen.sort.replace(/^-/, "")) ? chosen.sort : "";
  return {
    collection,
    columns,
    view,
    gridColumns,
    filters,
    title: own?.name ?? (view ? labelOfView(view.name) : labelOf(collection)),
    options: {
      view: view?.name,
      q: chosen.q.trim() || undefined,
      titles: !!chosen.q.trim() || undefined,
      where: toWhere(filters),
      sort: sort.replace(/^-?$/, "$&key"),
    },
    group: listGroupings(columns).some(({name}) => name === chosen.group) ? chosen.group : "",
    totals: findTotals(
      gridColumns.flatMap(({column}) => column ?? []),
      chosen.totals,
    ),
    extend: (rows, signal) => addTitles(columns, rows, signal, {kept: kept.current}),
  };
}

/** Keeps the rows of the list loaded.  Returns false while they are still those of another one. */
function useRows(sheet: Worksheet, list: ShownList, topics: Topic[]): boolean {
  const order = JSON.stringify([list.options, list.group]);
  const key = JSON.stringify([
    order,
    list.group && [...list.totals.keys()],
    topics,
    list.columns.map(({name}) => name),
    readableCollections.value,
    contracts.value.map(({version}) => version),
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

/** A column that is added while the table is open appears also among chosen ones. */
function useNewColumns(
  {collection, columns}: ShownList,
  {columns: columnNames}: View,
  change: Change,
): void {
  const names = columns.filter((column) => !isConcealed(column)).map(({name}) => name);
  const known = useRef(names);
  useLayoutEffect(() => {
    const earlier = new Set(known.current.flatMap((name) => [name, columnOf(collection, name)]));
    const added = names.filter((name) => !earlier.has(name));
    known.current = names;
    if (columnNames && added.length > 0) change({columns: [...columnNames, ...added]});
  }, [names.join()]);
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

type NoRowsProps = {list: ShownList; change: Change; isUndecided: boolean};

function NoRows({list, change, isUndecided}: NoRowsProps): VNode {
  const {
    view,
    filters,
    options: {q},
  } = list;
  if (!q && !filters.length)
    return view ? (
      <Empty icon="filter" title={isUndecided ? t.register.undecidedView : t.register.emptyView} />
    ) : (
      <Empty icon="table" title={t.table.empty} />
    );
  const clear = (
    <Button onClick={() => change({q: "", filters: []})}>
      {filters.length > 0 ? t.grid.clearFilters : t.table.clear}
    </Button>
  );
  return <Empty icon="search" title={t.common.nothingFound} buttons={clear} />;
}

const listOtherFilters = ({filters}: ShownList, {member}: Filter): Filter[] =>
  filters.filter((one) => one.member !== member);

function editFilter(list: ShownList, first: Column, change: Change): void {
  showDialog(
    <FilterSheet
      columns={listFilterable(list.columns)}
      first={first}
      filters={list.filters}
      onApply={(filter) => change({filters: [...listOtherFilters(list, filter), filter]})}
    />,
  );
}

type ToolsProps = {
  sheet: Worksheet;
  list: ShownList;
  q: string;
  change: Change;
  showColumns: (names: string[]) => void;
  children: Children;
  /** It is the list of the collection, and no view. */
  isPlain: boolean;
};

function Tools({sheet, list, q, change, showColumns, isPlain, children}: ToolsProps): VNode {
  const {collection, columns, filters, view} = list;
  const filterable = listFilterable(columns);
  const edit = (first: Column): void => editFilter(list, first, change);
  const addFilter = (): void =>
    edit(filterable.find(({name}) => name === sheet.column?.name) ?? filterable[0]);
  const chooseColumns = (): void =>
    showDialog(
      <ColumnsSheet
        {...{collection, columns}}
        first={listShownNames(list.gridColumns)}
        isRemembered={isPlain}
        onChange={showColumns}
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
        columns={withInnerReferences(columns)}
        {...{filters, view}}
        onEdit={edit}
        onRemove={(filter) => change({filters: listOtherFilters(list, filter)})}
      />
    </>
  );
}

function findUsualView({columns, view, own}: Props): View {
  if (own) return readOwnView(own, columns);
  return {
    ...FIRST_VIEW,
    sort: view?.sort ?? "",
    group: view?.group ?? "",
    columns: view?.columns.length ? view.columns : undefined,
  };
}

export function CollectionPage(given: Props): VNode {
  const {collection, columns, view, own} = given;
  const id = own
    ? addressOfOwnView(own).join("/")
    : view
      ? `${collection}/${view.name}`
      : collection;
  useForgetting(id, own);
  const [chosen, lostFilters] = useView(id, findUsualView(given), columns);
  const change: Change = (part) => setView(id, {...(views.value.get(id) ?? chosen), ...part});
  const sheet = worksheetOf(id, collection);
  void rights.value; // They say which cells of the list are open.
  const list = (sheet.list = makeList(given, chosen, useKeptTitles(columns)));
  useNewColumns(list, chosen, change);
  function showColumns(columnNames: string[]): void {
    if (!view && !own) rememberColumns(collection, columns, columnNames);
    change({columns: columnNames});
  }

  const topics = [
    ...new Set([
      collection,
      "epochs",
      ...columns.flatMap(({target}) => target ?? []),
      ...listDerivedTopics(collection),
      ...listTitleTopics(columns),
    ]),
  ];
  const isCurrent = useRows(sheet, list, topics);
  // The node builds an index for the first total of a column, so the rows do not wait for totals.
  const totals = useQuery(
    topics,
    async (signal) => (list.totals.size > 0 ? readTotals(list, signal) : undefined),
    [{...list.options, sort: ""}, [...list.totals.keys()]],
  );
  const {sort = ""} = list.options;
  const {
    loaded: {value: loaded},
    error: {value: error},
  } = sheet.rows;
  useLayoutEffect(() => (printout.value = undefined), [loaded?.list, loaded?.height]);
  usePrintMenu(sheet, totals.isLoading ? undefined : totals.data?.members);
  const comment = commentOfCollection(collection);
  const saveView = (): void =>
    showDialog(<SaveViewSheet {...{list, chosen, own}} onSaved={() => setView(id, undefined)} />);

  return (
    <div class="workplace">
      <Heading
        title={list.title}
        under={comment && <bdi>{comment}</bdi>}
        back={view || own ? [linkToList(collection), labelOf(collection)] : undefined}
      >
        <HeadButtons {...{list, own}} />
      </Heading>
      {columns.some(isStoredPrivately) && <ReadingNote collection={collection} />}
      <ConversionNote collection={collection} />
      <RetiringNote collection={collection} />
      <UnfinishedRuns
        collection={collection}
        onDone={(left) => (sheet.ticked.value = new Set(left))}
      />
      <PublishingPrompt />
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
      {!!loaded?.undecided && (
        <Note
          kind="warn"
          title={(loaded.list.options.q ? t.private.notSearched : t.formula.undecided)(
            formatNumber(loaded.undecided),
          )}
        />
      )}
      <div class="list" aria-busy={!isCurrent || totals.isLoading}>
        <Tools {...{sheet, list, change, showColumns}} q={chosen.q} isPlain={!view && !own}>
          <ChartButton list={list} chart={chosen.chart} change={change} />
          <Button class="wide" icon="view" onClick={saveView}>
            {t.grid.views.save}
          </Button>
        </Tools>
        <PasteStatus />
        <WorkStatus collection={sheet.collection} />
        {!!loaded?.erased && (
          <p class="under">{t.formula.erasedApart(formatNumber(loaded.erased))}</p>
        )}
        {chosen.chart && !!loaded?.groups?.length && !error && (
          <Chart
            list={{...loaded.list, totals: list.totals}}
            groups={loaded.groups}
            chart={chosen.chart}
            change={change}
          />
        )}
        {printout.value}
        <p class="printed">{t.register.onlyOnePage}</p>
        {!!totals.error && !error && <Note kind="bad" title={describeError(totals.error)} />}
        {(!loaded || !!error) && <Loaded query={{error, isLoading: !error}}>{() => null}</Loaded>}
        {loaded && (
          <Grid
            {...{sheet, list, totals}}
            sorting={{
              sort: sort.replace(/^(-?)key$/, "$1"),
              onSort: (next) => change({sort: next}),
            }}
            onFilter={(column) => editFilter(list, column, change)}
            onHide={(name) =>
              showColumns(listShownNames(list.gridColumns).filter((one) => one !== name))
            }
            onTotal={(name, kind) => change({totals: new Map(chosen.totals).set(name, kind)})}
            empty={
              loaded.total === 0 && (
                <NoRows isUndecided={loaded.undecided > 0} list={loaded.list} change={change} />
              )
            }
          >
            <BulkBar sheet={sheet} />
          </Grid>
        )}
      </div>
    </div>
  );
}
