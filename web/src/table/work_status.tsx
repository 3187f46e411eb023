// SPDX-License-Identifier: Apache-2.0
// Tells of work in the grid that has no dialog: an undo, or a change of a range.
import {signal} from "@preact/signals";
import type {VNode} from "preact";
import {BulkProgress, Monitor, WaitNote} from "../bulk/progress";
import {walletId} from "../state/session";
import {t} from "../texts";
import {Button} from "../ui/basics";
import {openDialog} from "../widgets/dialog";

export type GridWork = {collection: string; title: string; monitor: Monitor};

const running = signal<GridWork[]>([]);
walletId.subscribe(() => (running.value = []));

export function showWork<T>(
  collection: string,
  title: string,
  task: (work: GridWork) => Promise<T>,
): Promise<T> {
  const work = {collection, title, monitor: new Monitor()};
  running.value = [...running.value, work];
  return task(work).finally(() => (running.value = running.value.filter((one) => one !== work)));
}

export function WorkStatus({collection}: {collection: string}): VNode | null {
  const work = running.value.find((one) => one.collection === collection);
  if (!work) return null;
  const {title, monitor} = work;
  return (
    <div class="working" hidden={!!openDialog.value}>
      <p role="status">
        <bdi>{title}</bdi>…
      </p>
      {!monitor.count.value && <WaitNote />}
      <BulkProgress monitor={monitor}>
        <Button onClick={() => monitor.stop()}>{t.common.cancel}</Button>
      </BulkProgress>
    </div>
  );
}
