// SPDX-License-Identifier: Apache-2.0
// #as-of/DAY/COLLECTION and #as-of/DAY/COLLECTION/KEY show a list or a record at the end of a day.
import {iterateRecords} from "jotchain/paging";
import type {ListOptions, Row} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {ColumnFacts} from "../records/column_facts";
import {addTitles, makeColumns} from "../records/columns";
import {AsOfButton, findOffset, linkToDay, nameZone} from "../records/days";
import {Printout, readPrintedRows} from "../records/printout";
import {ReadingNote} from "../records/reading_note";
import {ExportButtons, PrintButton} from "../records/record_table";
import {SignOffs} from "../records/sign_offs";
import {type Column, listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {makeTitle, showKey} from "../registers/titles";
import {formatDate} from "../registers/types/date";
import {isLoneOffice} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords, readRecord} from "../state/records";
import {type PageProps, linkToList, linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/audit";
import {formatNumber, labelOf} from "../texts/format";
import {isExistingDay} from "../texts/locale_spelling";
import {Button, Empty, Heading, NotFound, Note} from "../ui/basics";
import {Table} from "../ui/table";
import {Loaded} from "../widgets/loaded";

const PAGE_SIZE = 50;

type Subject = {day: string; collection: string; id?: string};
/** `at` is the last block of the day, and `time` its last second. */
type Found = Subject & {at: number; time: number; offset: number; columns: Column[]};

function Head({found, title}: {found: Found; title: string}): VNode {
  const {day, collection, id, at, time, offset, columns} = found;
  const present = id === undefined ? linkToList(collection) : linkToRecord(collection, id);
  return (
    <>
      <Heading
        title={title}
        back={id === undefined ? undefined : [linkToDay(day, {collection}), labelOf(collection)]}
      >
        <AsOfButton collection={collection} id={id} label={t.audit.otherDay} />
        <Button href={present}>{t.audit.present}</Button>
      </Heading>
      <Note
        kind="warn"
        title={t.audit.endOfDay(
          formatDate(day),
          nameZone(offset),
          isLoneOffice.value ? "" : formatNumber(at),
        )}
      >
        {time >= Date.now() / 1000 && t.audit.notOver}
      </Note>
      {columns.some(({isPrivate}) => isPrivate) && <ReadingNote collection={collection} />}
    </>
  );
}

async function readFirstRows(collection: string, count: number, options: ListOptions) {
  const rows: Row<unknown>[] = [];
  const limit = Math.min(count + 1, 1000);
  const readPage = (page: ListOptions) => listRecords(collection, {...page, limit});
  for await (const row of iterateRecords(readPage, options)) if (rows.push(row) > count) break;
  return {rows: rows.slice(0, count), hasMore: rows.length > count};
}

function EarlierList({found}: {found: Found}): VNode {
  const {day, collection, at, offset, columns} = found;
  const [count, setCount] = useState(PAGE_SIZE);
  const [printout, setPrintout] = useState<VNode>();
  const query = useQuery(
    [],
    async (signal) => {
      const {rows, hasMore} = await readFirstRows(collection, count, {at, today: day, signal});
      return {rows: await addTitles(columns, rows, signal, {at}), hasMore};
    },
    [count],
  );
  const gridColumns = makeColumns(collection, columns, {
    linkOf: (id) => linkToDay(day, {collection, id}),
  });
  async function printAll(): Promise<void> {
    const rows = await readPrintedRows(collection, {at, today: day});
    const titled = await addTitles(columns, rows, new AbortController().signal, {at});
    setPrintout(<Printout rows={titled} columns={gridColumns} />);
  }
  const file = `${collection}-${day}-${nameZone(offset).replace(":", "")}`;
  return (
    <div class="register">
      <Head found={found} title={labelOf(collection)} />
      <Loaded query={query}>
        {({rows, hasMore}) =>
          rows.length === 0 ? (
            <Empty icon="table" title={t.audit.noRecords} />
          ) : (
            <div aria-busy={query.isLoading}>
              <div class="tools counted">
                <p role="status">
                  {(hasMore ? t.audit.firstRecords : t.register.records)(rows.length)}
                </p>
                <div class="exports">
                  <ExportButtons
                    run={async (format) =>
                      (await import("../records/export")).exportRecords(
                        collection,
                        {at, today: day},
                        format,
                        {file},
                      )
                    }
                  />
                  <PrintButton run={printAll} />
                </div>
              </div>
              {printout}
              {hasMore && <p class="printed">{t.register.onlyOnePage}</p>}
              <Table rows={rows} columns={gridColumns} scrolls />
              {hasMore && (
                <Button class="after unprinted" onClick={() => setCount(2 * count)}>
                  {t.audit.more}
                </Button>
              )}
            </div>
          )
        }
      </Loaded>
    </div>
  );
}

function EarlierRecord({found, id}: {found: Found; id: string}): VNode {
  const {collection, at, columns} = found;
  const query = useQuery([], async (signal) => {
    const row = await readRecord(collection, id, {at, today: found.day, signal});
    return row && (await addTitles(columns, [row], signal, {at}))[0];
  });
  return (
    <Loaded query={query}>
      {(row) => {
        if (!row)
          return (
            <>
              <Head found={found} title={showKey(collection, id)} />
              <Empty icon="table" title={t.audit.noRecord} />
            </>
          );
        const {value, titles, sign_offs: signatures, emptied, missing, derived} = row;
        const record = {
          collection,
          key: id,
          stored: value,
          title: makeTitle(collection, id, value, titles),
        };
        return (
          <>
            <Head found={found} title={record.title} />
            <section>
              <ColumnFacts
                {...{collection, columns, value, titles, signatures, emptied, missing, derived}}
              />
            </section>
            <SignOffs {...{record, columns, value, titles, signatures}} offers={[]} />
          </>
        );
      }}
    </Loaded>
  );
}

function EarlierDay({day, collection, id}: Subject): VNode {
  const utc_offset = findOffset(day);
  const query = useQuery(
    [collection],
    async (signal): Promise<Found> => {
      const [{height, as_of}, listed] = await Promise.all([
        client.list(collection, {at: day, utc_offset, limit: 0, signal}),
        client.collections(),
      ]);
      return {
        day,
        collection,
        id,
        at: height,
        time: as_of!.time,
        offset: as_of!.utc_offset,
        columns: withDerived(collection, listColumns(collection, listed)),
      };
    },
    [utc_offset],
  );
  return (
    <>
      {!!query.error && (
        <Heading title={labelOf(collection)}>
          <AsOfButton collection={collection} id={id} label={t.audit.otherDay} />
        </Heading>
      )}
      <Loaded query={query}>
        {(found) =>
          id === undefined ? (
            <EarlierList key={found.at} found={found} />
          ) : (
            <EarlierRecord key={found.at} found={found} id={id} />
          )
        }
      </Loaded>
    </>
  );
}

export const AsOfPage = ({args: [day = "", collection, ...key]}: PageProps): VNode =>
  !isExistingDay(day) || !collection ? (
    <NotFound />
  ) : (
    <EarlierDay day={day} collection={collection} id={key.length > 0 ? key.join("/") : undefined} />
  );
