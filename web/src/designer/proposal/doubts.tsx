// SPDX-License-Identifier: Apache-2.0
// What the user must decide or know about a sheet.  A clean sheet has none of this.
import type {JSX} from "preact";
import {useRef} from "preact/hooks";
import type {NodeRemark} from "../../import/preview";
import {QuestionField} from "../../import/questions";
import {describeRemark} from "../../import/remarks";
import type {Asked} from "../../import/source";
import {t} from "../../texts";
import {formatNumber} from "../../texts/format";
import {Note} from "../../ui/basics";
import type {Column, Sheet} from "../requests";
import {Formula} from "../sheet_form";
import {type SheetProps, chooseHeader} from "./choices";
import {OddRows} from "./odd_rows";
import {describeMisfits, describeNote, listTakenColumns, nameColumn} from "./wording";

/** These notes are about nothing that a record would have. */
const HARMLESS = new Set([
  "title_row",
  "repeated_header",
  "omitted_rows",
  "left_formats",
  "left_validations",
  "left_drop_downs",
]);

/** Single cells outside a table are titles or remarks. */
const isHarmless = ({code, params}: NodeRemark): boolean =>
  HARMLESS.has(code) || (code === "outside_table" && !String(params.cells).includes(":"));

function nameAnswer({option, remark}: Asked, value: string): string {
  const names: Record<string, string> = t.import.choices;
  if (option === "range") return value === remark.params.range ? t.common.no : t.common.yes;
  if (option !== "header-row") return names[value] ?? value;
  return value === "none" ? t.designer.isRecord : t.designer.isHeader;
}

/** The node no longer asks what is answered, but the user may change an answer. */
function Questions({sheet, chosen, onChange, onEncoding}: SheetProps): JSX.Element {
  const asked = useRef(new Map<string, Asked>()).current;
  for (const question of sheet.questions)
    asked.set(question.option, {...question, answer: asked.get(question.option)?.answer});
  // The form under "Adjust" can answer these two questions too.
  const header = asked.get("header-row");
  if (header) header.answer = chosen.no_header ? "none" : chosen.header_row?.toString();
  const range = asked.get("range");
  if (range) range.answer = chosen.range;
  for (const [option, {answer}] of asked)
    if (!answer && !sheet.questions.some((one) => one.option === option)) asked.delete(option);
  function choose(question: Asked, value: string): void {
    question.answer = value;
    if (question.option === "encoding") onEncoding(value);
    else if (question === header) onChange(chooseHeader(chosen, value));
    else onChange({...chosen, [question.option.replace("-", "_")]: value});
  }
  return (
    <>
      {[...asked.values()].map((question) => (
        <QuestionField
          key={question.option}
          question={question}
          name={`${sheet.name} ${question.option}`}
          legend={describeRemark(question.remark)}
          nameOf={(value) => nameAnswer(question, value)}
          onChoose={(value) => choose(question, value)}
        />
      ))}
    </>
  );
}

function KeyNote({sheet}: {sheet: Sheet}): JSX.Element | null {
  const {columns, key_fault: fault, key_faults: count} = sheet;
  const {designer} = t;
  let cause = "";
  if (fault)
    cause = fault.same_as ? designer.repeats(fault.row, fault.same_as) : designer.lacks(fault.row);
  if (fault?.column !== undefined)
    cause = `${designer.missedKey(nameColumn(columns[fault.column], fault.column))} ${cause}`;
  if (!sheet.number && !columns.some(({key}) => key))
    return (
      <Note kind="bad" title={designer.noKey}>
        {cause} {designer.noKeyAdvice}
      </Note>
    );
  if (count > 0)
    return (
      <Note kind="warn" title={designer.keyFaults(formatNumber(count))}>
        {cause} {designer.correctLater}
      </Note>
    );
  return fault ? (
    <Note kind="warn" title={cause}>
      {designer.missedKeyAdvice}
    </Note>
  ) : null;
}

const losesResults = ({type, formula}: Column): boolean =>
  !!formula && (type !== "computed" || ["total", "count"].some((name) => name in formula.params));

/** Lists the cells that would be lost or changed, and what else is left behind. */
function Losses({sheet, sheets}: SheetProps): JSX.Element {
  const describe = (areHarmless: boolean): string[] => [
    ...new Set(
      sheet.notes
        .filter(({remark}) => remark.code !== "odd_rows" && isHarmless(remark) === areHarmless)
        .map(describeNote),
    ),
  ];
  const losses = listTakenColumns(sheet)
    .flatMap((column) => [
      ...[
        describeMisfits(column, sheets),
        losesResults(column) && <Formula remark={column.formula!} />,
      ]
        .filter(Boolean)
        .map((text) => (
          <>
            <bdi>{column.name}</bdi>: {text}
          </>
        )),
      ...column.notes.map(describeNote),
    ])
    .concat(describe(false));
  const harmless = describe(true).join(" ");
  return (
    <>
      {losses.length > 0 && (
        <Note kind="warn" title={t.designer.leftBehind}>
          {losses.map((loss) => (
            <span class="loss">{loss}</span>
          ))}
        </Note>
      )}
      {harmless && <p class="under">{harmless}</p>}
    </>
  );
}

export const Doubts = (props: SheetProps): JSX.Element => (
  <>
    <Questions {...props} />
    <OddRows {...props} />
    <KeyNote sheet={props.sheet} />
    <Losses {...props} />
  </>
);
