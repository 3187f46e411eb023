// SPDX-License-Identifier: Apache-2.0
// Shows how far bulk work is, and what it waits for.
import {signal} from "@preact/signals";
import type {ComponentChildren as Children, VNode} from "preact";
import {useEffect} from "preact/hooks";
import {notify, offlineSince} from "../state/events";
import {describeWriteObstacle} from "../state/obstacle";
import {useLeaveWarning} from "../state/router";
import {t} from "../texts";
import "../texts/en/transfer";
import {Note} from "../ui/basics";
import {Progress} from "../ui/progress";

const STATUS_MS = 3000;

type Count = {phase: "checking" | "saving"; done: number; all: number};

/** Connects bulk work with the page that shows it. */
export class Monitor {
  /** It has a value only while work runs that one transaction could not save. */
  readonly count = signal<Count | undefined>(undefined);
  /** The work sets it.  Transactions that were sent still take effect. */
  stop = (): void => {};
}

/** No event says that a node has stopped taking blocks, so it asks while it is on the page. */
export function WaitNote(): VNode {
  useEffect(() => {
    const timer = setInterval(notify, STATUS_MS, [":status"]);
    return () => clearInterval(timer);
  }, []);
  const cause = describeWriteObstacle() || (offlineSince.value && t.errors.noAnswer);
  return (
    <div role="status">
      {cause && (
        <Note kind="warn" title={t.batches.waits}>
          {cause}
        </Note>
      )}
    </div>
  );
}

/** The work stops when this leaves the page. */
export function BulkProgress({
  monitor,
  children,
}: {
  monitor: Monitor;
  children?: Children;
}): VNode | null {
  const count = monitor.count.value;
  useLeaveWarning(!!count && t.batches.leaveRunning);
  useEffect(() => () => monitor.stop(), [monitor]);
  return !count ? null : (
    <Progress done={count.done} all={count.all} describe={t.batches[count.phase]}>
      <WaitNote />
      {children ?? <p class="hint batches">{t.batches.stopAdvice}</p>}
    </Progress>
  );
}
