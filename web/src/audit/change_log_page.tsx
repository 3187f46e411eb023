// SPDX-License-Identifier: Apache-2.0
// #change-log and #change-log/COLLECTION list what was changed in a period, by whom and why.
import type {ChangeLogOptions, LoggedChange, Row} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {AuthorName} from "../records/author_name";
import {Reasons} from "../records/authorship";
import {labelColumns} from "../records/column_labels";
import {nameZone, toZone} from "../records/days";
import {DifferenceInWords} from "../records/differences";
import {type ExportFormat, downloadExport} from "../records/export";
import {PRINTED_ROWS_MAX, Printout} from "../records/printout";
import {ExportButtons, PrintButton} from "../records/record_table";
import {type Titles, showKeyBeside} from "../registers/titles";
import {collections, showWalletName} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkTo, linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/audit";
import {formatList, formatNumber, showDirections} from "../texts/format";
import {Button, Empty, Heading, Note} from "../ui/basics";
import {Table, type TableColumn} from "../ui/table";
import {SignedByNode} from "../widgets/held_keys";
import {Loaded} from "../widgets/loaded";
import {Affiliation, HeightBadge} from "../widgets/values";
import {useLogConditions} from "./log_conditions";
import {collectLogWording} from "./log_wording";
import {
  CONTRACTS,
  type Log,
  RIGHTS,
  isOfProtocol,
  kindOf,
  listDifferences,
  nameLoggedActions,
  nameSubject,
  readLog,
  readLogTitles,
} from "./logged_changes";

const PAGE_SIZE = 50;

type Shown = Log & {titles: Titles};
type CellProps = {change: LoggedChange; log: Shown};

function When({change: {iat, height}, log}: CellProps): VNode {
  const date = toZone(iat, log.offset);
  return (
    <>
      {date.toLocaleDateString(t.locale, {dateStyle: "medium", timeZone: "UTC"})}{" "}
      <p class="under">
        <a href={linkTo("network", "block", height)} title={t.records.block(formatNumber(height))}>
          {date.toLocaleTimeString(t.locale, {timeZone: "UTC"})}
        </a>{" "}
        <HeightBadge height={height} />
      </p>
    </>
  );
}

function Subject({change, log}: CellProps): VNode {
  const [kind, title] = nameSubject(change, log.titles);
  const key = isOfProtocol(change) ? "" : showKeyBeside(change.collection, change.key, title);
  const text = <bdi>{showDirections(title)}</bdi>;
  return (
    <>
      {isOfProtocol(change) ? (
        text
      ) : (
        <a href={linkToRecord(change.collection, change.key)}>{text}</a>
      )}{" "}
      <p class="under">
        {kind} <bdi>{showDirections(key)}</bdi>
      </p>
    </>
  );
}

function Differences({change, log}: CellProps): VNode {
  const kind = kindOf(change);
  const differences = listDifferences(change);
  const summary = {
    created: t.records.added,
    deleted: t.records.deletedRecord,
    changed: differences.length === 0 && t.records.savedAgain,
    erased: t.audit.erasedEarlier(formatList(labelColumns(change.collection, change.erased))),
  }[kind];
  return (
    <ul>
      {summary && (
        <li>
          <b>{summary}</b>
        </li>
      )}
      {differences.map((one) => (
        <li>
          <DifferenceInWords {...one} titles={log.titles} />
        </li>
      ))}
    </ul>
  );
}

const makeColumns = (log: Shown): TableColumn<LoggedChange>[] => [
  {title: t.audit.time, cell: ({value}) => <When change={value} log={log} />},
  {title: t.audit.record, cell: ({value}) => <Subject change={value} log={log} />},
  {
    title: t.audit.person,
    cell: ({value}) => (
      <>
        <bdi title={value.wallet}>
          <AuthorName name={showDirections(showWalletName(value.name))} wallet={value.wallet} />
        </bdi>
        <Affiliation id={value.organisation} />
        <SignedByNode held={value.held} name={value.name} />
      </>
    ),
  },
  {title: t.audit.change, cell: ({value}) => <Differences change={value} log={log} />},
  {
    title: t.audit.action,
    cell: ({value}) => (
      <>
        {nameLoggedActions(value)}
        <Reasons version={value} />
      </>
    ),
  },
];

const toRows = ({changes}: Log): Row<LoggedChange>[] =>
  changes.map((change) => ({key: change.id, value: change, height: change.height}));

async function readShown(options: ChangeLogOptions, count: number): Promise<Shown> {
  const log = await readLog(options, count);
  return {...log, titles: await readLogTitles(log.changes, options.signal)};
}

const exportLog = (options: ChangeLogOptions, format: ExportFormat): Promise<void> =>
  downloadExport("change-log", {format, changes: {...options, wording: collectLogWording()}});

type ListProps = {options: ChangeLogOptions; log: Shown; showMore: () => void};

function Changes({options, log, showMore}: ListProps): VNode {
  const [printout, setPrintout] = useState<VNode>();
  useLayoutEffect(() => setPrintout(undefined), [log]);
  async function printAll(): Promise<void> {
    const all = await readShown(options, PRINTED_ROWS_MAX);
    if (all.hasMore) throw new Error(t.audit.tooManyToPrint(formatNumber(PRINTED_ROWS_MAX)));
    setPrintout(
      <Printout
        rows={toRows(all)}
        columns={makeColumns(all)}
        caption={t.audit.changes(all.changes.length)}
      />,
    );
  }
  if (log.changes.length === 0)
    return (
      <div role="status">
        <Empty icon="search" title={t.audit.noChanges} />
      </div>
    );
  return (
    <div>
      <div class="tools counted">
        <p role="status">{(log.hasMore ? t.audit.newest : t.audit.changes)(log.changes.length)}</p>
        <div class="exports">
          <ExportButtons run={(format) => exportLog(options, format)} />
          <PrintButton run={printAll} />
        </div>
      </div>
      {printout}
      {log.hasMore && <p class="printed">{t.audit.onlyOnePage}</p>}
      <Table class="log" rows={toRows(log)} columns={makeColumns(log)} />
      {log.hasMore && (
        <Button class="after unprinted" onClick={showMore}>
          {t.records.older}
        </Button>
      )}
    </div>
  );
}

export function ChangeLogPage({args: [collection = ""]}: PageProps): VNode {
  const {options, fields} = useLogConditions(collection);
  const [count, setCount] = useState(PAGE_SIZE);
  const query = useQuery(
    options?.collection ?? [...collections.value, ...RIGHTS, ...CONTRACTS],
    async (signal) => (options ? readShown({...options, signal}, count) : null),
    [options, count],
  );
  const log = query.data;
  return (
    <div class="register" aria-busy={query.isLoading}>
      <Heading
        title={t.navigation["change-log"]}
        under={log && t.audit.timesIn(nameZone(log.offset))}
      />
      {fields}
      {log?.beginsAt && (
        <Note kind="warn" title={t.audit.fromSnapshot(formatNumber(log.beginsAt))} />
      )}
      <Loaded query={query}>
        {(shown) =>
          shown &&
          options && <Changes options={options} log={shown} showMore={() => setCount(2 * count)} />
        }
      </Loaded>
    </div>
  );
}
