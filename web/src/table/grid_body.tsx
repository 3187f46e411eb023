// SPDX-License-Identifier: Apache-2.0
// Renders the lines on the screen and that of the cursor, and spacers for the others.
import type {VNode} from "preact";
import {GroupLine, LoadingLine} from "./other_lines";
import {type LineProps, RecordLine} from "./record_line";
import type {Viewport} from "./viewport";
import type {Worksheet} from "./worksheet";

/** This many lines beyond the screen are rendered. */
const RENDERED_LINES = 8;

export function renderBody(
  sheet: Worksheet,
  viewport: Viewport,
  describe: (number: number) => LineProps,
): VNode[] {
  const {count} = sheet.lines.value;
  const begin = viewport.first - RENDERED_LINES;
  const shown = Array.from({length: viewport.count + 2 * RENDERED_LINES}, (_, at) => begin + at);
  const numbers = [...new Set([...shown, sheet.cursor.at.value.line])]
    .filter((number) => number >= 0 && number < count)
    .sort((a, b) => a - b);
  const skip = (from: number, to: number, key: string): VNode[] =>
    from >= to
      ? []
      : [
          <tr key={key} class="spacer" aria-hidden="true">
            <td style={{height: `${(to - from) * viewport.linePixels}px`}} />
          </tr>,
        ];
  return [
    ...numbers.flatMap((number, index) => {
      const props = describe(number);
      const {kind, id, row} = props.line;
      return [
        ...skip(index > 0 ? numbers[index - 1] + 1 : 0, number, `skip ${Math.min(index, 1)}`),
        kind === "loading" ? (
          <LoadingLine key={id} {...props} />
        ) : kind === "group" ? (
          <GroupLine key={id} {...props} />
        ) : (
          <RecordLine key={id} {...props} isTicked={!!row && sheet.ticked.value.has(row.key)} />
        ),
      ];
    }),
    ...skip((numbers.at(-1) ?? -1) + 1, count, "skip 2"),
  ];
}
