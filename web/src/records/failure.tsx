// SPDX-License-Identifier: Apache-2.0
import {describeFailure} from "../forms/refusals";
import {Note} from "../ui/basics";
import {Sheet, showDialog} from "../widgets/sheet";

/** Returns a function that shows why a task without a form of its own has failed. */
export const reportFailure =
  (title: string) =>
  (error: unknown): void =>
    showDialog(
      <Sheet title={title}>
        <Note kind="bad" title={describeFailure(error)} />
      </Sheet>,
    );
