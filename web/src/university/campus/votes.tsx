// SPDX-License-Identifier: Apache-2.0
// The page of contracts/proposals.jot.
import type {Row} from "jotchain/types";
import {CallSheet} from "../../forms/call";
import {RecordTable} from "../../records/record_table";
import {findChange, save} from "../../state/changes";
import {members} from "../../state/network";
import {walletId} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatNumber, labelOf, showDirections} from "../../texts/format";
import {Empty, Heading, Meter} from "../../ui/basics";
import {Sheet, showDialog} from "../../widgets/sheet";
import {RecordBadge, Value} from "../../widgets/values";
import {type Poll, addOwnVotes} from "./data";
import {CallButton} from "./parts";

const describe = (title: string, key: string) =>
  ({title: `${title}: ${key}`, link: "#proposals", records: [{collection: "proposals", key}]});

/** With an ID that exists, the user would vote for another text, so it is made from the time. */
function propose() {
  const id = `P${Date.now().toString(36).toUpperCase()}`;
  showDialog(<CallSheet name="vote_proposal" title={t.campus.propose} action={t.campus.openVote}
    values={{proposal: {id}}} fixed={["id"]} describe={() => describe(t.campus.openVote, id)}/>);
}

function confirmVote({id, description}: Poll) {
  const vote = () =>
    save({action: "vote_proposal", proposal: {id, description}}, describe(t.campus.voteFor, id));
  showDialog(<Sheet title={t.campus.voteFor} action={t.campus.voteFor} onSubmit={vote}>
    <p><b><Value value={description}/></b></p><p>{t.campus.votesAdvice}</p>
  </Sheet>);
}

function confirmClosing({id, description}: Poll) {
  const close = () => save({action: "close_proposal", id}, describe(t.campus.closeVote, id));
  showDialog(<Sheet title={t.campus.closeVote} action={t.campus.closeVote} onSubmit={close}>
    <p><b><Value value={description}/></b></p><p>{t.campus.closeAdvice}</p>
  </Sheet>);
}

function PollButtons({poll}: {poll: Poll}) {
  if (poll.closed) return <span class="pill">{t.campus.closed}</span>;
  if (!walletId.value || findChange("proposals", poll.id)?.state.value === "waiting") return null;
  return <>
    {poll.hasVoted ? <span class="pill" data-kind="good">{t.campus.youVoted}</span>
      : <CallButton needs="vote_proposal" class="main" onClick={() => confirmVote(poll)}>
        {t.campus.voteFor}
      </CallButton>}
    <CallButton needs="close_proposal" onClick={() => confirmClosing(poll)}>
      {t.common.close}
    </CallButton>
  </>;
}

function PollList({title, rows}: {title: string; rows: Row<Poll>[]}) {
  const voters = members.value.size;
  return rows.length === 0 ? null : <section class="after">
    <h2>{title}</h2>
    <ul class="votes">{rows.map(({key, value, height}) => <li key={key}>
      <div>
        <h3><Value value={value.description}/></h3>
        <p class="under">
          {showDirections(key)} <RecordBadge collection="proposals" id={key} height={height}/>
        </p>
      </div>
      <Meter count={value.votes} max={voters}>
        {t.campus.voters(formatNumber(value.votes), formatNumber(voters))}
      </Meter>
      <div class="buttons"><PollButtons poll={value}/></div>
    </li>)}</ul>
  </section>;
}

export const VotesPage = () => <>
  <Heading title={labelOf("proposals")} under={t.campus.votesAdvice}>
    <CallButton needs="vote_proposal" icon="plus" onClick={propose}>{t.campus.propose}</CallButton>
  </Heading>
  <RecordTable<Poll> collection="proposals" sort="-closed" extend={addOwnVotes}
    empty={<Empty icon="vote" title={t.campus.noVotes}/>}>
    {(rows) => <>
      <PollList title={t.campus.open} rows={rows.filter(({value}) => !value.closed)}/>
      <PollList title={t.campus.closed} rows={rows.filter(({value}) => value.closed)}/>
    </>}
  </RecordTable>
</>;
