// SPDX-License-Identifier: Apache-2.0
// What becomes of one sheet.  A control shows the user's choice at once, or else the proposal.
import type {JSX} from "preact";
import {useRef} from "preact/hooks";
import {QuestionField} from "../import/questions";
import {describeRemark} from "../import/remarks";
import type {Asked} from "../import/source";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Note} from "../ui/basics";
import type {Column, ColumnChoices, Sheet, SheetChoices} from "./requests";

const NOTES_MAX = 3;

type Props = {
  sheet: Sheet; sheets: Sheet[]; chosen: SheetChoices;
  onChange: (chosen: SheetChoices) => void; onEncoding: (encoding: string) => void;
};

export const nameColumn = (column: Column, index: number): string =>
  column.label || t.import.column(index + 1);

export function nameType(type: string, nameTarget: (target: string) => string): string {
  const [kind, target] = type.split(":");
  const names: Record<string, string> = t.designer.types;
  return kind === "ref" ? t.designer.refersTo(nameTarget(target)) : names[kind];
}

function changeColumn(chosen: SheetChoices, change: ColumnChoices): SheetChoices {
  const before = chosen.columns.find(({index}) => index === change.index);
  return {...chosen,
    columns: [...chosen.columns.filter((one) => one !== before), {...before, ...change}]};
}

function ColumnRow({sheet, sheets, chosen, onChange, index}: Props & {index: number}): JSX.Element {
  const proposed = sheet.columns[index];
  const column = {...proposed, ...chosen.columns.find((one) => one.index === index)};
  const name = nameColumn(proposed, index);
  const type = column.types.find((one) => one.type === column.type) ??
    column.types.find((one) => one.type === proposed.type)!;
  const mustBePublic = proposed.key || type.type.startsWith("ref");
  const change = (part: Partial<ColumnChoices>): void =>
    onChange(changeColumn(chosen, {index, ...part}));
  // The node proposes a key only if no column is chosen, so the first choice names all its parts.
  const changeKey = (key: boolean): void => onChange(changeColumn(
    chosen.columns.some((one) => one.key) ? chosen : sheet.columns.reduce((all, one, at) =>
      one.key ? changeColumn(all, {index: at, key: true}) : all, chosen),
    {index, key: key || undefined}));
  const tick = (title: string, isTicked: boolean, onTick: (to: boolean) => void, isFixed = false) =>
    <td data-name={title}>
      <input type="checkbox" aria-label={`${title}: ${name}`} checked={isTicked} disabled={isFixed}
        onChange={({currentTarget}) => onTick(currentTarget.checked)}/>
    </td>;
  const isOut = column.left_out;
  const lost = type.misfits + (column.optional || proposed.key ? 0 : column.blanks);
  return <tr data-left-out={isOut}>
    <th scope="row">
      <input dir="auto" aria-label={`${t.designer.name}: ${column.header || name}`}
        value={column.label} placeholder={name} disabled={isOut}
        onInput={({currentTarget}) => change({label: currentTarget.value})}/>
    </th>
    <td class="examples" data-name={t.designer.examples}><span>
      {column.examples.map((example, at) => <>{at > 0 && " · "}<bdi>{example}</bdi></>)}
    </span></td>
    <td data-name={t.designer.type}>
      <select aria-label={`${t.designer.type}: ${name}`} value={type.type} disabled={isOut}
        onChange={({currentTarget}) => change({type: currentTarget.value})}>
        {column.types.map((one) => <option key={one.type} value={one.type}>
          {nameType(one.type, (number) => sheets[Number(number) - 1].label)}
        </option>)}
      </select>
      {lost > 0 && !isOut && <small class="error">{t.designer.misfits(formatNumber(lost))}</small>}
    </td>
    {tick(t.designer.key, column.key ?? proposed.key, changeKey, isOut)}
    {tick(t.designer.required, proposed.key || !column.optional, (to) => change({optional: !to}),
      isOut || proposed.key)}
    {tick(t.import.public, !isOut && (mustBePublic || column.public),
      (to) => change({public: to || undefined}), isOut || mustBePublic)}
    {tick(t.import.leaveOut, isOut, (to) => change({left_out: to}))}
  </tr>;
}

