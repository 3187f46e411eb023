// SPDX-License-Identifier: Apache-2.0
// The record that belongs to the user, with the rows that refer to it.
import type {RegisterView} from "jotchain/api";
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {type Column, isForPeople, isMain, isTechnical, listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {type Link, listLinksTo} from "../registers/links";
import {findPersonalTable, listPersonalTables} from "../registers/own_records";
import {
  type Titles,
  listTitleColumns,
  makeTitle,
  makeTitleWithout,
  readTitles,
  showValue,
} from "../registers/titles";
import {listCountTopics, listRecordTopics, listReferringTopics} from "../registers/topics";
import {findCertificateKind, titleOfKind} from "../state/certificates";
import {memberOf, savedViews} from "../state/descriptions";
import type {Topic} from "../state/events";
import {mayReadAny, me, network} from "../state/network";
import {useQuery} from "../state/query";
import {VALUES_ONLY, listAllRecords} from "../state/records";
import {linkTo, linkToRecord} from "../state/router";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/own_record";
import {formatDay, labelOf, showDirections} from "../texts/format";
import {Button} from "../ui/basics";
import {Loaded} from "../widgets/loaded";

const ROWS_MAX = 5;
const VALUES_MAX = 3;

type TitledRow = Row<unknown> & {titles?: Titles};
/** `height` is that of the last change. */
type Item = {link: string; title: string; values: string; height: number};
type Group = {title: string; items: Item[]};
type Content = {title: string; values: string; groups: Group[]};
type Props = {collection: string; id: string};

/** Names the main values that the user can read.  Without main columns, it takes the first ones. */
function describeValues(collection: string, columns: Column[], row: TitledRow): string {
  const inTitle = listTitleColumns(collection).map(({name}) => name);
  const shown = columns.some(isMain)
    ? columns.filter(isMain)
    : columns.filter((one) => isForPeople(one) && !isTechnical(one) && !inTitle.includes(one.name));
  return shown
    .flatMap((column) => {
      const value = memberOf(column.isDerived ? row.derived : row.value, column.name);
      const text = showValue(column, value, row.titles);
      return text ? `${column.label}: ${text}` : [];
    })
    .slice(0, VALUES_MAX)
    .join(" · ");
}

async function readCertificates(
  table: string,
  keys: string[],
  signal: AbortSignal,
): Promise<Item[]> {
  const kind = findCertificateKind(table);
  if (!kind || !mayReadAny(kind.issued) || keys.length === 0) return [];
  const where = {record: {in: keys}, state: "issued"};
  const rows = await listAllRecords<{issued_at: number}>(kind.issued, {
    where,
    private: false,
    signal,
  });
  return rows.map(({key, value, height}) => ({
    link: linkTo("certified", table, key),
    title: titleOfKind(kind),
    values: formatDay(value.issued_at),
    height,
  }));
}

async function readLinked(
  {columns, column}: Link,
  id: string,
  signal: AbortSignal,
): Promise<Group> {
  const table = column.scope.name;
  const where = {[column.name]: {refers: id}};
  const rows = await listAllRecords(table, {...VALUES_ONLY, where, signal});
  const others = columns.filter(({name}) => name !== column.name);
  const titles = await readTitles(
    others,
    rows.map(({value}) => value),
    {signal},
  );
  const items = rows.map((row) => ({
    link: linkToRecord(table, row.key),
    title: makeTitleWithout(table, {...row, titles}, column.name),
    values: describeValues(table, others, {...row, titles}),
    height: row.height,
  }));
  const certificates = await readCertificates(
    table,
    rows.map(({key}) => key),
    signal,
  );
  return {title: labelOf(table), items: [...items, ...certificates]};
}

async function readContent({collection, id}: Props, signal: AbortSignal): Promise<Content> {
  const [[row], certificates, ...linked] = await Promise.all([
    listAllRecords(collection, {...VALUES_ONLY, key: [id], signal}),
    readCertificates(collection, [id], signal),
    ...listLinksTo(collection).map((link) => readLinked(link, id, signal)),
  ]);
  const columns = withDerived(collection, listColumns(collection)).filter(isMain);
  return {
    title: makeTitle(collection, id, row?.value),
    values: row ? describeValues(collection, columns, row) : "",
    groups: [...linked, {title: t.ownRecord.certificates, items: certificates}]
      .filter(({items}) => items.length > 0)
      .map((group) => ({...group, items: group.items.toSorted((a, b) => b.height - a.height)}))
      .toSorted((a, b) => b.items[0].height - a.items[0].height),
  };
}

/** The browser keeps only the height of a block, which is public. */
function useSeenHeight(collection: string): [number, (height: number) => void] {
  const key = `seen ${network.value.id} ${walletId.value} ${collection}`;
  const [seen, setSeen] = useState(Number(localStorage.getItem(key)));
  function store(height: number): void {
    localStorage.setItem(key, String(height));
    setSeen(height);
  }
  return [seen, store];
}

function Items({title, items, seen}: Group & {seen: number}): VNode {
  const shown = items.filter(({height}, index) => index < ROWS_MAX || height > seen);
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {shown.map((item) => (
          <li key={item.link}>
            <a href={item.link}>
              <bdi>{showDirections(item.title)}</bdi>
            </a>
            {item.height > seen && (
              <span class="pill" data-kind="good">
                {t.ownRecord.isNew}
              </span>
            )}
            <p>
              <bdi>{showDirections(item.values)}</bdi>
            </p>
          </li>
        ))}
      </ul>
      {shown.length < items.length && (
        <p class="under">{t.ownRecord.moreInRecord(items.length - shown.length)}</p>
      )}
    </>
  );
}

