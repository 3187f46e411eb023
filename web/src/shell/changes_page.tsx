// SPDX-License-Identifier: Apache-2.0
// The page with the user's own changes.
import type {Attention, RecordName} from "jotchain/types";
import {showKey} from "../registers/titles";
import {changes} from "../state/change_list";
import {isHiddenCollection, isUpload} from "../state/descriptions";
import {describeMessage} from "../state/errors";
import {attention, finalHeight} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo, linkToRecord} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/lost";
import {capitalise, describeProtocolAction, formatTime, labelOf} from "../texts/format";
import {Empty, Heading} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Badge} from "../widgets/values";

type ItemProps = Parameters<typeof Badge>[0] & {
  title: string;
  link?: string;
  note?: string;
  time: number;
};

const Item = ({title, link, note, state, time}: ItemProps) => (
  <li>
    <div>
      <a href={link}>{title}</a>
      <p class="hint">{note}</p>
    </div>
    <span class="under">
      <Badge state={state} />
      {formatTime(time)}
    </span>
  </li>
);

function linkToFirst(records: RecordName[]) {
  const record = records.find(({collection}) => !isHiddenCollection(collection));
  return record && linkToRecord(record.collection, record.key);
}

const labelActions = ({action, actions}: {action: string; actions: number}): string =>
  capitalise(describeProtocolAction(action) ?? labelOf(action)) +
  (actions > 1 ? ` (${actions})` : "");

/** A refused change has written no record, so the node names those in its arguments. */
function RefusedItem({change}: {change: Attention["refused"][number]}) {
  const {records = [], status, code = "", reason, since} = change;
  const keys = records.filter(({key}) => key).map(({collection, key}) => showKey(collection, key));
  const more = change.actions > records.length ? ", …" : "";
  const first = records.at(0);
  const why =
    t.lost.causes[code] ?? describeMessage(reason.replace(/^refused by the contract: /, ""));
  return (
    <Item
      title={labelActions(change) + (keys.length > 0 ? `: ${keys.join(", ")}${more}` : "")}
      link={first && (first.key ? linkToFirst(records) : linkTo("records", first.collection))}
      note={status === "lost" ? `${why} ${t.lost.advice}` : why}
      time={since}
      state="refused"
    />
  );
}

export function ChangesPage() {
  const wallet = walletId.value;
  const earlier = useQuery([":transaction"], async (signal) =>
    wallet ? (await client.transactions({wallet, signal})).transactions : [],
  );
  const {refused} = attention.value;
  const shown = new Set<string | undefined>(refused.map(({id}) => id));
  const ofTab = changes.value.filter(({accepted}) => !shown.has(accepted.value?.id));
  for (const {accepted} of ofTab) shown.add(accepted.value?.id);
  return (
    <>
      <Heading title={t.changes.title} />
      <ul class="feed">
        {refused.map((change) => (
          <RefusedItem key={change.id} change={change} />
        ))}
        {ofTab.map(({description, note, state, time}) => (
          <Item {...description} note={note.value} state={state.value} time={time} />
        ))}
      </ul>
      <Loaded query={earlier}>
        {(rows) =>
          rows.length + shown.size === 0 ? (
            <Empty icon="check" title={t.sending.none} />
          ) : (
            <ul class="feed">
              {rows
                .filter(({id, action, refusal}) => !shown.has(id) && (refusal || !isUpload(action)))
                .map((row) => (
                  <Item
                    title={labelActions(row)}
                    link={linkToFirst(row.records)}
                    note={row.refusal && describeMessage(row.refusal)}
                    time={row.iat}
                    state={
                      row.refusal ? "refused" : row.height > finalHeight.value ? "saved" : "final"
                    }
                  />
                ))}
            </ul>
          )
        }
      </Loaded>
    </>
  );
}
