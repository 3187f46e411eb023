// SPDX-License-Identifier: Apache-2.0
// What one person can see and do, as the node decides it.
import type {CollectionRights} from "jotchain/api";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {describeRoles} from "../members/roles";
import {type TableRights} from "../members/table_rights";
import {makeColumns} from "../records/columns";
import {listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {toRight, toStep} from "../registers/rights";
import {hasPrivate, memberOf, textOf} from "../state/descriptions";
import {type Participant, mayRead} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {walletId} from "../state/session";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {Pager, Table} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {Lines, listLines} from "./lines";
import {RIGHTS_TOPICS, useRightsOf} from "./requests";
import {PeopleWarnings} from "./warnings";

const PAGE_ROWS = 10;

type Props = {person: Participant; table: string; answer: CollectionRights};

const toTableRights = ({table, answer}: Props): TableRights => ({
  read: answer.read.rules?.map(toRight) ?? [],
  create: answer.create?.map(toRight) ?? [],
  create_any: [],
  update: answer.update?.map(toRight) ?? [],
  delete: answer.delete?.map(toRight) ?? [],
  erase: answer.erase?.map(toRight) ?? [],
  steps: answer.steps?.map((step) => toStep(table, step)) ?? [],
});

const seesPrivate = ({table, answer}: Props): boolean =>
  hasPrivate(table) && answer.read.access !== "none";

function Records(props: Props): JSX.Element {
  const {person, table} = props;
  const [offset, setOffset] = useState(0);
  const isPrivate = seesPrivate(props);
  const as = isPrivate && person.id !== walletId.value ? person.id : undefined;
  const options = {
    private: isPrivate,
    linked: isPrivate || undefined,
    as,
    offset,
    limit: PAGE_ROWS,
  };
  const query = useQuery(
    [table, ...RIGHTS_TOPICS],
    (signal) => listRecords(table, {...options, signal}),
    [options],
  );
  const columns = withDerived(table, listColumns(table));
  const gridColumns = makeColumns(table, columns, {shown: columns.map(({name}) => name)});
  return (
    <Loaded query={query}>
      {({records, total = 0}) =>
        total === 0 ? (
          <p class="under">{t.rights.person.noRecords}</p>
        ) : (
          <>
            <Table rows={records} columns={gridColumns} scrolls />
            <Pager offset={offset} total={total} size={PAGE_ROWS} onMove={setOffset} />
          </>
        )
      }
    </Loaded>
  );
}

function TableSection(props: Props): JSX.Element {
  const {person, table, answer} = props;
  const words = t.rights.person;
  const [isOpen, setOpen] = useState(false);
  const {access, why = ""} = answer.read;
  const lines = listLines(table, toTableRights(props), ["", ...person.roles]);
  const obstacle = textOf(memberOf(words.obstacles, why));
  const mayLook = !seesPrivate(props) || mayRead(table) || person.id === walletId.value;
  return (
    <section aria-label={labelOf(table)}>
      <h2 dir="auto">{labelOf(table)}</h2>
      <Lines lines={[words.access[access], ...lines]} />
      {obstacle && <Note kind="warn" title={obstacle} />}
      {!mayLook ? (
        <p class="under">{words.hidden}</p>
      ) : isOpen ? (
        <Records {...props} />
      ) : (
        <Button icon="view" onClick={() => setOpen(true)}>
          {words.show}
        </Button>
      )}
    </section>
  );
}

export function PersonRights({person, table}: Omit<Props, "answer">): JSX.Element {
  return (
    <div class="person-rights">
      <p class="under">
        {t.members.roles}: {describeRoles(person.roles) || t.members.none}
      </p>
      <PeopleWarnings people={[person]} />
      <Loaded query={useRightsOf(person.id)}>
        {({collections}) =>
          collections[table] && (
            <TableSection key={table} {...{person, table}} answer={collections[table]} />
          )
        }
      </Loaded>
    </div>
  );
}
