// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children, VNode} from "preact";
import {useId} from "preact/hooks";
import {formatNumber} from "../texts/format";

type Props = {
  done: number;
  all: number;
  describe: (done: string, all: string) => string;
  children?: Children;
};

export function Progress({done, all, describe, children}: Props): VNode {
  const id = useId();
  return (
    <div class="progress">
      <p class="big" id={id}>
        {describe(formatNumber(done), formatNumber(all))}
      </p>
      <progress value={done} max={all} aria-labelledby={id} />
      {children}
    </div>
  );
}
