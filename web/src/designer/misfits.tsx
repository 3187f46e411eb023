// SPDX-License-Identifier: Apache-2.0
// The values that do not fit a new type.  One correction applies to all records with that value.
import type {JSX} from "preact";
import {useId, useRef} from "preact/hooks";
import {QuestionField} from "../import/questions";
import {describeFailure, describeRemark} from "../import/remarks";
import type {Asked} from "../import/source";
import {t} from "../texts";
import "../texts/en/import";
import {formatNumber} from "../texts/format";
import {compareTexts} from "../texts/unicode";
import {Note} from "../ui/basics";
import type {Finding} from "./cell_findings";
import type {CheckedTexts, Conversion, Demands} from "./conversion/conversion";
import type {Cell, Survey} from "./conversion/conversion_survey";
import {RecordLinks} from "./record_link";
import {type Answer, useAnswer} from "./requests";

const LINES_MAX = 50;

export type Check = Answer<CheckedTexts | undefined> & {
  /** The findings are those of the present texts, and leave nothing to correct or to answer. */
  isReady: boolean;
};

/** Asks again after each correction.  Without `demands`, the new type is not known yet. */
export function useCheck(
  conversion: Conversion,
  survey: Survey,
  demands: Demands | undefined,
): Check {
  const input = [survey.id, demands, [...conversion.corrections.value], conversion.spellings.value];
  const answer = useAnswer(
    input,
    async (signal) => demands && conversion.check(survey.cells, demands, signal),
  );
  const findings = answer.isLoading ? undefined : answer.data;
  return {
    ...answer,
    isReady:
      findings?.questions.length === 0 &&
      !findings.duplicates?.size &&
      ![...findings.remarks.values()].some(({isFault}) => isFault),
  };
}

type Props = {conversion: Conversion; cells: Cell[]; findings: CheckedTexts};

/** The node no longer asks what is answered, but the user may change an answer. */
function Questions({conversion, findings}: Props): JSX.Element {
  const asked = useRef(new Map<string, Asked>()).current;
  const answers: Record<string, string | undefined> = conversion.spellings.value;
  const names: Record<string, string> = t.import.choices;
  for (const option of asked.keys()) if (!answers[option]) asked.delete(option);
  for (const question of findings.questions) asked.set(question.option.replace("-", "_"), question);
  return (
    <>
      {[...asked].map(([option, question]) => (
        <QuestionField
          key={option}
          name={option}
          question={{...question, answer: answers[option]}}
          legend={describeRemark(question.remark)}
          nameOf={(value) => names[value] ?? value}
          onChoose={(value) => (conversion.spellings.value = {...answers, [option]: value})}
        />
      ))}
    </>
  );
}

const findRemark = (
  {conversion, findings}: Omit<Props, "cells">,
  cell: Cell,
): Finding | undefined =>
  findings.duplicates?.has(cell.key)
    ? {text: t.designer.conversion.duplicate, isFault: true}
    : findings.remarks.get(conversion.textOf(cell));

function Line({conversion, cells, findings, list}: Props & {list: string}): JSX.Element {
  const [first] = cells;
  const id = useId();
  const words = t.designer.conversion;
  const text = conversion.textOf(first);
  const refusal = conversion.refusals.value.get(first.key);
  const remark =
    findRemark({conversion, findings}, first) ??
    (refusal ? {text: refusal, isFault: true} : undefined);
  return (
    <tr>
      <th scope="row">
        <bdi>{first.text}</bdi>
      </th>
      <td data-name={words.records}>
        <RecordLinks collection={conversion.collection} records={cells} />
      </td>
      <td data-name={words.correction}>
        <input
          dir="auto"
          value={text}
          list={list}
          readOnly={conversion.column.kind === "file"}
          autocomplete="off"
          spellcheck={false}
          aria-label={`${words.correction}: ${first.text}${findings.duplicates ? ` (${first.key})` : ""}`}
          aria-invalid={remark?.isFault}
          aria-describedby={id}
          onInput={({currentTarget}) => conversion.correct(cells, currentTarget.value)}
        />
      </td>
      <td id={id} class="result">
        {remark ? (
          <p class={remark.isFault ? "error" : "hint warning"}>{remark.text}</p>
        ) : !findings.texts.has(text) ? (
          <p class="hint">{t.import.checksAgain}</p>
        ) : (
          <span class="pill" data-kind="good">
            {text.trim() ? words.fits : words.staysEmpty}
          </span>
        )}
      </td>
    </tr>
  );
}

