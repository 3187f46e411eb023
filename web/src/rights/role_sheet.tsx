// SPDX-License-Identifier: Apache-2.0
// The dialogs that make a role, and say what it sees and does in one table.
import type {RegisterCondition, RegisterRight} from "jotchain/api";
import type {ComponentChildren as Children, JSX} from "preact";
import {useState} from "preact/hooks";
import {type ChangeBasis, ChangeSheet} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import {isInitial, listDeclaredColumns} from "../designer/columns";
import {Conditions, isCompleteCondition} from "../designer/conditions";
import {SelectField, TextField, Tick} from "../designer/controls";
import {isRoleName, toRoleName} from "../members/role_name";
import {isPowerful} from "../members/roles";
import {
  type TableRights,
  describeRights,
  listDeclaredTables,
  nameColumns,
  readTableRights,
  selectRights,
} from "../members/table_rights";
import {type Column, isSignOff} from "../registers/columns";
import {listWithPaths} from "../registers/paths";
import {listFirstStates, toRight} from "../registers/rights";
import {isComputed, isReplaced} from "../registers/served_columns";
import {describeCollection, hasPrivate} from "../state/descriptions";
import {isOfEditor} from "../state/editors";
import {t} from "../texts";
import {formatList, labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {closeDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {LimitField, OwnConditions, canLimit} from "./limit_field";
import {Lines} from "./lines";
import {
  type Columns,
  type Reading,
  type RoleChoices,
  hasColumns,
  hasNarrowReading,
  hasOwnConditions,
  listChosen,
  listConditionalRules,
  planRoleEdits,
  toRoleChoices,
} from "./role_choices";
import {Ticks} from "./ticks";
import {listSelfGrants} from "./warnings";

const NO_READING: Reading = {columns: [], where: []};

const toReadingRight = ({columns, where}: Reading): RegisterRight =>
  toRight({
    columns: listChosen(columns),
    where: where.map(({values, ...rest}) => ({...rest, value: values}) as RegisterCondition),
  });

const hasPrivatePart = ({isPrivate, parts}: Column): boolean =>
  isPrivate || parts.some(hasPrivatePart);

const listStoredColumns = (table: string): Column[] =>
  listDeclaredColumns(table).filter(
    (one) => !one.isDerived && !isSignOff(one) && !isReplaced(table, one.name),
  );

const covers = (columns: Columns, name: string): boolean =>
  columns === "all" || columns.includes(name);

/** Other roles probably differ from this one only in the value of their condition. */
function guessTestedColumn(table: string, columns: Column[]): Column {
  const used = listConditionalRules(toRoleChoices(readTableRights(table))).at(0)?.where[0].member;
  return (
    columns.find(({name}) => name === used) ??
    columns.find(({kind}) => kind === "choice") ??
    columns[0]
  );
}

type FieldProps<T> = {table: string; value: T; onChange: (value: T) => void};
type ColumnsProps = Omit<FieldProps<Columns>, "table"> & {all: string; offered: Column[]};

const ColumnTicks = ({all, offered, value, onChange}: ColumnsProps): JSX.Element => (
  <>
    <Tick
      label={all}
      advice={t.rights.alsoLater}
      value={value === "all"}
      onChange={(to) => onChange(to ? "all" : [])}
    />
    {value !== "all" && (
      <Ticks
        options={offered.map(({name, label}) => [name, label])}
        value={value}
        onChange={onChange}
      />
    )}
  </>
);

function ReadingFields({table, value, onChange}: FieldProps<Reading[]>): JSX.Element {
  const words = t.rights;
  const columns = listStoredColumns(table);
  const open = columns.filter((one) => !hasPrivatePart(one)).map(({name}) => name);
  // Unlike a view, a right can compare any column with a value, and a reference with a key.
  const compared = listWithPaths(table, listStoredColumns).map((one) => ({
    ...one,
    isPrivate: false,
    kind: one.kind === "ref" ? "string" : one.kind,
  }));
  const rules = value.length > 0 ? value : [NO_READING];
  return (
    <>
      {rules.map((rule, index) => (
        <fieldset>
          <legend>{index === 0 ? words.sees : words.seesAlso}</legend>
          {index === 0 && <p class="under">{words.everyoneSees(nameColumns(table, open))}</p>}
          <ColumnTicks
            all={words.allPrivate}
            offered={columns.filter(hasPrivatePart)}
            value={rule.columns}
            onChange={(chosen) => onChange(rules.with(index, {...rule, columns: chosen}))}
          />
          {hasColumns(rule.columns) && (
            <Conditions
              columns={compared}
              proposed={guessTestedColumn(table, compared)}
              isCheck={false}
              advice={rule.where.length > 0 ? words.conditionIsPublic : words.inAllRecords}
              value={rule.where}
              onChange={(where) => onChange(rules.with(index, {...rule, where}))}
            />
          )}
          {index === rules.length - 1 && hasColumns(rule.columns) && (
            <Button class="quiet" icon="plus" onClick={() => onChange([...rules, NO_READING])}>
              {words.addReading}
            </Button>
          )}
        </fieldset>
      ))}
    </>
  );
}

function NarrowReading({table, rights}: {table: string; rights: TableRights}): JSX.Element {
  return (
    <fieldset>
      <legend>{t.rights.sees}</legend>
      <p class="under">{t.rights.readsInSource}</p>
      <Lines lines={describeRights(table, {...selectRights(rights, []), read: rights.read}, [])} />
    </fieldset>
  );
}

type WritingProps = FieldProps<RoleChoices> & {children: Children};

function WritingFields({table, value, onChange, children}: WritingProps): JSX.Element {
  const words = t.rights;
  const stepped = [...listFirstStates(table).keys()];
  const fixed = new Set([...describeCollection(table).key, ...stepped]);
  const offered = listStoredColumns(table).filter(
    ({name, isOwner}) =>
      !fixed.has(name) && !isOwner && !isComputed(table, name) && !isInitial(table, name),
  );
  const unseen = offered
    .filter(hasPrivatePart)
    .map(({name}) => name)
    .filter(
      (name) =>
        covers(value.update, name) && !value.read.some(({columns}) => covers(columns, name)),
    );
  const unchanged = offered.map(({name}) => name).filter((name) => !covers(value.update, name));
  const tick = (right: "create" | "delete" | "erase"): JSX.Element => (
    <Tick
      label={words.lines[right]}
      value={value[right]}
      onChange={(to) => onChange({...value, [right]: to})}
    />
  );
  return (
    <>
      <fieldset>
        <legend>{words.changes}</legend>
        {stepped.length > 0 && (
          <p class="under">{words.onlyBySteps(nameColumns(table, stepped))}</p>
        )}
        <ColumnTicks
          all={words.allColumns}
          offered={offered}
          value={value.update}
          onChange={(update) => onChange({...value, update})}
        />
        {unseen.length > 0 && (
          <Note kind="warn" title={words.changesUnseen(nameColumns(table, unseen))}>
            {words.changesUnseenAdvice}
          </Note>
        )}
      </fieldset>
      {children}
      <fieldset>
        <legend>{words.wholeRecords}</legend>
        {listConditionalRules(value).length > 0 && (
          <p class="under">{words.limit.notWholeRecords}</p>
        )}
        {tick("create")}
        {value.create && hasColumns(value.update) && unchanged.length > 0 && (
          <Note kind="warn" title={words.setsAll(nameColumns(table, unchanged))} />
        )}
        {value.create && (
          <Ticks
            options={stepped.map((name) => [
              name,
              words.lines.createsAny(nameColumns(table, [name])),
            ])}
            value={value.anyState}
            onChange={(anyState) => onChange({...value, anyState})}
          />
        )}
        {tick("delete")}
        {hasPrivate(table) && tick("erase")}
      </fieldset>
    </>
  );
}

type RoleProps = {basis: ChangeBasis; role: string; draft?: RoleChoices};

function RoleSheet({basis, role, draft}: RoleProps): JSX.Element {
  const table = basis.collection;
  const [rights] = useState(() => selectRights(readTableRights(table), [role]));
  const before = toRoleChoices(rights);
  const [chosen, setChosen] = useState(draft ?? before);
  const isNarrow = hasNarrowReading(rights);
  const offersLimit =
    !isNarrow &&
    !hasOwnConditions(rights) &&
    listConditionalRules(chosen).length > 0 &&
    (hasColumns(chosen.update) || rights.steps.length > 0);
  const isLimited = isNarrow ? before.isLimited : offersLimit && chosen.isLimited;
  const read = isNarrow ? [] : chosen.read.filter(({columns}) => hasColumns(columns));
  const isComplete = read.every(({where}) => where.every(isCompleteCondition));
  // Only the compiler can tell whether a writing right with a condition keeps to the same records.
  const isPlain =
    !isLimited &&
    (before.isLimited || [...rights.update, ...rights.steps].every((one) => !one.condition));
  const selfGrants = listSelfGrants(table, [role], {
    ...rights,
    read: isPlain && isComplete ? read.map(toReadingRight) : [],
    update: [toRight({columns: listChosen(chosen.update)})],
  });
  const isReady =
    isComplete && selfGrants.length === 0 && (!isLimited || isNarrow || canLimit(table, chosen));
  const edits = isReady ? planRoleEdits(table, role, before, {...chosen, isLimited}) : [];
  return (
    <ChangeSheet basis={basis} edits={edits}>
      <div class="rights-form">
        {isNarrow && <NarrowReading {...{table, rights}} />}
        {!isNarrow && hasPrivate(table) && role && !isPowerful(role) && (
          <ReadingFields
            table={table}
            value={chosen.read}
            onChange={(to) => setChosen({...chosen, read: to})}
          />
        )}
        {selfGrants.length > 0 && (
          <Note kind="bad" title={t.rights.roleSelfGrant(formatList(selfGrants))} />
        )}
        <WritingFields table={table} value={chosen} onChange={setChosen}>
          {hasOwnConditions(rights) && <OwnConditions {...{table, role, rights}} />}
          {offersLimit && (
            <LimitField
              table={table}
              value={chosen}
              onChange={setChosen}
              onReturn={(kept) => void showRoleSheet(role, table, kept)}
            />
          )}
        </WritingFields>
      </div>
    </ChangeSheet>
  );
}

export const titleRights = (role: string, table: string): string =>
  t.rights.ofRole(role || t.rights.everyone, labelOf(table));

export const showRoleSheet = (role: string, table: string, draft?: RoleChoices): Promise<void> =>
  showWithSource(titleRights(role, table), table, (basis) => (
    <RoleSheet basis={basis} role={role} draft={draft} />
  ));

/** A role exists once it has a right. */
export function NewRoleSheet({first}: {first: string}): JSX.Element {
  const words = t.rights;
  const tables = listDeclaredTables().filter((one) => !isOfEditor(one));
  const [name, setName] = useState("");
  const [table, setTable] = useState(first);
  const role = toRoleName(name);
  async function submit(): Promise<boolean> {
    if (!isRoleName(role)) throw new Error(t.members.badRole);
    if (isPowerful(role)) throw new Error(words.takenRole);
    closeDialog();
    await showRoleSheet(role, table);
    return false;
  }
  return (
    <Sheet title={words.newRole} action={words.chooseRights} isBlocked={!role} onSubmit={submit}>
      <div class="designer small">
        <TextField
          label={words.roleName}
          placeholder={words.roleExample}
          value={name}
          onChange={setName}
        />
        <SelectField
          label={words.firstTable}
          value={table}
          options={tables.map((one) => [one, labelOf(one)])}
          onChange={setTable}
        />
      </div>
    </Sheet>
  );
}
