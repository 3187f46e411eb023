// SPDX-License-Identifier: Apache-2.0
// The page with the user's own changes.
import type {RecordName} from "jotchain/types";
import {changes} from "../state/changes";
import {isHiddenCollection} from "../state/descriptions";
import {describeMessage} from "../state/errors";
import {finalHeight} from "../state/network";
import {useQuery} from "../state/query";
import {linkToRecord} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import {formatTime, labelOf} from "../texts/format";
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

export function ChangesPage() {
  const wallet = walletId.value;
  const earlier = useQuery([":transaction"], async (signal) =>
    wallet ? (await client.transactions({wallet, signal})).transactions : [],
  );
  const shown = new Set(changes.value.map((change) => change.accepted.value?.id));
  return (
    <>
      <Heading title={t.changes.title} />
      <ul class="feed">
        {changes.value.map(({description, note, state, time}) => (
          <Item {...description} note={note.value} state={state.value} time={time} />
        ))}
      </ul>
      <Loaded query={earlier}>
        {(rows) =>
          rows.length + shown.size === 0 ? (
            <Empty icon="check" title={t.changes.none} />
          ) : (
            <ul class="feed">
              {rows
                .filter(({id}) => !shown.has(id))
                .map((row) => (
                  <Item
                    title={labelOf(row.action) + (row.actions > 1 ? ` (${row.actions})` : "")}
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
