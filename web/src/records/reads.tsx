// SPDX-License-Identifier: Apache-2.0
// The log of reads, as its page, the page with all data about a person, and its export show it.
import type {LoggedRead, ReadLogGap} from "jotchain/api";
import {verify} from "jotchain/errors";
import type {RecordName, Row} from "jotchain/types";
import type {VNode} from "preact";
import {formatDate} from "../registers/types/date";
import {maySeeReads, showWalletName} from "../state/network";
import {useQuery} from "../state/query";
import {linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/audit";
import {formatNumber, labelOf, showDirections} from "../texts/format";
import {Note} from "../ui/basics";
import {Table, type TableColumn} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {Affiliation} from "../widgets/values";
import {labelColumns} from "./column_labels";
import {nameZone, toZone} from "./days";

export type Read = LoggedRead;
export type ReadOptions = {
  collection?: string;
  key?: string[];
  wallet?: string;
  from?: string;
  until?: string;
  utc_offset?: number;
};
/** A period in which reads can be missing. */
type Gap = ReadLogGap;
/** `lacking` counts the reads of which the node knows that the log lacks them. */
export type ReadLog = {
  reads: Read[];
  hasMore: boolean;
  gaps: Gap[];
  lacking: number;
  offset: number;
  days: number;
  begins?: string;
};

const SHOWN_KEYS_MAX = 5;
/** This many of the longest keys fit into a URL. */
const KEYS_PER_REQUEST = 30;

/** Returns at least the newest `count` reads, if there are that many. */
export async function requestReads(
  options: ReadOptions,
  count: number,
  signal?: AbortSignal,
): Promise<ReadLog> {
  const reads: Read[] = [];
  const gaps: Gap[] = [];
  const cursors = new Set<string>();
  for (let after: string | undefined, lacking = 0; ;) {
    // oxlint-disable-next-line no-await-in-loop -- each page names the next one
    const page = await client.request("/v1/reads", {query: {...options, after}, signal});
    reads.push(...page.reads);
    gaps.push(...page.gaps);
    lacking += page.unrecorded + page.damaged;
    after = page.next;
    if (after === undefined || reads.length >= count)
      return {
        reads,
        gaps,
        lacking,
        hasMore: !!after,
        offset: page.utc_offset,
        days: page.days,
        begins: page.begins,
      };
    verify(!cursors.has(after), "The node repeats its pages. Try again, or use another node.");
    cursors.add(after);
  }
}

/** Returns all reads of a person's record and of the others.  It has no key of any further record. */
export async function requestReadsAbout(
  person: RecordName,
  others: RecordName[],
  signal?: AbortSignal,
): Promise<ReadLog> {
  const records = [person, ...others];
  const logs: ReadLog[] = [];
  for (const collection of new Set(records.map((one) => one.collection))) {
    const keys = [
      ...new Set(records.filter((one) => one.collection === collection).map(({key}) => key)),
    ];
    while (keys.length > 0) {
      const key = keys.splice(0, KEYS_PER_REQUEST);
      // oxlint-disable-next-line no-await-in-loop -- the node searches for one request at a time
      logs.push(await requestReads({collection, key}, Infinity, signal));
    }
  }
  // A read without keys is in several answers.
  const reads = new Map(logs.flatMap((log) => log.reads).map((one) => [JSON.stringify(one), one]));
  return {...logs[0], reads: [...reads.values()].toSorted((a, b) => b.time - a.time)};
}

function Records({read: {collection, keys, way}, isPlain}: {read: Read; isPlain: boolean}): VNode {
  if (!collection) return <>{t.reads.anyRecord}</>;
  const showKey = (key: string, index: number): VNode => {
    const text = <bdi>{showDirections(key)}</bdi>;
    return (
      <>
        {index > 0 && ", "}
        {isPlain || way === "inbox" ? text : <a href={linkToRecord(collection, key)}>{text}</a>}
      </>
    );
  };
  const rest = keys.length - SHOWN_KEYS_MAX;
  return (
    <>
      {labelOf(collection)}: {keys.length === 0 && t.reads.anyRecord}
      {keys.slice(0, SHOWN_KEYS_MAX).map(showKey)}
      {rest > 0 && ` ${t.reads.andMore(formatNumber(rest))}`}
    </>
  );
}

function nameColumns({collection = "", columns}: Read): string {
  const others = columns.filter((name) => Object.hasOwn(t.reads.parts, name));
  const own = columns.filter((name) => !others.includes(name));
  return [...labelColumns(collection, own), ...others.map((name) => t.reads.parts[name])].join(
    ", ",
  );
}

const makeTimeFormat = (): Intl.DateTimeFormat =>
  new Intl.DateTimeFormat(t.locale, {dateStyle: "medium", timeStyle: "short", timeZone: "UTC"});

export const makeReadColumns = ({offset}: ReadLog, isPlain = false): TableColumn<Read>[] => [
  {
    title: t.audit.time,
    cell: ({value}) =>
      makeTimeFormat().formatRange(toZone(value.time, offset), toZone(value.last_time, offset)),
  },
  {
    title: t.audit.person,
    cell: ({value: {wallet, name, organisation}}) => (
      <>
        <bdi title={wallet}>
          {showDirections(showWalletName(name ?? t.reads.callers[wallet] ?? wallet))}
        </bdi>
        <Affiliation id={organisation} />
      </>
    ),
  },
  {title: t.audit.record, cell: ({value}) => <Records read={value} isPlain={isPlain} />},
  {title: t.reads.columns, cell: ({value}) => nameColumns(value)},
  {title: t.reads.way, cell: ({value}) => t.reads.ways[value.way] ?? value.way},
];

export const toReadRows = ({reads}: ReadLog): Row<Read>[] =>
  reads.map((value, index) => ({key: `${index}`, value, height: 0}));

function describeGaps({gaps, lacking, offset}: ReadLog): string[] {
  const write = (time: number): string => makeTimeFormat().format(toZone(time, offset));
  return [
    ...new Set(
      gaps.map(({from, until, cause}) =>
        from === undefined
          ? t.reads.gapUntil(write(until), t.reads.gapCauses[cause])
          : t.reads.gapBetween(write(from), write(until), t.reads.gapCauses[cause]),
      ),
    ),
    ...(lacking > 0 ? [t.reads.lacking(formatNumber(lacking))] : []),
  ];
}

export function GapsNote({log}: {log: ReadLog}): VNode | null {
  const text = describeGaps(log).join(" ");
  return text ? (
    <Note kind="warn" title={t.reads.gaps}>
      {text}
    </Note>
  ) : null;
}

/** Says what the log covers.  No answer to a person may lack this. */
export const describeCoverage = (log: ReadLog): string =>
  [
    t.reads.notice,
    t.reads.rules(formatNumber(log.days), nameZone(log.offset)),
    ...(log.begins ? [t.reads.begins(formatDate(log.begins))] : []),
    ...describeGaps(log),
  ].join(" ");

export const ReadTable = ({log, isPlain}: {log: ReadLog; isPlain?: boolean}): VNode =>
  log.reads.length === 0 ? (
    <p>{t.reads.none}</p>
  ) : (
    <Table class="log" rows={toReadRows(log)} columns={makeReadColumns(log, isPlain)} />
  );

/** The part of the page with all data about a person. */
export function ReadsSection({
  person,
  records,
}: {
  person: RecordName;
  records: RecordName[];
}): VNode {
  const query = useQuery(
    [],
    async (signal) => (maySeeReads() ? requestReadsAbout(person, records, signal) : null),
    [maySeeReads(), records.map(({collection, key}) => [collection, key])],
  );
  return (
    <section class="reads" aria-busy={query.isLoading}>
      <h2>{t.reads.ofData}</h2>
      <Loaded query={query}>
        {(log) =>
          log ? (
            <>
              <GapsNote log={log} />
              <ReadTable log={log} isPlain />
              <p class="under after">{describeCoverage(log)}</p>
            </>
          ) : (
            <p>{t.reads.notForYou}</p>
          )
        }
      </Loaded>
    </section>
  );
}
