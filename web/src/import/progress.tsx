// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Button, Note} from "../ui/basics";
import type {Job} from "./job";
import {describeFailure} from "./remarks";

type ProgressProps = {
  done: number; all: number; describe: (done: string, all: string) => string; children: Children;
};

export const Progress = ({done, all, describe, children}: ProgressProps) => <div class="progress">
  <p class="big" id="import-progress">{describe(formatNumber(done), formatNumber(all))}</p>
  <progress value={done} max={all} aria-labelledby="import-progress"/>
  {children}
</div>;

export const Stopped = ({job}: {job: Job}) =>
  <Note kind="bad" title={describeFailure(job.error.value)}
    buttons={<Button class="main" onClick={() => job.check()}>{t.import.checkAgain}</Button>}>
    {t.import.stoppedAdvice}
  </Note>;
