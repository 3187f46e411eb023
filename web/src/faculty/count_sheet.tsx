// SPDX-License-Identifier: Apache-2.0
// A teller signs the count of a confidential vote.  The node adds up the choices, so she sees no
// voter's name.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {Tick} from "../designer/controls";
import {describeFailure} from "../forms/refusals";
import {ReadingNote} from "../records/reading_note";
import {columnOf} from "../registers/served_columns";
import {makeTitle} from "../registers/titles";
import {save} from "../state/changes";
import {mayReadAny} from "../state/network";
import {useQuery} from "../state/query";
import {rights} from "../state/rights";
import {linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber, labelOf, showDirections} from "../texts/format";
import {Facts, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {findTableColumn, listPublicRows, readCell, selectBy} from "./cells";
import {type Count, addUpBallots} from "./count";

type NamedCount = Count & {names: string[]};

const BALLOTS = "confidential_ballots";

/** Returns null if the user or her node may not read all ballots. */
async function readCount(vote: Row<unknown>, signal: AbortSignal): Promise<NamedCount | null> {
  if (!mayReadAny(BALLOTS) || rights.value.get(BALLOTS)?.read.why) return null;
  const where = selectBy(BALLOTS, {vote: vote.key});
  const [options, {groups = []}] = await Promise.all([
    listPublicRows("options", {vote: vote.key}, signal),
    client.totals(BALLOTS, {
      where,
      group: columnOf(BALLOTS, "choice"),
      private: true,
      partial: true,
      signal,
    }),
  ]);
  const positionOf = (option: Row<unknown>): number =>
    Number(readCell("options", option, "position"));
  options.sort((a, b) => positionOf(a) - positionOf(b));
  const cast =
    Number(readCell("votes", vote, "entitled")) - Number(readCell("votes", vote, "missing"));
  const marks = options.map((one) => readCell("options", one, "mark"));
  const count = addUpBallots(groups, marks, cast);
  const names = options.map(({key, value}) => makeTitle("options", key, value));
  return count ? {...count, names} : null;
}

function CountLines({names, counts, spoiled, undelivered}: NamedCount): VNode {
  const lines: [string, number][] = [
    ...names.map((name, at): [string, number] => [showDirections(name), counts[at]]),
    [findTableColumn("signed_counts", "spoiled").label, spoiled],
  ];
  if (undelivered > 0) lines.push([t.faculty.undelivered, undelivered]);
  return <Facts rows={lines.map(([name, count]) => [<bdi>{name}</bdi>, formatNumber(count)])} />;
}

export function CountSheet({vote}: {vote: Row<unknown>}): VNode {
  const words = t.faculty;
  const query = useQuery([":values"], (signal) => readCount(vote, signal));
  const [accepted, setAccepted] = useState(0);
  const undelivered = query.data?.undelivered ?? 0;
  const label = labelOf("sign_count");
  const title = `${label}: ${makeTitle("votes", vote.key, vote.value)}`;
  async function submit(): Promise<void> {
    const {counts, spoiled} = query.data!;
    await save(
      {action: "sign_count", vote: vote.key, counts, spoiled: spoiled + undelivered},
      {title, link: linkToRecord("votes", vote.key)},
    ).catch((error: unknown) => Promise.reject(new Error(describeFailure(error))));
  }
  return (
    <Sheet
      title={title}
      action={query.data ? label : undefined}
      isBlocked={!query.data || (undelivered > 0 && accepted !== undelivered)}
      onSubmit={submit}
    >
      <Loaded query={query}>
        {(count) =>
          count ? (
            <>
              <CountLines {...count} />
              <p class="under after">{words.secondTeller}</p>
            </>
          ) : (
            <>
              <Note kind="warn" title={words.cannotCount} />
              <ReadingNote collection={BALLOTS} />
            </>
          )
        }
      </Loaded>
      {undelivered > 0 && (
        <Tick
          label={words.signsUndelivered(formatNumber(undelivered))}
          advice={words.undeliveredAdvice}
          value={accepted === undelivered}
          onChange={(isTicked) => setAccepted(isTicked ? undelivered : 0)}
        />
      )}
    </Sheet>
  );
}
