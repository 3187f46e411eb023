// SPDX-License-Identifier: Apache-2.0
import {useState} from "preact/hooks";
import {describeFailure} from "../forms/refusals";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";

/** Returns a function that shows why a task without a form of its own has failed. */
export const reportFailure =
  (title: string) =>
  (error: unknown): void =>
    showDialog(
      <Sheet title={title}>
        <Note kind="bad" title={describeFailure(error)} />
      </Sheet>,
    );

/** Returns a function that starts the task unless it runs, and the label of its button. */
export function useTask(label: string, run: () => Promise<unknown>): [() => Promise<void>, string] {
  const [isBusy, setBusy] = useState(false);
  async function start(): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    await run().catch(reportFailure(label));
    setBusy(false);
  }
  return [start, isBusy ? `${label}…` : label];
}