/** The node no longer asks what is answered, but the user may change an answer. */
function Questions({sheet, chosen, onChange, onEncoding}: Props): JSX.Element {
  const asked = useRef(new Map<string, Asked>()).current;
  for (const question of sheet.questions)
    asked.set(question.option, {...question, answer: asked.get(question.option)?.answer});
  for (const [option, {answer}] of asked)
    if (!answer && !sheet.questions.some((one) => one.option === option)) asked.delete(option);
  function choose(question: Asked, value: string): void {
    question.answer = value;
    if (question.option === "encoding") onEncoding(value);
    else onChange({...chosen, [question.option.replace("-", "_")]: value});
  }
  const names: Record<string, string> = t.import.choices;
  return <>{[...asked.values()].map((question) =>
    <QuestionField key={question.option} question={question}
      name={`${sheet.name} ${question.option}`}
      legend={describeRemark(question.remark)} nameOf={(value) => names[value] ?? value}
      onChoose={(value) => choose(question, value)}/>)}
  </>;
}

function Columns(props: Props): JSX.Element {
  const {sheet, chosen, onChange} = props;
  const notes = sheet.notes.slice(0, NOTES_MAX).map(({row, remark}) =>
    describeRemark({...remark, params: {row, ...remark.params}}));
  const chooseHeader = ({valueAsNumber: row}: HTMLInputElement): void =>
    onChange({...chosen, columns: [], header_row: Number.isInteger(row) && row > 0 ? row : 0});
  const {designer} = t;
  return <>
    <div class="row">
      <label class="field">{designer.listName}
        <input dir="auto" value={chosen.label ?? sheet.label}
          onInput={({currentTarget}) => onChange({...chosen, label: currentTarget.value})}/>
      </label>
      <label class="field narrow">{t.import.headerRow}
        <input type="number" min={1} defaultValue={sheet.import.header_row}
          onInput={({currentTarget}) => chooseHeader(currentTarget)}/>
      </label>
    </div>
    <Questions {...props}/>
    {notes.length > 0 && <Note kind="warn" title={notes.join(" ")}/>}
    {!sheet.columns.some(({key}) => key) &&
      <Note kind="bad" title={designer.noKey}>{designer.noKeyAdvice}</Note>}
    {sheet.key_faults > 0 &&
      <Note kind="warn" title={designer.keyFaults(formatNumber(sheet.key_faults))}/>}
    <table class="stack grid columns">
      <thead><tr>{[designer.name, designer.examples, designer.type, designer.key, designer.required,
        t.import.public, t.import.leaveOut].map((title) => <th>{title}</th>)}</tr></thead>
      <tbody>{sheet.columns.map((_, index) => <ColumnRow {...props} index={index}/>)}</tbody>
    </table>
  </>;
}

export function SheetForm(props: Props): JSX.Element {
  const {sheet, sheets, chosen, onChange} = props;
  const isLeftOut = chosen.left_out ?? sheet.left_out;
  return <section>
    <header class="row">
      <h2>
        <bdi>{sheet.name || sheet.label}</bdi>{" "}
        {!sheet.left_out && <small class="under">{t.import.rows(formatNumber(sheet.rows))}</small>}
      </h2>
      {sheets.length > 1 && <label class="tickbox">
        <input type="checkbox" checked={isLeftOut}
          onChange={({currentTarget}) => onChange({...chosen, left_out: currentTarget.checked})}/>
        {t.designer.leaveSheetOut}
      </label>}
    </header>
    {!isLeftOut && !sheet.left_out && <Columns {...props}/>}
  </section>;
}
