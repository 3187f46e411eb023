// SPDX-License-Identifier: Apache-2.0
// The page of contracts/proposals.jot.
import type {Action, Row} from "jotchain/types";
import type {VNode} from "preact";
import {CallSheet} from "../../forms/call";
import {Records} from "../../table/records_page";
import {findChange} from "../../state/change_list";
import {save} from "../../state/changes";
import {members} from "../../state/network";
import type {PageProps} from "../../state/router";
import {walletId} from "../../state/session";
import {t} from "../../texts";
import {showDialog} from "../../widgets/dialog";
import {Value} from "../../widgets/untyped_value";
import "../texts/en_pages";
import {formatNumber, labelOf} from "../../texts/format";
import {Meter} from "../../ui/basics";
import {Sheet} from "../../widgets/sheet";
import {type Poll, addOwnVotes} from "./data";
import {CallButton} from "./parts";

const describe = (title: string, key: string) =>
  ({title: `${title}: ${key}`, link: "#proposals", records: [{collection: "proposals", key}]});

/** With an ID that exists, the user would vote for another text, so it is made from the time. */
function propose() {
  const id = `P${Date.now().toString(36).toUpperCase()}`;
  showDialog(<CallSheet name="vote_proposal" title={t.campus.propose} action={t.campus.openVote}
    values={{proposal: {id}}} fixed={["id"]} describe={() => describe(t.campus.openVote, id)}>
    <p>{t.campus.votesAdvice}</p>
  </CallSheet>);
}

function ask({id, description}: Poll, action: Action, title: string, advice: string): void {
  showDialog(<Sheet title={title} action={title} onSubmit={() => save(action, describe(title, id))}>
    <p><b><Value value={description}/></b></p><p>{advice}</p>
  </Sheet>);
}

function showButtons({value: poll}: Row<Poll>): VNode | null {
  const {id, description} = poll;
  const {voteFor, votesAdvice, closeVote, closeAdvice} = t.campus;
  if (poll.closed) return <span class="pill">{t.campus.closed}</span>;
  if (!walletId.value || findChange("proposals", id)?.state.value === "waiting") return null;
  const vote = {action: "vote_proposal", proposal: {id, description}};
  return <div class="buttons">
    {poll.hasVoted ? <span class="pill" data-kind="good">{t.campus.youVoted}</span>
      : <CallButton needs="vote_proposal" onClick={() => ask(poll, vote, voteFor, votesAdvice)}>
        {voteFor}
      </CallButton>}
    <CallButton needs="close_proposal"
      onClick={() => ask(poll, {action: "close_proposal", id}, closeVote, closeAdvice)}>
      {t.common.close}
    </CallButton>
  </div>;
}

const showVotes = ({value}: Row<Poll>): VNode => <Meter count={value.votes} max={members.value.size}>
  {t.campus.voters(formatNumber(value.votes), formatNumber(members.value.size))}
</Meter>;

export const VotesPage = ({args: [id]}: PageProps): VNode =>
  <Records<Poll> collection="proposals" id={id || undefined} list={{
    offered: [], omitted: ["closed", "votes"], sort: "-closed", extend: addOwnVotes, isTall: true,
    buttons: <CallButton needs="vote_proposal" icon="plus" onClick={propose}>
      {t.campus.propose}
    </CallButton>,
    columns: [{title: labelOf("votes"), sort: "votes", cell: showVotes},
      {title: labelOf("state"), sort: "closed", cell: showButtons}],
  }}/>;
