// SPDX-License-Identifier: Apache-2.0
// The lines of code that the next version of a contract changes, as the node has found them.
import type {VNode} from "preact";
import {t} from "../texts";
import {showInvisible} from "../texts/names";
import {Note} from "../ui/basics";

export type CodeChange = {lines: string[]; isCut: boolean};

function markLine(line: string): VNode {
  const Mark = line.startsWith("+") ? "ins" : line.startsWith("-") ? "del" : "span";
  return <Mark>{`${showInvisible(line)}\n`}</Mark>;
}

export const ChangedCode = ({lines, isCut}: CodeChange): VNode | null =>
  lines.length === 0 && !isCut ? null : (
    <>
      <h3>{t.contracts.changedCode}</h3>
      <p class="under">{t.contracts.changedCodeAdvice}</p>
      {isCut && (
        <Note kind="warn" title={t.contracts.moreCode}>
          {t.contracts.moreCodeAdvice}
        </Note>
      )}
      <pre class="changed-code">{lines.map(markLine)}</pre>
    </>
  );
