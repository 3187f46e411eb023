// SPDX-License-Identifier: Apache-2.0
// One entry as it was sent, with all that a clerk needs to decide about it.
import type {VNode} from "preact";
import {ColumnValue} from "../records/column_value";
import {singularOf} from "../state/labels";
import {collections} from "../state/network";
import {useQuery} from "../state/query";
import {navigate} from "../state/router";
import {isInTerminal} from "../state/session";
import {t} from "../texts";
import {labelOf, labelOfView, showDirections} from "../texts/format";
import {Button, Facts, Heading, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {AcceptSheet, Unplaced} from "./accept_sheet";
import {useClaimEnd} from "./claim_end";
import {type Entry, listFilled, readEntry, showDay} from "./entries";
import {EntryFileCard} from "./entry_files";
import {LookAlikes} from "./look_alikes";
import {type Part, listInOrder, splitEntry} from "./parts";
import {RejectSheet} from "./reject_sheet";
import {type Way, findPickedPart, listWays} from "./ways";

const isRetired = (table: string): boolean => !collections.value.includes(table);

function findObstacle({claimed, collection, withheld}: Entry, ways: Way[]): string {
  if (claimed) return t.inbox.claimed;
  if (isRetired(collection)) return t.inbox.tableGone;
  if (withheld) return t.inbox.withheld;
  if (ways.length === 0) return t.inbox.cannotAdd;
  return isInTerminal() ? t.inbox.notInTerminal : "";
}

function Answers({number, part, hasTitle}: {number: string; part: Part; hasTitle: boolean}): VNode {
  const {collection, files, unplaced} = part;
  const isGone = isRetired(collection);
  const values = isGone ? {...part.values, ...unplaced} : part.values;
  const attached = Object.fromEntries(files.map((file) => [file.column, file]));
  const filled = listFilled({collection, values: {...values, ...attached}});
  return (
    <>
      {!isGone && <Unplaced collection={collection} values={unplaced} />}
      <section>
        {hasTitle && filled.length > 0 && <h2>{singularOf(collection)}</h2>}
        <Facts
          class="members"
          rows={filled.map((column) => [
            column.label,
            Object.hasOwn(attached, column.name) ? (
              <EntryFileCard number={number} file={attached[column.name]} />
            ) : (
              <ColumnValue column={column} value={values[column.name]} isPlain />
            ),
          ])}
        />
      </section>
    </>
  );
}

function WaitingEntry({entry}: {entry: Entry}): VNode {
  const {collection, declaration, number} = entry;
  const parts = splitEntry(entry);
  const ways = listWays(parts);
  const obstacle = findObstacle(entry, ways);
  useClaimEnd([entry]);
  const accept = (way: Way, key = ""): void =>
    showDialog(<AcceptSheet entry={entry} first={{way, key}} />);
  const listButtons = (part: Part): [string, (key: string) => void][] =>
    ways
      .filter((way) => !obstacle && findPickedPart(parts, way) === part)
      .map((way) => [
        way === "use_linked" ? t.inbox.use : t.forms.correct,
        (key) => accept(way, key),
      ]);
  const reject = (): void =>
    showDialog(<RejectSheet numbers={[number]} onDone={() => navigate("#inbox")} />);
  return (
    <>
      <Heading
        title={`${labelOfView(entry.form)}: ${number}`}
        back={["#inbox", t.navigation.inbox]}
        under={t.inbox.period(showDay(entry, "received"), showDay(entry, "expires"))}
      >
        {!obstacle && (
          <Button class="main" icon="check" onClick={() => accept(ways[0])}>
            {t.inbox.accept}…
          </Button>
        )}
        {!entry.claimed && (
          <Button class="danger" onClick={reject}>
            {t.inbox.reject}…
          </Button>
        )}
      </Heading>
      {obstacle && <Note kind="lock" title={obstacle} />}
      {listInOrder(parts).map((part, at) => (
        <Answers key={at} number={number} part={part} hasTitle={!!parts.linked} />
      ))}
      {declaration && (
        <Note kind="good" title={t.inbox.declared}>
          <bdi>{showDirections(declaration)}</bdi>
        </Note>
      )}
      {!isRetired(collection) &&
        !entry.withheld &&
        listInOrder(parts)
          .filter((part) => !isRetired(part.collection))
          .map((part, at) => (
            <LookAlikes
              key={`${at}/${part.collection}`}
              part={part}
              title={t.inbox.lookAlikes + (parts.linked ? `: ${labelOf(part.collection)}` : "")}
              buttons={listButtons(part)}
            />
          ))}
    </>
  );
}

export function EntryPage({number}: {number: string}): VNode {
  const query = useQuery([":inbox", "functions"], (signal) => readEntry(number, signal), [number]);
  return (
    <Loaded query={query}>
      {(entry) =>
        entry ? (
          <WaitingEntry entry={entry} />
        ) : (
          <Heading
            title={t.inbox.gone}
            under={t.inbox.whyGone}
            back={["#inbox", t.navigation.inbox]}
          />
        )
      }
    </Loaded>
  );
}
