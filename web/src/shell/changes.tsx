// SPDX-License-Identifier: Apache-2.0
// How the user's own changes stand: the message at the bottom, and warnings.
import {useEffect, useRef, useState} from "preact/hooks";
import {type Change, changes, hasUnsentChanges} from "../state/changes";
import {offlineSince} from "../state/events";
import {looksAfterNode, me, status} from "../state/network";
import {describeWriteObstacle} from "../state/obstacle";
import {route} from "../state/router";
import {t} from "../texts";
import {formatClock, formatTime} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {Badge} from "../widgets/values";

/** Tells the state of the newest change for some seconds. */
export function Toast() {
  const change = changes.value.at(0);
  const state = change?.state.value;
  const [isShown, setShown] = useState(false);
  const newest = useRef(0);
  useEffect(() => {
    // A change that is refused at once leaves the list.  The one before it must not answer for it.
    if (change && change.time < newest.current && state === "final") return setShown(false);
    newest.current = Math.max(newest.current, change?.time ?? 0);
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
  const {backup, only_here: onlyHere = 0} = status.value?.private ?? {};
  const {backups} = status.value ?? {};
  // While the daily backups work, the operator has done what this would ask for.
  const isCovered = backups?.has_place && backups.last && !backups.problem;
  const count = isCovered ? 0 : backup?.values_since ?? onlyHere;
  useEffect(() => {
    if (count === 0) setClosed(false);
    setLasted(false);
    const timer = setTimeout(setLasted, COPY_DELAY_MS, true);
    return () => clearTimeout(timer);
  }, [count > 0]);
  const isOwn = changes.value.some(({state}) => state.value === "alone");
  if (isClosed || !looksAfterNode() || count === 0 || !(isOwn || hasLasted)) return null;
  const buttons = <>
    <Button href="#network">{t.navigation.network}</Button>
    <Button onClick={() => setClosed(true)}>{t.common.close}</Button>
  </>;
  return <Note kind="warn" title={t.changes.alone(count)} buttons={buttons}>
    {backup && `${t.changes.sinceBackup(formatTime(backup.time))} `}{t.changes.aloneAdvice}
  </Note>;
}

/** The home page has this among its tasks. */
function CannotSave() {
  const text = me.value && describeWriteObstacle();
  return text ? <Note kind="warn" title={t.changes.cannotSave}>{text}</Note> : null;
}

export const Warnings = () => <div role="status" class="unprinted">
  {changes.value.map((change) => <ChangeWarnings change={change}/>)}
  {offlineSince.value &&
    <Note kind="warn" title={t.changes.offline(formatClock(offlineSince.value))}>
      {me.value && t.changes.offlineAdvice}
    </Note>}
  {!me.value && hasUnsentChanges.value && <Note kind="warn" title={t.changes.unsent}/>}
  {status.value?.cut_off && <Note kind="warn" title={t.staff.cutOff}/>}
  {route.value[0] !== "home" && <CannotSave/>}
  <AloneWarning/>
</div>;
