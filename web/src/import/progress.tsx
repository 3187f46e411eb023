// SPDX-License-Identifier: Apache-2.0
import {useLayoutEffect, useRef} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/import";
import {Button, Note} from "../ui/basics";
import type {Job} from "./job";
import {describeFailure} from "./remarks";

export {Progress} from "../ui/progress";

export const Stopped = ({job}: {job: Job}) =>
  <Note kind="bad" title={describeFailure(job.error.value)}
    buttons={<Button class="main" onClick={() => job.check()}>{t.import.checkAgain}</Button>}>
    {t.import.stoppedAdvice}
  </Note>;

/** A step removes the button that began it, so this list takes the focus. */
export function Steps({names, current}: {names: string[]; current: number}) {
  const list = useRef<HTMLOListElement>(null);
  const shown = useRef(current);
  useLayoutEffect(() => {
    if (shown.current !== current) list.current!.focus();
    shown.current = current;
  });
  return <ol class="chain" ref={list} tabIndex={-1}>{names.map((name, index) =>
    <li data-state={index < current ? "final" : index === current ? "saved" : "waiting"}
      aria-current={index === current ? "step" : undefined}>{name}</li>)}
  </ol>;
}
