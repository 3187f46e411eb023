// SPDX-License-Identifier: Apache-2.0
// The records that refer to a record, for its page.
import type {RecordName} from "jotchain/types";
import type {VNode} from "preact";
import {openCall} from "../../forms/call";
import {makeCellDraft} from "../../forms/cells";
import {useKeptTitles} from "../../registers/kept_titles";
import type {Link} from "../../registers/links";
import {type Member, withInnerReferences} from "../../registers/members";
import {commentOfCollection} from "../../registers/scope";
import {listReferringTopics} from "../../registers/topics";
import {describeAction, memberOf} from "../../state/descriptions";
import {FIRST_VIEW, setView} from "../../state/list_views";
import {mayCall} from "../../state/network";
import {useQuery} from "../../state/query";
import {listRecords} from "../../state/records";
import {readsSomeRows} from "../../state/rights";
import {linkTo, navigate} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/register";
import {formatNumber, labelOf} from "../../texts/format";
import {Button} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {listAdding} from "../actions";
import {addBars, addUp, findBarTotal, findComparedColumn} from "./bars";
import {type TableColumn, type TitledRow, addTitles, makeColumns} from "../columns";
import {toWhere} from "../filters";
import {reduceColumns} from "./linked_columns";
import {LinkedTable, listLinkedOffers} from "./linked_table";
import {Comment} from "../member_facts";

const ROWS_MAX = 10;
/** Rows with bars or buttons are of use only together. */
const LONG_ROWS_MAX = 25;

/** `derived` has the results of the derived columns of the record. */
type Props = {record: RecordName; links: Link[]; derived: unknown};
type ListProps = Link & {id: string};

/** Whether the user's roles allow an action on these rows. */
export const hasTasks = ({member}: Link): boolean =>
  listLinkedOffers(member.target!, member.scope.name).length > 0;

/** Returns an object that has only the key, at this path. */
function fillIn(members: Member[], [name, ...rest]: string[], id: string): object {
  const member = members.find((one) => one.name === name)!;
  const value = rest.length > 0 ? fillIn(member.members, rest, id) : id;
  return {[name]: member.isList ? [value] : value};
}

function AddButton({members, member, id}: ListProps): VNode | null {
  const create = listAdding(member.scope.name).find((one) => describeAction(one.name)?.verb);
  if (!create || !mayCall(create.name)) return null;
  // The new record would not be in this list if only an action can set the reference.
  if (!makeCellDraft(create, member.path[0])) return null;
  const record = fillIn(members, member.path, id);
  return (
    <Button icon="plus" onClick={() => openCall(create.name, {record})}>
      {labelOf(create.name)}
    </Button>
  );
}

function ReferringList({members, member, id, derived}: ListProps & {derived: unknown}): VNode {
  const collection = member.scope.name;
  const filters = [{member: member.name, refers: id}];
  const topics = listReferringTopics(member, id);
  const kept = useKeptTitles(members);
  const columns = makeColumns(collection, members, {
    leftOut: member.isList ? undefined : member.name,
  });
  const totals = columns.map((column) => findBarTotal(column, member));
  const compared = findComparedColumn(columns);
  const isLong = !!compared || totals.some(Boolean) || hasTasks({members, member});
  const query = useQuery(
    topics,
    async (signal) => {
      const {records, total = 0} = await listRecords(collection, {
        where: toWhere(filters),
        sort: "key",
        limit: isLong ? LONG_ROWS_MAX : ROWS_MAX,
        signal,
      });
      return {rows: await addTitles(members, records, signal, {kept: kept.current}), total};
    },
    [filters, isLong],
  );
  function showAll(): void {
    setView(collection, {...FIRST_VIEW, filters});
    navigate(linkTo("records", collection));
  }
  function findTotal(column: TableColumn, rows: TitledRow[], count: number): unknown {
    const name = totals[columns.indexOf(column)];
    if (name) return memberOf(derived, name);
    return column === compared && rows.length === count ? addUp(column, rows) : undefined;
  }
  const isAmbiguous =
    withInnerReferences(members).filter(({target}) => target === member.target).length > 1;
  return (
    <section class={query.data?.total === 0 ? "without-rows" : undefined}>
      <div class="between">
        <h2>
          {labelOf(collection)}
          {isAmbiguous && ` (${member.label})`}{" "}
          {query.data && <small>{formatNumber(query.data.total)}</small>}
        </h2>
        <AddButton {...{members, member, id}} />
      </div>
      <Comment text={commentOfCollection(collection)} />
      <Loaded query={query}>
        {({rows, total}) => (
          <>
            {total > 0 ? (
              <LinkedTable
                {...{collection, rows}}
                parent={{collection: member.target!, key: id}}
                columns={reduceColumns(
                  columns.map((one) => addBars(one, rows, findTotal(one, rows, total))),
                  rows,
                  member,
                )}
              />
            ) : (
              <p class="under">
                {readsSomeRows(collection) ? t.register.noneOpen : t.register.noneRefer}
              </p>
            )}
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

export const Referring = ({record, links, derived}: Props): VNode => (
  <>
    {links.map(({members, member}) => (
      <ReferringList
        key={`${member.scope.name}.${member.name}`}
        {...{members, member, derived}}
        id={record.key}
      />
    ))}
  </>
);
