// SPDX-License-Identifier: Apache-2.0
// The deleted records of a collection, the last deletion first.  They come from the change log.
import type {LoggedChange} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {listColumns, toCurrentForm} from "../registers/columns";
import {makeTitle, readTitles, showKeyBeside, showValue} from "../registers/titles";
import {memberOf} from "../state/descriptions";
import {useQuery} from "../state/query";
import {listChangeLog, readRecords} from "../state/records";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/transfer";
import {fold, formatTime, showDirections} from "../texts/format";
import {Button} from "../ui/basics";
import {SearchField} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {nameGenerated} from "./actions";

const PAGE_SIZE = 100;

type Deleted = {change: LoggedChange; title: string; words: string};

/** Reads at least `count` deletions, and leaves out the records that exist again. */
async function readDeleted(
  collection: string,
  count: number,
  signal: AbortSignal,
): Promise<{records: Deleted[]; hasMore: boolean}> {
  const changes = new Map<string, LoggedChange>();
  let after: string | undefined;
  do {
    // oxlint-disable-next-line no-await-in-loop -- each page names the next one
    const page = await listChangeLog({
      collection: [collection],
      after,
      signal,
      action: nameGenerated(collection, "delete"),
      limit: Math.min(count, 1000),
    });
    for (const change of page.changes)
      if (change.after === undefined && !change.erased && !changes.has(change.key))
        changes.set(change.key, change);
    after = page.next;
  } while (after && changes.size < count);
  const existing = await readRecords(collection, [...changes.keys()], {private: false, signal});
  const deleted = [...changes.values()].filter(({key}) => !existing.has(key));
  const values = deleted.map(({before}) => toCurrentForm(collection, before));
  const columns = listColumns(collection);
  const titles = await readTitles(columns, values, {signal});
  return {
    hasMore: !!after,
    records: deleted.map((change, index) => ({
      change,
      title: makeTitle(collection, change.key, values[index], titles),
      words: fold(
        [
          change.key,
          ...columns.map((column) =>
            showValue(column, memberOf(values[index], column.name), titles),
          ),
        ].join(" "),
      ),
    })),
  };
}

const Entry = ({change: {collection, key, name, iat}, title}: Deleted): VNode => (
  <li>
    <a href={linkToRecord(collection, key)}>
      <bdi>{showDirections(title)}</bdi>
    </a>{" "}
    <small>
      <bdi>{showDirections(showKeyBeside(collection, key, title))}</bdi>
    </small>
    <p class="under">
      <bdi>{showDirections(name)}</bdi> · {formatTime(iat)}
    </p>
  </li>
);

export function DeletedSheet({collection}: {collection: string}): VNode {
  const [count, setCount] = useState(PAGE_SIZE);
  const [search, setSearch] = useState("");
  const query = useQuery([collection], (signal) => readDeleted(collection, count, signal), [count]);
  const matches = ({words}: Deleted): boolean =>
    fold(search)
      .split(" ")
      .every((word) => words.includes(word));
  return (
    <Sheet title={t.restore.deletedRecords} onSubmit={() => false}>
      <SearchField label={t.restore.searchShown} value={search} onInput={setSearch} />
      <Loaded query={query}>
        {({records, hasMore}) => (
          <>
            <p class="under after" role="status">
              {records.some(matches)
                ? t.restore.deletedAdvice
                : records.length > 0 || hasMore
                  ? t.common.nothingFound
                  : t.restore.noneDeleted}
            </p>
            <ul class="deleted">
              {records.filter(matches).map((one) => (
                <Entry key={one.change.key} {...one} />
              ))}
            </ul>
            {hasMore && <Button onClick={() => setCount(2 * count)}>{t.records.older}</Button>}
          </>
        )}
      </Loaded>
    </Sheet>
  );
}
