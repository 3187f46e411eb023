// SPDX-License-Identifier: Apache-2.0
// The records that refer to a record, for its page.
import {type ReadonlySignal, useSignal} from "@preact/signals";
import type {LedgerFunction, RecordName} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {openCall} from "../../forms/call";
import {makeCellDraft} from "../../forms/cells";
import {type Column, withInnerReferences} from "../../registers/columns";
import {useKeptTitles} from "../../registers/kept_titles";
import type {Link} from "../../registers/links";
import {commentOfCollection} from "../../registers/scope";
import {listReferringTopics} from "../../registers/topics";
import {describeAction, memberOf} from "../../state/descriptions";
import {FIRST_VIEW, setView} from "../../state/list_views";
import {mayCall} from "../../state/network";
import {useQuery} from "../../state/query";
import {listRecords} from "../../state/records";
import {linkTo, navigate} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/register";
import {formatNumber, labelOf} from "../../texts/format";
import {Button} from "../../ui/basics";
import {Menu} from "../../ui/menu";
import {Loaded} from "../../widgets/loaded";
import {listAdding} from "../actions";
import {Comment} from "../column_facts";
import {type GridColumn, type TitledRow, addTitles, makeColumns} from "../columns";
import {toWhere} from "../filters";
import {listPickOffers} from "../offers";
import {addBars, addUp, findBarTotal, findComparedColumn} from "./bars";
import {reduceColumns} from "./linked_columns";
import {LinkedTable, listLinkedOffers} from "./linked_table";

const ROWS_MAX = 10;
/** Rows with bars or buttons are of use only together. */
const LONG_ROWS_MAX = 25;

/** `derived` has the results of the derived columns of the record.  `omitted` names functions. */
type Props = {record: RecordName; links: Link[]; derived: unknown; omitted: string[]};
/** `create` is the function with which the user can add a row. */
type AddingLink = Link & {create?: LedgerFunction};
type ListProps = AddingLink & {id: string};

/** Whether the user's roles allow an action on these rows. */
const hasTasks = ({column}: Link): boolean =>
  listLinkedOffers(column.target!, column.scope.name).length > 0;

/** Whether the user picks one of these rows for an action, as a voter picks an option. */
export const hasChoices = ({column}: Link): boolean =>
  listPickOffers(column.target!, column.scope.name).length > 0;

/** Returns an object that has only the key, at this path. */
function fillIn(columns: Column[], [name, ...rest]: string[], id: string): object {
  const column = columns.find((one) => one.name === name)!;
  const value = rest.length > 0 ? fillIn(column.parts, rest, id) : id;
  return {[name]: column.isList ? [value] : value};
}

function findAdding({column}: Link, omitted: string[]): LedgerFunction | undefined {
  const create = listAdding(column.scope.name).find((one) => describeAction(one.name)?.verb);
  if (!create || !mayCall(create.name) || omitted.includes(create.name)) return undefined;
  // The new record would not be in this list if only an action can set the reference.
  return makeCellDraft(create, column.path[0]) ? create : undefined;
}

/** Names the column if the table has several that refer to the same table. */
const nameReference = ({columns, column}: Link): string =>
  withInnerReferences(columns).filter(({target}) => target === column.target).length > 1
    ? ` (${column.label})`
    : "";

function AddButton({isInMenu, create, ...link}: ListProps & {isInMenu?: boolean}): VNode | null {
  if (!create) return null;
  const record = fillIn(link.columns, link.column.path, link.id);
  return (
    <Button icon="plus" onClick={() => openCall(create.name, {record})}>
      {labelOf(create.name)}
      {isInMenu && nameReference(link)}
    </Button>
  );
}

type SectionProps = ListProps & {derived: unknown; onCount: (count: number) => void};

function ReferringList(props: SectionProps): VNode | null {
  const {columns, column, id, create, derived, onCount} = props;
  const collection = column.scope.name;
  const filters = [{member: column.name, refers: id}];
  const topics = listReferringTopics(column, id);
  const kept = useKeptTitles(columns);
  const gridColumns = makeColumns(collection, columns, {
    leftOut: column.isList ? undefined : column.name,
  });
  const totals = gridColumns.map((gridColumn) => findBarTotal(gridColumn, column));
  const compared = findComparedColumn(gridColumns);
  const isLong = !!compared || totals.some(Boolean) || hasTasks({columns, column});
  const query = useQuery(
    topics,
    async (signal) => {
      const {records, total = 0} = await listRecords(collection, {
        where: toWhere(filters),
        sort: "key",
        limit: isLong ? LONG_ROWS_MAX : ROWS_MAX,
        signal,
      });
      return {rows: await addTitles(columns, records, signal, {kept: kept.current}), total};
    },
    [filters, isLong],
  );
  function showAll(): void {
    setView(collection, {...FIRST_VIEW, filters});
    navigate(linkTo("records", collection));
  }
  function findTotal(gridColumn: GridColumn, rows: TitledRow[], count: number): unknown {
    const name = totals[gridColumns.indexOf(gridColumn)];
    if (name) return memberOf(derived, name);
    return gridColumn === compared && rows.length === count ? addUp(gridColumn, rows) : undefined;
  }
  const found = query.data?.total;
  useLayoutEffect(() => void (found !== undefined && onCount(found)), [found]);
  if (!found && !query.error) return null;
  return (
    <section>
      <div class="between">
        <h2>
          {labelOf(collection)}
          {nameReference({columns, column})}{" "}
          {query.data && <small>{formatNumber(query.data.total)}</small>}
        </h2>
        <AddButton {...{columns, column, id, create}} />
      </div>
      <Comment text={commentOfCollection(collection)} />
      <Loaded query={query}>
        {({rows, total}) => (
          <>
            <LinkedTable
              {...{collection, rows}}
              parent={{collection: column.target!, key: id}}
              columns={reduceColumns(
                gridColumns.map((one) => addBars(one, rows, findTotal(one, rows, total))),
                rows,
                column,
              )}
            />
            {total > rows.length && (
              <>
                <Button class="after" onClick={showAll}>
                  {t.register.showAll(total)}
                </Button>
                <p class="under after printed">
                  {t.register.notPrinted(formatNumber(total - rows.length))}
                </p>
              </>
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}

const identify = ({column}: Link): string => `${column.scope.name}.${column.name}`;

type MenuProps = {id: string; links: AddingLink[]; counts: ReadonlySignal<Map<string, number>>};

/** Only this part reads `counts`, so the answer for one table does not render all others again. */
function AddMenu({id, links, counts}: MenuProps): VNode | null {
  const empty = links.filter((link) => counts.value.get(identify(link)) === 0 && link.create);
  if (empty.length === 0) return null;
  return (
    <div class="buttons unprinted">
      <Menu label={t.register.add} icon="plus">
        {empty.map((link) => (
          <AddButton key={identify(link)} {...link} id={id} isInMenu />
        ))}
      </Menu>
    </div>
  );
}

/** The tables in which the user has work come first.  Those without rows share one menu. */
export function Referring({record: {key: id}, derived, omitted, ...props}: Props): VNode {
  const links = props.links.map((link) => ({...link, create: findAdding(link, omitted)}));
  const counts = useSignal(new Map<string, number>());
  const withTasks = links.filter(hasTasks);
  return (
    <>
      {[...withTasks, ...links.filter((link) => !withTasks.includes(link))].map((link) => (
        <ReferringList
          key={identify(link)}
          {...link}
          {...{id, derived}}
          onCount={(count) => (counts.value = new Map(counts.peek()).set(identify(link), count))}
        />
      ))}
      <AddMenu {...{id, links, counts}} />
    </>
  );
}
