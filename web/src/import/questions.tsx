// SPDX-License-Identifier: Apache-2.0
// What the node asks and notes about a file as a whole.
import type {JSX} from "preact";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {describeCollection} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/import";
import {formatNumber, labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {isOpen} from "./preview";
import {PICTURED_NOTES} from "./picture/model";
import {describeRemark} from "./remarks";
import {type Asked, type Source, parseAssignment} from "./source";

const NOTES_MAX = 5;

type Props = {source: Source; onAnswer: () => void};

export const nameColumn = (source: Source, index: number): string =>
  source.layout.value!.columns[index]?.name || t.import.column(index + 1);

function nameMeaning(table: string, column: string): string {
  const names = column === "key" ? describeCollection(table).key : [column];
  const labels = names.map((name) => labelIn(scopeOfCollection(table), [name]));
  return `${labelOf(table)}: ${labels.join(", ") || column}`;
}

function nameChoice(source: Source, {option, remark}: Asked, value: string) {
  if (option === "sheet" || option === "encoding") return value;
  if (option === "find-by") return nameMeaning(String(remark.params.table), value.split("=")[1]);
  const names: Record<string, string> = t.import.choices;
  if (option !== "map" && option !== "join") return names[value] ?? value;
  const [columns, path] = parseAssignment(value);
  if (!path) return t.import.leaveOut;
  if (["several_fields", "similar_heading"].includes(remark.code))
    return source.findField(path)?.label ?? path;
  return columns.map((column) => nameColumn(source, column)).join(" + ");
}

export const Examples = ({texts}: {texts: string[]}): JSX.Element => (
  <>
    {texts.map((text, index) => (
      <>
        {index > 0 && " · "}
        <bdi>{text}</bdi>
      </>
    ))}
  </>
);

type FieldProps = {
  question: Pick<Asked, "answer" | "proposal" | "choices">;
  name: string;
  legend: string;
  nameOf: (value: string) => string;
  onChoose: (value: string) => void;
};

export function QuestionField({question, name, legend, nameOf, onChoose}: FieldProps): JSX.Element {
  const chosen = question.answer ?? question.proposal;
  return (
    <fieldset class="question" data-open={chosen === undefined}>
      <legend>{legend}</legend>
      {question.choices.map(({value, examples}) => (
        <label key={value} class="tickbox">
          <input
            type="radio"
            name={name}
            checked={value === chosen}
            onChange={() => onChoose(value)}
          />
          <span>
            <b>
              <bdi>{nameOf(value)}</bdi>
            </b>{" "}
            <Examples texts={examples} />
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function Choices({source, onAnswer, question, name}: Props & {question: Asked; name: string}) {
  function choose(value: string) {
    source.answer(question, value);
    onAnswer();
  }
  return (
    <QuestionField
      question={question}
      name={name}
      onChoose={choose}
      legend={describeRemark(question.remark, source)}
      nameOf={(value) => nameChoice(source, question, value)}
    />
  );
}

/** The table of columns answers `no_column`, so that question needs no control of its own. */
export const needsControl = ({remark, choices}: Asked): boolean =>
  remark.code !== "no_column" && choices.length > 0;

export function Questions(props: Props & {shows?: (one: Asked) => boolean}): JSX.Element {
  const shown = props.source.questions.value.filter(needsControl).filter(props.shows ?? Boolean);
  return (
    <>
      {shown.map((question, index) => (
        <Choices {...props} question={question} name={`question-${index}`} />
      ))}
    </>
  );
}

/** Says why the rows cannot be checked or saved yet. */
export function OpenQuestions({source}: {source: Source}): JSX.Element | null {
  const open = source.layout.value!.questions.filter(isOpen);
  if (open.length === 0) return null;
  return (
    <Note
      kind="warn"
      title={
        open.some(needsControl) ? t.import.answerFirst : describeRemark(open[0].remark, source)
      }
    />
  );
}

export function FileNotes(props: {source: Source; isPictured?: boolean}): JSX.Element | null {
  const {source, isPictured} = props;
  const notes = source.layout.value!.notes.filter(
    ({remark}) => !isPictured || !PICTURED_NOTES.has(remark.code),
  );
  const texts = notes
    .slice(0, NOTES_MAX)
    .map(({row, remark}) => describeRemark({...remark, params: {row, ...remark.params}}, source));
  if (notes.length > NOTES_MAX)
    texts.push(t.import.moreNotes(formatNumber(notes.length - NOTES_MAX)));
  return notes.length === 0 ? null : <Note kind="warn" title={texts.join(" ")} />;
}