/**
 * A corrected line stays, so that its field keeps the focus.  A refused record has its own, and so
 * has each record of a unique column.
 */
function groupCells({conversion, cells, findings}: Props): Map<string, Cell[]> {
  const lines = new Map<string, Cell[]>();
  // Duplicates follow each other.
  const ordered = findings.duplicates
    ? cells.toSorted((a, b) => compareTexts(a.text, b.text))
    : cells;
  for (const cell of ordered) {
    const isRefused = conversion.refusals.value.has(cell.key);
    if (
      !isRefused &&
      !conversion.corrections.value.has(cell.key) &&
      !findRemark({conversion, findings}, cell)
    )
      continue;
    const id = isRefused || findings.duplicates ? `key ${cell.key}` : `text ${cell.text}`;
    if (!lines.has(id)) lines.set(id, []);
    lines.get(id)!.push(cell);
  }
  return lines;
}

function Table(props: Props): JSX.Element {
  const {conversion, cells, findings} = props;
  const list = useId();
  const words = t.designer.conversion;
  const lines = [...groupCells(props)];
  const corrected = lines.filter(([, [{key}]]) => conversion.corrections.value.has(key)).length;
  const shown = lines.slice(0, LINES_MAX + corrected);
  const misfits = cells.filter(
    (cell) =>
      conversion.refusals.value.get(cell.key) ||
      !findings.texts.has(conversion.textOf(cell)) ||
      findRemark(props, cell)?.isFault,
  ).length;
  const warnings = cells.filter((cell) => findings.remarks.has(conversion.textOf(cell))).length;
  return (
    <>
      <Questions {...props} />
      <div role="status">
        {findings.questions.length === 0 &&
          (misfits > 0 ? (
            <Note kind="warn" title={words.misfits(formatNumber(misfits))}>
              {findings.duplicates?.size ? words.duplicateAdvice : words.misfitAdvice}
            </Note>
          ) : warnings > 0 ? (
            <Note kind="warn" title={words.warnings(formatNumber(warnings))}>
              {words.warningAdvice}
            </Note>
          ) : (
            <Note kind="good" title={words.allFit(formatNumber(cells.length))} />
          ))}
      </div>
      {findings.keys && <p class="under">{words.matching}</p>}
      {lines.length > 0 && (
        <table class="stack grid misfits">
          <thead>
            <tr>
              <th>{words.oldValue}</th>
              <th>{words.records}</th>
              <th>{words.correction}</th>
              <th>{t.import.result}</th>
            </tr>
          </thead>
          <tbody>
            {shown.map(([id, same]) => (
              <Line key={id} {...props} cells={same} list={list} />
            ))}
          </tbody>
        </table>
      )}
      <datalist id={list}>
        {findings.offers.map((offer) => (
          <option value={offer} />
        ))}
      </datalist>
      {shown.length < lines.length && (
        <p class="under after">{words.moreLines(formatNumber(lines.length - shown.length))}</p>
      )}
      {corrected > 0 && <p class="under after">{words.correctionsWait}</p>}
    </>
  );
}

export function Misfits({
  conversion,
  cells,
  check,
}: Omit<Props, "findings"> & {check: Check}): JSX.Element {
  return (
    <>
      {!!check.error && <Note kind="bad" title={describeFailure(check.error)} />}
      {check.last && cells.length > 0 && (
        <Table conversion={conversion} cells={cells} findings={check.last} />
      )}
    </>
  );
}
