// SPDX-License-Identifier: Apache-2.0
// The conditions of a check, a view or a reading right.  They are in the source, which is public.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import type {Column} from "../registers/columns";
import {labelChoice} from "../registers/scope";
import {isSimple, isStoredAsText} from "../registers/served_types";
import {t} from "../texts";
import {Button, Note} from "../ui/basics";
import {isNumeric} from "./columns";
import {type Option, SelectField, TextField, ValueField} from "./controls";
import type {Condition} from "./requests";

type Props = {
  columns: Column[];
  isCheck: boolean;
  advice?: string;
  /** The column of a new condition. */
  proposed?: Column;
  /** How a new condition compares a date with today. */
  dateRelation?: Condition["op"];
  value: Condition[];
  onChange: (conditions: Condition[]) => void;
};
type RowProps = Pick<Props, "columns" | "isCheck" | "dateRelation"> & {
  condition: Condition;
  onChange: (condition: Condition) => void;
};

const VARIABLES: Record<string, Condition["variable"]> = {
  date: "today",
  wallet: "caller",
  organisation: "organisation",
};

const isAboutPresence = ({op}: Condition): boolean => op === "empty" || op === "not_empty";
export const isCompleteCondition = (one: Condition): boolean =>
  isAboutPresence(one) || !!(one.variable || one.other || one.values?.[0]);

/** The node refuses to compare it with a text, which would be in the source. */
const isSecretText = (column: Column): boolean =>
  column.isPrivate && isStoredAsText(column) && !!column.type.isText && !column.choices;

function listRelations(column: Column): Condition["op"][] {
  if (isSecretText(column) || !isSimple(column) || ["ref", "time"].includes(column.kind))
    return ["not_empty", "empty"];
  return isNumeric(column) || column.kind === "date"
    ? ["le", "lt", "ge", "gt", "eq", "ne", "not_empty", "empty"]
    : ["eq", "ne", "not_empty", "empty"];
}

function startCondition(column: Column, dateRelation?: Condition["op"]): Condition {
  if (column.isPrivate && isNumeric(column)) return {member: column.name, op: "gt", values: ["0"]};
  const op = column.kind === "date" && dateRelation ? dateRelation : listRelations(column)[0];
  return {member: column.name, op, variable: VARIABLES[column.kind]};
}

/** Returns nothing if the user can enter any value. */
function listValues(column: Column): Option[] | undefined {
  const {choices, scope, path, isPrivate} = column;
  if (isPrivate && isNumeric(column) && !column.isDerived) return [["0", "0"]];
  return choices?.map((one) => [one, labelChoice(scope, path, one)]);
}

export const startConditions = (columns: Column[], dateRelation?: Condition["op"]): Condition[] =>
  columns
    .filter(({isPrivate}) => !isPrivate)
    .slice(-1)
    .map((column) => startCondition(column, dateRelation));

/** A view counts days.  They include each possible leap day, so that no period ends early. */
const countDaysBack = (years: string): number => -Math.ceil(Number(years) * 365.25) || 0;

function YearsField({
  days,
  onChange,
}: {
  days?: number;
  onChange: (days: number) => void;
}): JSX.Element {
  const [years, setYears] = useState("");
  return (
    <TextField
      label={t.designer.condition.years}
      type="number"
      value={countDaysBack(years) === days ? years : ""}
      onChange={(text) => {
        setYears(text);
        onChange(countDaysBack(text));
      }}
    />
  );
}

function ConditionFields(props: RowProps): JSX.Element {
  const {columns, isCheck, dateRelation, condition, onChange} = props;
  const {member, op, variable, other} = condition;
  const words = t.designer.condition;
  const column = columns.find(({name}) => name === member);
  // Only a source can have such a condition.
  if (!column || op === "in")
    return (
      <p class="field">
        {column?.label ?? member} {words.relations[op]} {condition.values?.join(", ")}
      </p>
    );
  const own = VARIABLES[column.kind];
  const names: Record<string, string> = words.variables;
  const comparable = columns.filter(
    (one) =>
      isCheck &&
      one !== column &&
      (one.kind === column.kind || (isNumeric(one) && isNumeric(column))),
  );
  const operands: Option[] = [
    ...(own && (own !== "today" || column.isPrivate) ? [] : [["", words.aValue] as Option]),
    ...(own ? [[own, names[own]] as Option] : []),
    ...comparable.map(({name, label}): Option => [`.${name}`, label]),
  ];
  const compares = !isAboutPresence(condition);
  return (
    <>
      <SelectField
        label={words.column}
        value={member}
        options={columns.map(({name, label}) => [name, label])}
        onChange={(name) =>
          onChange(
            startCondition(
              columns.find((one) => one.name === name)!,
              dateRelation,
            ),
          )
        }
      />
      <SelectField
        label={words.relation}
        value={op}
        options={[...new Set([...listRelations(column), op])].map((one) => [
          one,
          words.relations[one],
        ])}
        onChange={(chosen) => onChange({...condition, op: chosen as Condition["op"]})}
      />
      {compares && (own || operands.length > 1) && (
        <SelectField
          label={words.operand}
          value={other ? `.${other}` : variable}
          options={operands}
          onChange={(chosen) =>
            onChange({
              member,
              op,
              ...(chosen.startsWith(".")
                ? {other: chosen.slice(1)}
                : chosen && {variable: chosen as Condition["variable"]}),
            })
          }
        />
      )}
      {compares && variable === "today" && (
        <TextField
          label={words.days}
          type="number"
          placeholder="0"
          value={condition.days ? String(condition.days) : ""}
          onChange={(days) => onChange({...condition, days: Math.trunc(Number(days)) || 0})}
        />
      )}
      {compares && variable === "today" && (
        <YearsField days={condition.days} onChange={(days) => onChange({...condition, days})} />
      )}
      {compares && !variable && !other && (
        <ValueField
          label={words.value}
          kind={column.kind}
          choices={listValues(column)}
          value={condition.values?.[0]}
          onChange={(text) => onChange({...condition, values: [text]})}
        />
      )}
    </>
  );
}

export function Conditions({
  columns,
  isCheck,
  advice,
  proposed,
  dateRelation,
  value,
  onChange,
}: Props): JSX.Element {
  const open = columns.filter(({isPrivate}) => !isPrivate || !isCheck);
  const words = t.designer.condition;
  const secret = open.find(
    (one) => isSecretText(one) && !one.isDerived && value.some(({member}) => member === one.name),
  );
  return (
    <>
      {value.map((condition, index) => (
        <div class="row condition" role="group" aria-label={words.number(index + 1)}>
          <ConditionFields
            columns={open}
            isCheck={isCheck}
            dateRelation={dateRelation}
            condition={condition}
            onChange={(changed) => onChange(value.with(index, changed))}
          />
          <Button
            class="quiet"
            icon="close"
            label={words.remove(index + 1)}
            onClick={() => onChange(value.toSpliced(index, 1))}
          />
        </div>
      ))}
      {secret && (
        <Note kind="lock" title={words.secretText(secret.label)}>
          {words.makeChoice}
        </Note>
      )}
      <p class="row">
        <Button
          icon="plus"
          onClick={() =>
            onChange([...value, ...startConditions(proposed ? [proposed] : open, dateRelation)])
          }
        >
          {words.add}
        </Button>
        <small class="under">{advice ?? (isCheck ? words.onlyPublic : words.noSecrets)}</small>
      </p>
    </>
  );
}
