// SPDX-License-Identifier: Apache-2.0
// What the first step of a change of type asks and says about new numbers and public values.
import type {JSX} from "preact";
import {Examples} from "../../import/questions";
import {describePermanence} from "../../registers/audience";
import type {Column} from "../../registers/columns";
import {showValue} from "../../registers/titles";
import {t} from "../../texts";
import {formatNumber} from "../../texts/format";
import {Note} from "../../ui/basics";
import {TextField} from "../controls";
import type {EditProps} from "../edit_forms";
import type {SeriesFindings} from "../series";

const SAMPLES_MAX = 5;
const SAMPLE_CHARACTERS_MAX = 80;

/** The node knows the next number only for the pattern that the values have. */
export function NumberFields({
  edit,
  change,
  series,
}: EditProps & Pick<SeriesFindings, "series">): JSX.Element {
  const words = t.designer.conversion.number;
  return (
    <>
      <TextField
        label={words.pattern}
        value={edit.pattern}
        placeholder={words.plain}
        onChange={(pattern) => change({pattern})}
      />
      <p class="under">{words.patternAdvice}</p>
      <div role="status" class="after">
        {series && series.pattern === edit.pattern && (
          <Note
            kind={series.looks_dated ? "warn" : "good"}
            title={<bdi>{words.next(series.next)}</bdi>}
          >
            {series.looks_dated && `${words.looksDated} `}
            {series.others > 0 && !!series.pattern && words.others(formatNumber(series.others))}
          </Note>
        )}
      </div>
    </>
  );
}

export function PublicWarning({column, texts}: {column: Column; texts: string[]}): JSX.Element {
  const words = t.designer.conversion;
  const samples = [...new Set(texts)]
    .slice(0, SAMPLES_MAX)
    .map((text) => showValue(column, column.kind === "bool" ? text === "true" : text))
    .map((text) => text.slice(0, SAMPLE_CHARACTERS_MAX));
  return (
    <Note kind="bad" title={words.becomesPublic}>
      {describePermanence()} {words.whoReads}
      {samples.length > 0 && (
        <>
          <br />
          {words.samples} <Examples texts={samples} />
        </>
      )}
    </Note>
  );
}
