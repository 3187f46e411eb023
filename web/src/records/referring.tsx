// SPDX-License-Identifier: Apache-2.0
// The records that refer to a record, for its page.
import type {Collection, RecordName} from "jotchain/types";
import type {VNode} from "preact";
import {openCall} from "../forms/call";
import {makeCellDraft} from "../forms/cells";
import {listDerivedTopics, withDerived} from "../registers/derived";
import {type Member, listMembers, withInnerReferences} from "../registers/members";
import {commentOfCollection} from "../registers/scope";
import {listCollections} from "../state/collections";
import {describeAction, memberOf} from "../state/descriptions";
import {FIRST_VIEW, setView} from "../state/list_views";
import {mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {readsSomeRows} from "../state/rights";
import {linkTo, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en_register";
import {formatNumber, labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {listAdding} from "./actions";
import {addBars, findBarTotal} from "./bars";
import {addTitles, makeColumns} from "./columns";
import {toWhere} from "./filters";
import {LinkedTable} from "./linked_table";
import {Comment} from "./member_facts";

const ROWS_MAX = 10;
const BARS_MAX = 25;

/** `derived` has the results of the derived columns of the record. */
type Props = {record: RecordName; listed: Collection[]; derived: unknown};
type ListProps = {members: Member[]; member: Member; id: string};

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
  const topics = [
    collection,
    ...members.flatMap(({target}) => target ?? []),
    ...listDerivedTopics(collection),
  ];
  const columns = makeColumns(collection, members, {
    leftOut: member.isList ? undefined : member.name,
  });
  const totals = columns.map((column) => findBarTotal(column, member));
  const query = useQuery(
    topics,
    async (signal) => {
      const {records, total = 0} = await listRecords(collection, {
        where: toWhere(filters),
        sort: "key",
        limit: totals.some(Boolean) ? BARS_MAX : ROWS_MAX,
        signal,
      });
      return {rows: await addTitles(members, records, signal), total};
    },
    [filters],
  );
  function showAll(): void {
    setView(collection, {...FIRST_VIEW, filters});
    navigate(linkTo("records", collection));
  }
  const isAmbiguous =
    withInnerReferences(members).filter(({target}) => target === member.target).length > 1;
  return (
    <section>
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
                columns={columns.map((column, index) =>
                  addBars(column, rows, memberOf(derived, totals[index] ?? "")),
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
                  {t.home.showAll(total)}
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

export const Referring = ({record, listed, derived}: Props): VNode => (
  <>
    {listCollections()
      .filter(({to}) => to[0] === "records")
      .flatMap(({name}) => {
        const members = withDerived(name, listMembers(name, listed));
        return withInnerReferences(members)
          .filter(({target}) => target === record.collection)
          .map((member) => (
            <ReferringList
              key={`${name}.${member.name}`}
              {...{members, member, derived}}
              id={record.key}
            />
          ));
      })}
  </>
);
