// SPDX-License-Identifier: Apache-2.0
// How the user's own changes stand: the message at the bottom, and warnings.
import {useEffect, useRef, useState} from "preact/hooks";
import {Safety} from "../home/page";
import {changes, hasUnsentChanges} from "../state/change_list";
import type {Change} from "../state/changes";
import {offlineSince} from "../state/events";
import {me, status} from "../state/network";
import {describeWriteObstacle} from "../state/obstacle";
import {route} from "../state/router";
import {t} from "../texts";
import {formatClock} from "../texts/format";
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

/** The home page has this among its tasks. */
function CannotSave() {
  const text = me.value && describeWriteObstacle();
  return text ? <Note kind="warn" title={t.changes.cannotSave}>{text}</Note> : null;
}

export const Warnings = () => <div role="status" class="unprinted">
  {changes.value.map((change) => <ChangeWarnings change={change}/>)}
  {offlineSince.value && !status.value?.cannot_save &&
    <Note kind="warn" title={t.changes.offline(formatClock(offlineSince.value))}>
      {me.value && t.changes.offlineAdvice}
    </Note>}
  {!me.value && hasUnsentChanges.value && <Note kind="warn" title={t.changes.unsent}/>}
  {(status.value?.cut_off || status.value?.finality.stalled) && <Safety part="Isolation"/>}
  {route.value[0] !== "home" && <CannotSave/>}
</div>;