function OwnRecord(props: Props): VNode {
  const {collection, id} = props;
  const links = listLinksTo(collection).map(({column}) => column);
  const topics = [
    ...listRecordTopics(collection, id),
    ...links.flatMap((link) => listReferringTopics(link, id)),
    ...[collection, ...links.map(({scope}) => scope.name)].flatMap((table) => {
      const issued = findCertificateKind(table)?.issued;
      return issued ? `${issued}.state` : [];
    }),
  ];
  const query = useQuery([...new Set(topics)], (signal) => readContent(props, signal), [t.locale]);
  const [seen, setSeen] = useSeenHeight(collection);
  return (
    <section class="own-record" aria-label={t.ownRecord.yours}>
      <Loaded query={query}>
        {({title, values, groups}) => {
          const newest = groups.at(0)?.items[0].height ?? 0;
          return (
            <>
              <h2>
                <a href={linkToRecord(collection, id)}>
                  <bdi>{showDirections(title)}</bdi>
                </a>{" "}
                <small>{t.ownRecord.yours}</small>
              </h2>
              <p class="under">
                <bdi>{showDirections(values)}</bdi>
              </p>
              {groups.map((group) => (
                <Items key={group.title} {...group} seen={seen} />
              ))}
              {newest > seen && (
                <Button class="after" icon="check" onClick={() => setSeen(newest)}>
                  {t.ownRecord.markSeen}
                </Button>
              )}
            </>
          );
        }}
      </Loaded>
    </section>
  );
}

/** `isAll` says that the user has no role besides those that open these records. */
export type OwnSections = {
  sections: VNode[];
  isAll: boolean;
  listCountTopics: (table: string, view?: string) => Topic[];
};

export async function findOwnSections(signal: AbortSignal): Promise<OwnSections> {
  const sections: VNode[] = [];
  const personal: string[] = [];
  const own: Topic[] = [];
  for (const table of listPersonalTables()) {
    const {column, roles} = findPersonalTable(table)!;
    const where = {[column]: walletId.value ?? ""};
    for (const {key} of await listAllRecords(table, {
      ...VALUES_ONLY,
      where,
      private: false,
      signal,
    })) {
      sections.push(<OwnRecord key={`${table}/${key}`} collection={table} id={key} />);
      personal.push(...roles);
      own.push(`${table}/${key}`);
    }
  }
  const hasOtherRole = me.value?.roles.some((role) => !personal.includes(role));
  const findView = (table: string, view?: string): RegisterView | undefined =>
    savedViews.value.find((one) => one.table === table && one.name === view);
  return {
    sections,
    isAll: sections.length > 0 && !hasOtherRole,
    listCountTopics: (table, view) =>
      listCountTopics(table, findView(table, view)?.where ?? [], own),
  };
}
