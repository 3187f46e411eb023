// SPDX-License-Identifier: Apache-2.0
// What the page of a vote says besides its columns.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import type {RecordAdditions} from "../records/additions";
import {readTitles} from "../registers/titles";
import {memberOf, textOf} from "../state/descriptions";
import {mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {walletId} from "../state/session";
import {t} from "../texts";
import {labelOf, showDirections} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {findTableColumn, listPublicRows, readCell} from "./cells";
import {CountSheet} from "./count_sheet";

/** `table` has the ballots of this vote. */
function OwnBallot({vote, table}: {vote: string; table: string}): VNode | null {
  const {data} = useQuery([`votes/${vote}`], async (signal) => {
    const voter = walletId.value;
    const [ballot] = voter ? await listPublicRows(table, {vote, voter}, signal) : [];
    if (!ballot || table !== "ballots") return ballot && t.faculty.youVoted;
    const titles = await readTitles([findTableColumn(table, "choice")], [ballot.value], {signal});
    return t.faculty.youChose(showDirections([...titles.values()].join()));
  });
  return data ? <Note kind="good" title={data} /> : null;
}

function OwnCount({vote}: {vote: string}): VNode | null {
  const {data = []} = useQuery([`votes/${vote}`], (signal) =>
    listPublicRows("signed_counts", {vote, teller: walletId.value!}, signal),
  );
  const {youSigned, secondTeller} = t.faculty;
  return data.length > 0 ? (
    <Note kind="good" title={youSigned}>
      {secondTeller}
    </Note>
  ) : null;
}

function describeOutcome(vote: Row<unknown>): string {
  const winner = textOf(readCell("votes", vote, "winner"));
  return winner
    ? t.faculty.elected(showDirections(winner))
    : textOf(memberOf(t.faculty.outcomes, textOf(readCell("votes", vote, "state"))));
}

/** A teller must not find another one's count before she has made her own. */
export function addToVote(vote: Row<unknown>): RecordAdditions {
  const [used, unused] =
    readCell("votes", vote, "ballot_kind") === "confidential"
      ? ["confidential_ballots", "ballots"]
      : ["ballots", "confidential_ballots"];
  const state = readCell("votes", vote, "state");
  const hasCounts = used !== "ballots" && state !== "open" && state !== "counting";
  const outcome = describeOutcome(vote);
  const maySign = state === "counting" && mayCall("sign_count");
  return {
    omitted: ["no", "sign_count", unused, ...(hasCounts ? [] : ["signed_counts"])],
    buttons: maySign && (
      <Button class="main" onClick={() => showDialog(<CountSheet vote={vote} />)}>
        {labelOf("sign_count")}
      </Button>
    ),
    notes: (
      <div role="status">
        {outcome && <Note kind="good" title={outcome} />}
        <OwnBallot vote={vote.key} table={used} />
        {maySign && <OwnCount vote={vote.key} />}
      </div>
    ),
  };
}
