// SPDX-License-Identifier: Apache-2.0
// The questions of the node about one sheet, and the choices that their answers make.
import type {JSX} from "preact";
import {useRef} from "preact/hooks";
import {QuestionField} from "../../import/questions";
import {describeRemark} from "../../import/remarks";
import type {Asked} from "../../import/source";
import {t} from "../../texts";
import "../../texts/en/import";
import type {SheetChoices} from "../requests";
import {type SheetProps, changeColumn, chooseHeader} from "./choices";

/** A sheet can have a question about the key or the type of several columns, or several rows. */
const identify = ({option, remark}: Asked): string =>
  ["key", "type", "omit-rows"].includes(option)
    ? `${option} ${remark.column ?? String(remark.params.row)}`
    : option;

/** The node names the row, and the page asks whether it is a record. */
const withYesAndNo = (question: Asked): Asked => {
  if (!["omit-rows", "stack"].includes(question.option)) return question;
  const examples = question.option === "stack" ? [] : question.choices[0].examples;
  return {
    ...question,
    choices: [
      {value: "no", examples: []},
      {value: "yes", examples},
    ],
  };
};

function chooseRow(chosen: SheetChoices, row: number, isRecord: boolean): SheetChoices {
  const set = (rows: number[] = [], has: boolean): number[] => [
    ...rows.filter((one) => one !== row),
    ...(has ? [row] : []),
  ];
  return {
    ...chosen,
    keep_rows: set(chosen.keep_rows, isRecord),
    omit_rows: set(chosen.omit_rows, !isRecord),
  };
}

function nameAnswer({option, remark, choices}: Asked, value: string): string {
  const names: Record<string, string> = t.import.choices;
  if (["range", "key", "type", "join", "stack", "omit-rows"].includes(option))
    return value === choices[0].value ? t.common.no : t.common.yes;
  if (option !== "header-row") return names[value] ?? value;
  if (remark.code === "rival_headers") return `${t.import.row} ${value}`;
  return value === "none" ? t.designer.isRecord : t.designer.isHeader;
}

/** The form under "Adjust" can answer most questions too. */
function findAnswer({option, remark, answer}: Asked, chosen: SheetChoices): string | undefined {
  const column = chosen.columns.find(({index}) => index === remark.column);
  if (option === "header-row") return chosen.no_header ? "none" : chosen.header_row?.toString();
  if (option === "range") return chosen.range;
  if (option === "type") return column?.type;
  if (option !== "key") return answer;
  if (column?.key || chosen.number === false) return "yes";
  return chosen.number ? "no" : undefined;
}

function applyAnswer({option, remark}: Asked, value: string, chosen: SheetChoices): SheetChoices {
  const index = remark.column!;
  const isYes = value === "yes";
  if (option === "header-row") return chooseHeader(chosen, value);
  if (option === "join" || option === "stack") return {...chosen, [option]: isYes};
  if (option === "omit-rows") return chooseRow(chosen, Number(remark.params.row), isYes);
  if (option === "type") return changeColumn(chosen, {index, type: value});
  if (option === "key")
    return changeColumn({...chosen, number: !isYes}, {index, key: isYes || undefined});
  return {...chosen, [option.replace("-", "_")]: value};
}

/** The node no longer asks what is answered, but the user may change an answer. */
export function Questions({sheet, chosen, onChange, onEncoding}: SheetProps): JSX.Element {
  const asked = useRef(new Map<string, Asked>()).current;
  const present = sheet.questions.map(identify);
  for (const question of sheet.questions.map(withYesAndNo))
    asked.set(identify(question), {...question, answer: asked.get(identify(question))?.answer});
  for (const [id, question] of asked) {
    question.answer = findAnswer(question, chosen);
    if (!question.answer && !present.includes(id)) asked.delete(id);
  }
  function choose(question: Asked, value: string): void {
    question.answer = value;
    if (question.option === "encoding") onEncoding(value);
    else onChange(applyAnswer(question, value, chosen));
  }
  return (
    <>
      {[...asked].map(([id, question]) => (
        <QuestionField
          key={id}
          question={question}
          name={`${sheet.name} ${id}`}
          legend={describeRemark(question.remark)}
          nameOf={(value) => nameAnswer(question, value)}
          onChoose={(value) => choose(question, value)}
        />
      ))}
    </>
  );
}
