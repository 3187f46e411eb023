// SPDX-License-Identifier: Apache-2.0
// The page with the user's own changes.
import type {RecordName} from "jotchain/types";
import {changes} from "../state/change_list";
import {isHiddenCollection, isUpload} from "../state/descriptions";
import {describeMessage} from "../state/errors";
import {finalHeight} from "../state/network";
import {otherResults, unsavedChanges} from "../state/open_questions";
import {useQuery} from "../state/query";
import {linkToRecord} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/forms";
import {formatTime} from "../texts/format";
import {Empty, Heading} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Badge} from "../widgets/values";
import {OpenQuestions, labelActions} from "./unsaved_changes";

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
  const asked = [...unsavedChanges.value, ...otherResults.value];
  const shown = new Set<string | undefined>(asked.map(({id}) => id));
  const ofTab = changes.value.filter(({accepted}) => !shown.has(accepted.value?.id));
  for (const {accepted} of ofTab) shown.add(accepted.value?.id);
  return (
    <>
      <Heading title={t.changes.title} />
      <OpenQuestions />
      <ul class="feed">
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
