// SPDX-License-Identifier: Apache-2.0
// #reads, #reads/COLLECTION and #reads/COLLECTION/KEY list who was given private values.
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {PRINTED_ROWS_MAX, Printout} from "../records/printout";
import {PrintButton} from "../records/record_table";
import {maySeeReads, network} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/audit";
import {formatNumber, labelOf, showDirections} from "../texts/format";
import {Button, Empty, Heading} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {useLogConditions} from "./log_conditions";
import {
  GapsNote,
  type ReadLog,
  type ReadOptions,
  ReadTable,
  describeCoverage,
  makeReadColumns,
  requestReads,
  toReadRows,
} from "../records/reads";

const PAGE_SIZE = 100;

type ListProps = {options: ReadOptions; log: ReadLog; showMore: () => void};

function ReadList({options, log, showMore}: ListProps): VNode {
  const [printout, setPrintout] = useState<VNode>();
  useLayoutEffect(() => setPrintout(undefined), [log]);
  async function printAll(): Promise<void> {
    const all = await requestReads(options, PRINTED_ROWS_MAX);
    if (all.hasMore) throw new Error(t.reads.tooManyToPrint(formatNumber(PRINTED_ROWS_MAX)));
    setPrintout(
      <Printout
        rows={toReadRows(all)}
        columns={makeReadColumns(all, true)}
        caption={`${t.reads.count(all.reads.length)}. ${describeCoverage(all)}`}
      />,
    );
  }
  return (
    <div>
      <GapsNote log={log} />
      <div class="tools counted">
        <p role="status">{(log.hasMore ? t.reads.newest : t.reads.count)(log.reads.length)}</p>
        <div class="exports">
          <PrintButton run={printAll} />
        </div>
      </div>
      {printout}
      {log.hasMore && <p class="printed">{t.reads.newest(log.reads.length)}</p>}
      <ReadTable log={log} />
      {log.hasMore && (
        <Button class="after unprinted" onClick={showMore}>
          {t.reads.older}
        </Button>
      )}
      <p class="under after">{describeCoverage(log)}</p>
    </div>
  );
}

function SelectedReads({collection, id}: {collection: string; id?: string}): VNode {
  const {options: chosen, fields} = useLogConditions(
    collection,
    id ? ["person"] : ["what", "person"],
  );
  const options = chosen && {
    ...chosen,
    collection: chosen.collection?.[0],
    key: id ? [id] : undefined,
  };
  const [count, setCount] = useState(PAGE_SIZE);
  const query = useQuery(
    [],
    async (signal) => (options ? requestReads(options, count, signal) : null),
    [options, count],
  );
  return (
    <div aria-busy={query.isLoading}>
      {fields}
      <Loaded query={query}>
        {(log) =>
          log &&
          options && (
            <ReadList options={options} log={log} showMore={() => setCount(2 * log.reads.length)} />
          )
        }
      </Loaded>
    </div>
  );
}

/** The title has the key, because reading the name for it would add a read to the answer. */
export function ReadsPage({args: [collection = "", id]}: PageProps): VNode {
  const record = id && `${labelOf(collection)} ${showDirections(id)}`;
  return (
    <div class="register">
      <Heading
        title={record ? t.reads.ofRecord(record) : t.navigation.reads}
        back={record ? [linkToRecord(collection, id), record] : undefined}
        under={t.reads.purpose(network.value.name)}
      />
      {maySeeReads() ? (
        <SelectedReads collection={collection} id={id} />
      ) : (
        <Empty icon="lock" title={t.reads.notForYou} />
      )}
    </div>
  );
}
