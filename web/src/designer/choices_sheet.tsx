// SPDX-License-Identifier: Apache-2.0
// Renames, colours, retires and adds the choices of a column.  None of this changes a record.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {COLOURS} from "../registers/choice_colours";
import type {Column} from "../registers/columns";
import {hasSteps} from "../registers/rights";
import {colourChoice, labelChoice} from "../registers/scope";
import {isRetiredChoice} from "../registers/served_columns";
import {language, t} from "../texts";
import {Note} from "../ui/basics";
import {ChangeSheet, type ColumnProps} from "./change_sheet";
import {nameColumn} from "./columns";
import {ChoicesField} from "./controls";
import type {Edit} from "./requests";

type Choice = {value: string; label: string; colour: string; isOffered: boolean};

function listChoices({name, path, scope, choices = []}: Column): Choice[] {
  return choices.map((value) => ({
    value,
    label: labelChoice(scope, path, value),
    colour: colourChoice(scope, path, value) ?? "",
    isOffered: !isRetiredChoice(scope.name, name, value),
  }));
}

/** Choices are added before others are retired, because a column must always offer one. */
function listEdits(column: Column, before: Choice[], after: Choice[], lines: string[]): Edit[] {
  const about = nameColumn(column);
  const switched = after.filter(({isOffered}, at) => isOffered !== before[at].isOffered);
  const choices = [
    ...switched.filter(({isOffered}) => isOffered).map(({value}) => value),
    ...lines.filter((line) => line.trim()),
  ];
  const edits: Edit[] = [];
  for (const [at, {value, label}] of after.entries())
    if (label !== before[at].label)
      edits.push({...about, verb: "rename_choice", value, label, language: language.value});
  for (const [at, {value, colour}] of after.entries())
    if (colour !== before[at].colour)
      edits.push({...about, verb: "colour_choice", value, label: colour});
  if (choices.length > 0) edits.push({...about, verb: "add_choice", choices});
  for (const {value, isOffered} of switched)
    if (!isOffered) edits.push({...about, verb: "retire_choice", value});
  return edits;
}

export function ChoicesSheet({basis, column}: ColumnProps): JSX.Element {
  const [before] = useState(() => listChoices(column));
  const [choices, setChoices] = useState(before);
  const [lines, setLines] = useState<string[]>([]);
  const change = (at: number, part: Partial<Choice>): void =>
    setChoices(choices.with(at, {...choices[at], ...part}));
  const words = t.column;
  return (
    <ChangeSheet basis={basis} edits={listEdits(column, before, choices, lines)}>
      <ul class="choices">
        {choices.map(({value, label, colour, isOffered}, at) => (
          <li key={value}>
            <input
              dir="auto"
              aria-label={words.choice(before[at].label)}
              value={label}
              onInput={({currentTarget}) => change(at, {label: currentTarget.value})}
            />
            <select
              class={colour && "choice"}
              data-colour={colour}
              aria-label={words.colourOf(before[at].label)}
              value={colour}
              onChange={({currentTarget}) => change(at, {colour: currentTarget.value})}
            >
              <option value="">{words.anyColour}</option>
              {COLOURS.map((one) => (
                <option key={one} value={one}>
                  {words.colours[one]}
                </option>
              ))}
            </select>
            <label class="tickbox">
              <input
                type="checkbox"
                aria-label={`${words.offered}: ${before[at].label}`}
                checked={isOffered}
                onChange={() => change(at, {isOffered: !isOffered})}
              />
              {words.offered}
            </label>
          </li>
        ))}
      </ul>
      <ChoicesField label={words.newChoices} value={lines} onChange={setLines} />
      {hasSteps(basis.collection, column.name) && lines.some((line) => line.trim()) && (
        <Note kind="warn" title={words.needsStep} />
      )}
      <p class="hint">{words.choicesStay}</p>
    </ChangeSheet>
  );
}
