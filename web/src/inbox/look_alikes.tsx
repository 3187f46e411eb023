// SPDX-License-Identifier: Apache-2.0
// The records that may be about the same person or thing as an entry.  The search of the node finds
// them, so it uses only the values that the user may read.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import type {Member} from "../registers/members";
import {findTitles, listTitleMembers} from "../registers/titles";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import {formatList} from "../texts/format";
import {Loaded} from "../widgets/loaded";
import {type Entry, listFilled} from "./entries";

/** A value that more records share, such as a town, identifies nobody unless it is in the title. */
const MATCHES_MAX = 10;
const COLUMNS_MAX = 12;
const SEARCHED_TEXT = /^(?=.*[\p{L}\p{N}]).{2,100}$/u;

type LookAlike = {row: Row<unknown>; labels: string[]; title?: string};

async function findLookAlikes(entry: Entry, signal: AbortSignal): Promise<LookAlike[]> {
  const {collection, values} = entry;
  const inTitle = listTitleMembers(collection).map(({name}) => name);
  const isSearched = ({name, schema}: Member): boolean =>
    schema.type === "string" &&
    !schema.enum &&
    !schema.format &&
    SEARCHED_TEXT.test(String(values[name]));
  const found = new Map<string, LookAlike>();
  for (const {name, label} of listFilled(entry).filter(isSearched).slice(0, COLUMNS_MAX)) {
    const {records, total = 0} = await listRecords(collection, {
      q: String(values[name]),
      limit: MATCHES_MAX,
      signal,
    });
    if (total > MATCHES_MAX && !inTitle.includes(name)) continue;
    for (const row of records)
      found.set(row.key, {row, labels: [...(found.get(row.key)?.labels ?? []), label]});
  }
  const best = [...found.values()]
    .toSorted((a, b) => b.labels.length - a.labels.length)
    .slice(0, MATCHES_MAX);
  const titles = await findTitles(
    collection,
    best.map(({row}) => row),
    signal,
  );
  return best.map((one, index) => ({...one, title: titles[index]}));
}

export function LookAlikes({entry}: {entry: Entry}): VNode {
  const query = useQuery([entry.collection], (signal) => findLookAlikes(entry, signal), [
    entry.number,
  ]);
  return (
    <section>
      <h2>{t.inbox.lookAlikes}</h2>
      <Loaded query={query}>
        {(all) =>
          all.length === 0 ? (
            <p class="under">{t.inbox.noLookAlikes}</p>
          ) : (
            <ul class="names">
              {all.map(({row, title, labels}) => (
                <li key={row.key}>
                  <a href={linkToRecord(entry.collection, row.key)}>
                    <bdi>{title}</bdi>
                  </a>{" "}
                  · {t.inbox.similarIn(formatList(labels))}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </section>
  );
}
