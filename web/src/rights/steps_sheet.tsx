// SPDX-License-Identifier: Apache-2.0
// The dialogs for the steps of a status.  A private column or a text is converted first.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {ChangeSheet, type ColumnProps} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import {canBePublicChoice, listDeclaredColumns, nameColumn} from "../designer/columns";
import {type Option, SelectField, TextField, Tick} from "../designer/controls";
import {ConversionNote} from "../designer/conversion/conversion_note";
import {ConversionSheet} from "../designer/conversion/conversion_sheet";
import type {Edit} from "../designer/requests";
import {toRoleName} from "../members/role_name";
import {isPowerful, listUsedRoles} from "../members/roles";
import {labelState, readTableRights} from "../members/table_rights";
import {describePermanence} from "../registers/audience";
import type {Column} from "../registers/columns";
import {findColumn, listReplaced} from "../registers/served_columns";
import {textOf} from "../state/descriptions";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {closeDialog, showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {Ticks} from "./ticks";

type Step = {from: string; to: string; label: string; roles: string[]; reason: boolean};

/** Among the roles of a step, it means the one whose name the user is typing. */
const NEW_ROLE = "+";

const hasSameStates = (a: Step, b: Step): boolean => a.from === b.from && a.to === b.to;

/** A role that is kept to some records has a statement of its own, but takes the same step. */
function listSteps({scope, name}: Column): Step[] {
  const declared = readTableRights(scope.name)
    .steps.filter(({column}) => column === name)
    .flatMap(({from, to, name: label, roles, needs_reason: reason}) =>
      from.map((state) => ({from: state, to, label, roles, reason})),
    );
  const steps: Step[] = [];
  for (const step of declared) {
    const same = steps.find(
      (one) => hasSameStates(one, step) && one.label === step.label && one.reason === step.reason,
    );
    if (same) same.roles = [...same.roles, ...step.roles];
    else steps.push(step);
  }
  return steps;
}

/** The removals come last, because a column without steps loses the rights that belong to them. */
function planStepEdits(column: Column, before: Step[], after: Step[]): Edit[] {
  const known = new Set(before.map((step) => JSON.stringify(step)));
  const subject = nameColumn(column);
  const edits: Edit[] = [];
  for (const step of after)
    if (!known.has(JSON.stringify(step))) edits.push({...subject, verb: "set_step", ...step});
  for (const step of before)
    if (!after.some((one) => hasSameStates(one, step)))
      edits.push({...subject, verb: "remove_step", from: step.from, to: step.to});
  return edits;
}

type StepProps = {states: Option[]; roles: Option[]; step: Step; onChange: (step: Step) => void};

function StepFields({states, roles, step, onChange}: StepProps): JSX.Element {
  const words = t.rights.step;
  return (
    <>
      <div class="step-states">
        <SelectField
          label={words.from}
          value={step.from}
          options={states}
          onChange={(from) => onChange({...step, from})}
        />
        <SelectField
          label={words.to}
          value={step.to}
          options={[["", ""], ...states]}
          onChange={(to) => onChange({...step, to})}
        />
        <TextField
          label={words.label}
          value={step.label}
          onChange={(label) => onChange({...step, label})}
        />
      </div>
      <Tick
        label={words.reason}
        value={step.reason}
        onChange={(reason) => onChange({...step, reason})}
      />
      <p class="under">{words.roles}</p>
      <Ticks options={roles} value={step.roles} onChange={(to) => onChange({...step, roles: to})} />
    </>
  );
}

function StepsSheet({basis, column}: ColumnProps): JSX.Element {
  const words = t.rights.step;
  const table = basis.collection;
  const choices = column.choices ?? [];
  const [before] = useState(() => ({
    steps: listSteps(column),
    first: textOf(findColumn(table, column.name)?.default) || choices[0],
  }));
  const reason = readTableRights(table).update.some(({needs_reason}) => needs_reason);
  const startStep = (from: string): Step => ({from, to: "", label: "", roles: [], reason});
  const [first, setFirst] = useState(before.first);
  const [steps, setSteps] = useState(before.steps.length > 0 ? before.steps : [startStep(first)]);
  const [typed, setTyped] = useState("");
  const newRole = toRoleName(typed);
  const states = choices.map((one): Option => [one, labelState(table, column.name, one)]);
  const known = [
    ...listUsedRoles().filter((one) => !isPowerful(one)),
    ...before.steps.flatMap((one) => one.roles),
  ];
  const roles = [...new Set(known)].map((one): Option => [one, one]);
  if (newRole && !known.includes(newRole)) roles.push([NEW_ROLE, newRole]);
  const named = steps.map((step) => ({
    ...step,
    roles: step.roles.map((one) => (one === NEW_ROLE ? newRole : one)).filter(Boolean),
  }));
  const edits = planStepEdits(column, before.steps, named);
  if (first !== before.first)
    edits.push({...nameColumn(column), verb: "set_first_state", value: first});
  const changed = named.filter((_, index) => !before.steps.includes(steps[index]));
  const fault = changed.some((step) => !step.to || step.roles.length === 0)
    ? words.incomplete
    : changed.some((step) => named.some((one) => one !== step && hasSameStates(one, step))) &&
      words.repeated;
  return (
    <ChangeSheet basis={basis} edits={fault ? [] : edits}>
      <div class="rights-form">
        <p class="under">{words.meaning(column.label)}</p>
        <div class="step-states">
          <SelectField label={words.first} value={first} options={states} onChange={setFirst} />
          <TextField label={words.newRole} value={typed} onChange={setTyped} />
        </div>
        {steps.map((step, index) => (
          <fieldset class="step">
            <legend>{words.number(index + 1)}</legend>
            <StepFields
              {...{states, roles, step}}
              onChange={(to) => setSteps(steps.with(index, to))}
            />
            <Button
              class="quiet"
              icon="close"
              label={words.remove(index + 1)}
              onClick={() => setSteps(steps.toSpliced(index, 1))}
            />
          </fieldset>
        ))}
        <p class="row">
          <Button
            icon="plus"
            onClick={() => setSteps([...steps, startStep(steps.at(-1)?.to || first)])}
          >
            {words.add}
          </Button>
          <small class="under">{fault}</small>
        </p>
      </div>
    </ChangeSheet>
  );
}

const isReadyForSteps = ({kind, isPrivate}: Column): boolean => kind === "choice" && !isPrivate;

/** The likeliest status comes first. */
export function listStatusColumns(table: string): Column[] {
  const rank = (one: Column): number =>
    4 * Math.sign(listSteps(one).length) +
    2 * Number(/^sta(t|nd)/i.test(one.label)) +
    Number(one.kind === "choice");
  return listDeclaredColumns(table)
    .filter((one) => canBePublicChoice(one))
    .toSorted((a, b) => rank(b) - rank(a));
}

/** A converted column has another name, but the same label. */
async function showSteps(table: string, label: string): Promise<void> {
  const column = listStatusColumns(table).find(
    (one) => one.label === label && isReadyForSteps(one),
  );
  if (!column) return showDialog(<StatusSheet table={table} />);
  closeDialog();
  await showWithSource(t.rights.step.of(label), table, (basis) => (
    <StepsSheet basis={basis} column={column} />
  ));
}

export function StatusSheet({table}: {table: string}): JSX.Element {
  const words = t.rights.step;
  const columns = listStatusColumns(table);
  const [name, setName] = useState("");
  const column = columns.find((one) => one.name === name) ?? columns.at(0);
  const title = words.inTable(labelOf(table));
  if (!column || listReplaced(table).length > 0)
    return (
      <Sheet title={title}>
        <ConversionNote collection={table} />
      </Sheet>
    );
  const showNext = (): Promise<void> => showSteps(table, column.label);
  const submit = async (): Promise<boolean> => {
    if (isReadyForSteps(column)) await showNext();
    else
      showDialog(
        <ConversionSheet
          column={column}
          preset={{type: "choice", public: true}}
          onDone={showNext}
        />,
      );
    return false;
  };
  return (
    <Sheet title={title} action={words.next} onSubmit={submit}>
      <div class="designer small">
        <SelectField
          label={words.column}
          value={column.name}
          options={columns.map((one) => [one.name, one.label])}
          onChange={setName}
        />
        {column.isPrivate && (
          <Note kind="warn" title={words.mustBePublic(column.label)}>
            {words.publicMeans} {describePermanence()}
          </Note>
        )}
        {column.kind !== "choice" && <p class="under">{words.needsChoices}</p>}
      </div>
    </Sheet>
  );
}
