// SPDX-License-Identifier: Apache-2.0
// The records that may be about the same person or thing as an entry.  The search of the node finds
// them, so it uses only the values that the user may read.
import type {VNode} from "preact";
import type {Column} from "../registers/columns";
import {isReadable} from "../registers/derived";
import {isStoredAsText} from "../registers/served_types";
import {findTitles, listTitleColumns} from "../registers/titles";
import {describeCollection} from "../state/descriptions";
import {useQuery} from "../state/query";
import {VALUES_ONLY, listRecords} from "../state/records";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import {formatList} from "../texts/format";
import {Button} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {NotSearched} from "../widgets/values";
import {listFilled} from "./entries";
import {
  type Answer,
  type Candidate,
  type LookAlike,
  planSearches,
  rankLookAlikes,
} from "./likeness";
import type {Part} from "./parts";

const SEARCHED_TEXT = /^(?=.*[\p{L}\p{N}]).{1,100}$/u;

function findKind({name, declared: {kind, key}, type, scope}: Column): Answer["kind"] | undefined {
  if (kind === "date") return "date";
  const isLine = type.isText && isStoredAsText({kind}) && !["text", "choice", "ref"].includes(kind);
  if (describeCollection(scope.name).key.join() === name) return "key";
  if (!isLine || key) return undefined;
  return listTitleColumns(scope.name).some((one) => one.name === name) ? "title" : "text";
}

const listAnswers = (part: Part): Answer[] =>
  listFilled(part)
    .filter(isReadable)
    .flatMap((column) => {
      const {name, label} = column;
      const kind = findKind(column);
      const text = String(part.values[name]);
      return kind && SEARCHED_TEXT.test(text) ? {name, label, kind, text} : [];
    });

async function findLookAlikes(
  part: Part,
  signal: AbortSignal,
): Promise<{all: (LookAlike & {title: string})[]; undecided: number}> {
  const {collection} = part;
  const answers = listAnswers(part);
  const found = new Map<string, Candidate>();
  let undecided = 0;
  for (const search of planSearches(answers)) {
    const options = {...VALUES_ONLY, ...search, signal};
    const list = await listRecords<Candidate["value"]>(collection, options);
    for (const row of list.records) found.set(row.key, row);
    undecided = Math.max(undecided, (list.undecided ?? 0) - (list.undecided_erased ?? 0));
  }
  const best = rankLookAlikes(answers, [...found.values()]);
  const titles = await findTitles(
    collection,
    best.map(({row}) => row),
    signal,
  );
  return {all: best.map((one, index) => ({...one, title: titles[index]})), undecided};
}

type Props = {
  part: Part;
  title: string;
  /** The label and the task of each button beside a record.  The task gets its key. */
  buttons: [string, (key: string) => void][];
};

export function LookAlikes({part, title: heading, buttons}: Props): VNode {
  const query = useQuery([part.collection], (signal) => findLookAlikes(part, signal));
  return (
    <section>
      <h2>{heading}</h2>
      <NotSearched count={query.data?.undecided} />
      <Loaded query={query}>
        {({all}) =>
          all.length === 0 ? (
            <p class="under">{t.inbox.noLookAlikes}</p>
          ) : (
            <ul class="names similar">
              {all.map(({row, title, labels}) => (
                <li key={row.key}>
                  <span>
                    <a href={linkToRecord(part.collection, row.key)}>
                      <bdi>{title}</bdi>
                    </a>{" "}
                    · {t.inbox.similarIn(formatList(labels))}
                  </span>
                  {buttons.map(([label, run]) => (
                    <Button key={label} label={`${label}: ${title}`} onClick={() => run(row.key)}>
                      {label}…
                    </Button>
                  ))}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </section>
  );
}
