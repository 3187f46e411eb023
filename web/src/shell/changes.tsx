// SPDX-License-Identifier: Apache-2.0
// How the user's own changes stand: their page, the message at the bottom, and warnings.
import type {RecordName} from "jotchain/types";
import {useEffect, useState} from "preact/hooks";
import {type Change, changes, hasUnsentChanges} from "../state/changes";
import {isHiddenCollection} from "../state/descriptions";
import {offlineSince} from "../state/events";
import {finalHeight, me, status} from "../state/network";
import {useQuery} from "../state/query";
import {linkToRecord, route} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import {asSentence, formatClock, formatTime, labelOf} from "../texts/format";
import {Button, Empty, Heading, Loaded, Note} from "../ui/basics";
import {Badge} from "../ui/values";

type ItemProps = Parameters<typeof Badge>[0] &
  {title: string; link?: string; note?: string; time: number};

const Item = ({title, link, note, state, time}: ItemProps) => <li>
  <div><a href={link}>{title}</a><p class="hint">{note}</p></div>
  <span class="under"><Badge state={state}/>{formatTime(time)}</span>
</li>;

function linkToFirst(records: RecordName[]) {
  const record = records.find(({collection}) => !isHiddenCollection(collection));
  return record && linkToRecord(record.collection, record.key);
}

export function ChangesPage() {
  const wallet = walletId.value;
  const earlier = useQuery([":transaction"], async (signal) =>
    wallet ? (await client.transactions({wallet, signal})).transactions : []);
  const shown = new Set(changes.value.map((change) => change.accepted.value?.id));
  return <>
    <Heading title={t.changes.title}/>
    <ul class="feed">{changes.value.map(({description, note, state, time}) =>
      <Item {...description} note={note.value} state={state.value} time={time}/>)}
    </ul>
    <Loaded query={earlier}>{(rows) => rows.length + shown.size === 0
      ? <Empty icon="check" title={t.changes.none}/>
      : <ul class="feed">{rows.filter(({id}) => !shown.has(id)).map((row) => <Item
          title={labelOf(row.action) + (row.actions > 1 ? ` (${row.actions})` : "")}
          link={linkToFirst(row.records)}
          note={row.refusal && asSentence(row.refusal)} time={row.iat}
          state={row.refusal ? "refused" : row.height > finalHeight.value ? "saved" : "final"}/>)}
        </ul>}
    </Loaded>
  </>;
}

/** Tells the state of the newest change for some seconds. */
export function Toast() {
  const change = changes.value.at(0);
  const state = change?.state.value;
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    // Late finality is no reason to interrupt other work.
    if (state !== "final" || change!.isFinalAtOnce) setShown(true);
    if (state === "waiting") return;
    const timer = setTimeout(setShown, state === "refused" ? 20_000 : 5_000, false);
    return () => clearTimeout(timer);
  }, [change, state]);
  useEffect(() => {
    if (state !== "waiting" && state !== "refused") setShown(false);
  }, [route.value]);
  return <div class="toast" role="status">
    {isShown && state &&
      <p><bdi>{change.description.title}</bdi> <Badge state={state}/> {change.note.value}</p>}
  </div>;
}

const ChangeWarnings = ({change: {warnings}}: {change: Change}) => <>
  {warnings.value.map((warning) => <Note kind="warn" title={warning.title} buttons={<>
    <Button href={warning.link}>{t.common.open}</Button>
    <Button onClick={() => warnings.value = warnings.value.filter((other) => other !== warning)}>
      {t.common.close}
    </Button>
  </>}>{warning.details}</Note>)}
</>;

/** Each new value lacks a copy for a moment, which is no reason to alarm colleagues. */
const COPY_DELAY_MS = 5000;

/** Once closed, it returns only if all values were copied and new ones then lack a copy. */
function AloneWarning() {
  const [isClosed, setClosed] = useState(false);
  const [hasLasted, setLasted] = useState(false);
  const count = status.value?.private?.only_here ?? 0;
  useEffect(() => {
    if (count === 0) setClosed(false);
    setLasted(false);
    const timer = setTimeout(setLasted, COPY_DELAY_MS, true);
    return () => clearTimeout(timer);
  }, [count > 0]);
  const isOwn = changes.value.some(({state}) => state.value === "alone");
  if (isClosed || !me.value || count === 0 || !(isOwn || hasLasted)) return null;
  const buttons = <>
    <Button href="#network">{t.navigation.network}</Button>
    <Button onClick={() => setClosed(true)}>{t.common.close}</Button>
  </>;
  return <Note kind="warn" title={t.changes.alone(count)} buttons={buttons}>
    {t.changes.aloneAdvice}
  </Note>;
}

export const Warnings = () => <div role="status">
  {changes.value.map((change) => <ChangeWarnings change={change}/>)}
  {offlineSince.value &&
    <Note kind="warn" title={t.changes.offline(formatClock(offlineSince.value))}>
      {me.value && t.changes.offlineAdvice}
    </Note>}
  {!me.value && hasUnsentChanges.value && <Note kind="warn" title={t.changes.unsent}/>}
  {status.value?.cut_off && <Note kind="warn" title={t.staff.cutOff}/>}
  <AloneWarning/>
</div>;
