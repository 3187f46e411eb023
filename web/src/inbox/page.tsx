// SPDX-License-Identifier: Apache-2.0
// The inbox.  Its addresses are #inbox, #inbox/TABLE and #inbox/TABLE/NUMBER.
import {sleep} from "jotchain/time";
import type {VNode} from "preact";
import {useEffect, useState} from "preact/hooks";
import {showValue} from "../registers/titles";
import {notify} from "../state/events";
import {countEntries, describeInboxObstacle, waitingForms} from "../state/inbox";
import {useQuery} from "../state/query";
import {type PageProps, linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en/inbox";
import "../texts/en/register";
import {formatNumber, labelOf, labelOfView, showDirections} from "../texts/format";
import {Button, Empty, Facts, Heading, Note} from "../ui/basics";
import {Pager, SearchField, Table, type TableColumn} from "../ui/table";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {useClaimEnd} from "./claim_end";
import {
  type ClosedEntry,
  type Entry,
  type Matches,
  PAGE_SIZE,
  listFilled,
  searchEntries,
  showDay,
  showReceived,
} from "./entries";
import {EntryPage} from "./entry_page";
import {describeOutcome, findAccepted} from "./receipts";
import {RejectSheet} from "./reject_sheet";

const TYPING_PAUSE_SECONDS = 0.2;
const SUMMARY_VALUES = 3;
const SUMMARY_CHARACTERS = 100;

function summarise(entry: Entry): string {
  if (entry.withheld) return t.inbox.withheld;
  const texts = [entry.linked ?? [], entry]
    .flat()
    .flatMap((part) =>
      listFilled(part).map((column) => showValue(column, part.values[column.name])),
    )
    .slice(0, SUMMARY_VALUES);
  return showDirections([...texts.join(" · ")].slice(0, SUMMARY_CHARACTERS).join(""));
}

const listTableColumns = (): TableColumn<Entry>[] => [
  {
    title: t.inbox.number,
    cell: ({key, value}) => <a href={linkTo("inbox", value.collection, key)}>{key}</a>,
  },
  {
    title: t.inbox.answers,
    cell: ({value}) => (value.claimed ? t.inbox.claimed : <bdi>{summarise(value)}</bdi>),
  },
  {title: t.inbox.form, class: "wide", cell: ({value}) => labelOfView(value.form)},
  {title: t.inbox.received, class: "wide", cell: ({value}) => showReceived(value)},
  {title: t.inbox.expires, class: "wide", cell: ({value}) => showDay(value, "expires")},
];

function EntryTable({entries, numbers}: Matches): VNode {
  const [chosen, setChosen] = useState<string[]>([]);
  // A new search must not leave an entry ticked that it hides.
  const matching = new Set(numbers);
  const ticked = chosen.filter((number) => matching.has(number));
  const clear = (): void => setChosen([]);
  useClaimEnd(entries);
  return (
    <>
      <Table
        rows={entries.map((value) => ({key: value.number, value, height: 0}))}
        columns={listTableColumns()}
        selection={{keys: ticked, onChange: setChosen}}
      />
      {ticked.length > 0 && (
        <div class="bulk">
          <Button onClick={() => showDialog(<RejectSheet numbers={ticked} onDone={clear} />)}>
            {t.inbox.rejectTitle(ticked.length, formatNumber(ticked.length))}…
          </Button>
          {ticked.length < numbers.length && (
            <Button onClick={() => setChosen(numbers)}>
              {t.inbox.tickAll(formatNumber(numbers.length))}
            </Button>
          )}
          <Button class="quiet" icon="close" label={t.register.selectNone} onClick={clear} />
        </div>
      )}
    </>
  );
}

function Outcome({closed}: {closed: ClosedEntry}): VNode {
  const records = useQuery([], (signal) => findAccepted(closed, signal), [closed.number]);
  return (
    <section>
      <h2>{`${labelOfView(closed.form)}: ${closed.number}`}</h2>
      <p>{describeOutcome(closed)}</p>
      <Loaded query={records}>
        {(all) => (
          <Facts
            rows={all.map(({title, detail, link}) => [
              detail,
              <a href={link}>
                <bdi>{title}</bdi>
              </a>,
            ])}
          />
        )}
      </Loaded>
    </section>
  );
}

function EntryList({collection}: {collection: string}): VNode {
  const [{search, offset}, setPlace] = useState({search: "", offset: 0});
  const query = useQuery(
    [":inbox"],
    async (signal) => {
      if (search) await sleep(TYPING_PAUSE_SECONDS, signal);
      const matches = await searchEntries({collection, search: search.trim(), offset}, signal);
      if (offset > 0 && matches.entries.length === 0) setPlace({search, offset: 0});
      return matches;
    },
    [search, offset, countEntries()],
  );
  useEffect(() => notify([":inbox-count"]), []);
  return (
    <>
      <Heading
        title={t.navigation.inbox + (collection && `: ${labelOf(collection)}`)}
        under={t.inbox.purpose}
        back={collection ? ["#inbox", t.inbox.allTables] : undefined}
      />
      {waitingForms.value
        .filter(({full}) => full)
        .map(({form}) => (
          <Note key={form} kind="bad" title={`${labelOfView(form)}:`}>
            {t.inbox.full} {t.inbox.makeSpace}
          </Note>
        ))}
      <div class="tools">
        <SearchField
          label={t.inbox.search}
          value={search}
          onInput={(text) => setPlace({search: text, offset: 0})}
        />
      </div>
      <Loaded query={query}>
        {(matches) =>
          matches.closed ? (
            <Outcome closed={matches.closed} />
          ) : matches.numbers.length === 0 ? (
            <Empty icon="import" title={search ? t.inbox.noMatch : t.inbox.empty}>
              {t.inbox.whoSees}
            </Empty>
          ) : (
            <>
              <EntryTable {...matches} />
              <Pager
                offset={offset}
                total={matches.numbers.length}
                size={PAGE_SIZE}
                onMove={(next) => setPlace({search, offset: next})}
              />
            </>
          )
        }
      </Loaded>
    </>
  );
}

export function InboxPage({args: [collection = "", number]}: PageProps): VNode {
  const obstacle = describeInboxObstacle();
  if (obstacle)
    return (
      <>
        <Heading title={t.navigation.inbox} />
        <Note kind="lock" title={t.inbox.unavailable}>
          {obstacle}
        </Note>
      </>
    );
  return (
    <div class="register">
      {number ? (
        <EntryPage key={number} number={number} />
      ) : (
        <EntryList key={collection} collection={collection} />
      )}
    </div>
  );
}
