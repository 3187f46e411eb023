// SPDX-License-Identifier: Apache-2.0
// The form that sets the filter of one column.
import {type Signal, useSignal} from "@preact/signals";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {Draft} from "../forms/draft";
import {Field, Part} from "../forms/fields";
import {resolveNames} from "../forms/typed_names";
import type {Column} from "../registers/columns";
import {showValue} from "../registers/titles";
import {memberOf} from "../state/descriptions";
import {listDistinct} from "../state/distinct_texts";
import type {Filter} from "../state/list_views";
import {organisations} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {t} from "../texts";
import "../texts/en/register";
import {showDirections} from "../texts/format";
import {compareTexts, fold} from "../texts/unicode";
import {SearchField} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {Value} from "../widgets/untyped_value";
import {NotSearched} from "../widgets/values";
import {type Condition, listConditions} from "./filters";

const OFFERED_MAX = 40;
const PAGES_MAX = 4;

type Offer = {values: unknown[]; isComplete: boolean; undecided?: number};

function listFixedValues({declared, choices, isOwner}: Column): unknown[] | undefined {
  if (isOwner) return [...organisations.value.keys()];
  return declared.kind === "bool" ? [true, false] : choices;
}

/** Returns values that records have.  A large collection has more, which a search finds. */
async function readValues(
  {name, scope, isDerived}: Column,
  q: string,
  signal: AbortSignal,
): Promise<Offer> {
  // The search of the node covers only stored values.
  if (!q || isDerived) {
    const {texts, isComplete} = await listDistinct(scope.name, name, signal, PAGES_MAX);
    return {values: [...texts].filter((text) => fold(text).includes(fold(q))), isComplete};
  }
  const {records, next, undecided} = await listRecords(scope.name, {q, limit: 200, signal});
  const texts = records
    .map(({value}) => memberOf(value, name))
    .filter((text): text is string => typeof text === "string" && fold(text).includes(fold(q)));
  return {values: [...new Set(texts)].sort(compareTexts), isComplete: !next, undecided};
}

function ValueChoice({column, ticked}: {column: Column; ticked: Signal<unknown[]>}): VNode {
  const [q, setQ] = useState("");
  const fixed = listFixedValues(column);
  const offer = useQuery(
    [],
    async (signal): Promise<Offer> =>
      fixed ? {values: fixed, isComplete: true} : readValues(column, q.trim(), signal),
    [q.trim()],
  );
  const toggle = (value: unknown): unknown =>
    (ticked.value = ticked.value.includes(value)
      ? ticked.value.filter((other) => other !== value)
      : [...ticked.value, value]);
  return (
    <fieldset class="values">
      <legend>{t.register.values}</legend>
      {!fixed && <SearchField label={t.common.search} value={q} onInput={setQ} />}
      <Loaded query={offer}>
        {({values, isComplete, undecided}) => (
          <>
            {[
              ...new Set([...values.slice(0, fixed ? Infinity : OFFERED_MAX), ...ticked.value]),
            ].map((value) => (
              <label class="tickbox" key={value}>
                <input
                  type="checkbox"
                  checked={ticked.value.includes(value)}
                  onChange={() => toggle(value)}
                />
                {fixed ? (
                  <bdi>{showDirections(showValue(column, value))}</bdi>
                ) : (
                  <Value value={value} />
                )}
              </label>
            ))}
            {column.isPrivate && <NotSearched count={undecided} />}
            {!fixed && (!isComplete || values.length > OFFERED_MAX) && (
              <p class="hint">{t.register.searchForOthers}</p>
            )}
          </>
        )}
      </Loaded>
    </fieldset>
  );
}

type Entry = {column: Column; condition: Condition; from: Draft; to: Draft; refers: Draft};

function startEntry(column: Column, {from, to, refers, isEmpty}: Partial<Filter> = {}): Entry {
  const {name, path, scope, declared, target, isPrivate} = column;
  const kind = declared.kind !== "any" ? declared.kind : target ? "string" : "int";
  // A bound can lie outside the limits of the column.
  const type = {
    kind,
    decimals: declared.decimals,
    target: declared.target,
    presumed: declared.presumed,
  };
  const make = (value: unknown, isOptional: boolean): Draft =>
    new Draft(type, value, {name, path, scope, isOptional, isPrivate});
  const usual = (from ?? to) === undefined ? listConditions(column)[0] : "range";
  const condition = isEmpty === undefined ? usual : isEmpty ? "empty" : "notEmpty";
  return {
    column,
    condition,
    from: make(from, true),
    to: make(to, true),
    refers: make(refers, false),
  };
}

/** Returns nothing if a field shows a fault. */
function readEntry(
  {column, condition, from, to, refers}: Entry,
  oneOf: unknown[],
): Filter | undefined {
  const filter = {member: column.name};
  switch (condition) {
    case "range":
      if (!from.validate() || !to.validate()) return;
      if (from.value !== undefined || to.value !== undefined)
        return {...filter, from: from.value, to: to.value};
      from.showFault(t.register.enterLimit);
      return;
    case "refers":
      return refers.validate() ? {...filter, refers: String(refers.value)} : undefined;
    case "oneOf":
      if (!oneOf.length) throw new Error(t.records.nothingTicked);
      return {...filter, oneOf};
    default:
      return {...filter, isEmpty: condition === "empty"};
  }
}

type FilterSheetProps = {
  columns: Column[];
  first: Column;
  filters: Filter[];
  onApply: (filter: Filter) => void;
};

export function FilterSheet({columns, first, filters, onApply}: FilterSheetProps): VNode {
  const findFilter = ({name}: Column): Filter | undefined =>
    filters.find(({member}) => member === name);
  const [entry, setEntry] = useState(() => startEntry(first, findFilter(first)));
  const ticked = useSignal(findFilter(first)?.oneOf ?? []);
  const {column, condition} = entry;
  function choose(other: Column): void {
    ticked.value = findFilter(other)?.oneOf ?? [];
    setEntry(startEntry(other, findFilter(other)));
  }
  async function submit(): Promise<boolean> {
    if (condition === "refers") await resolveNames(entry.refers);
    const filter = readEntry(entry, ticked.value);
    if (filter) onApply(filter);
    return !!filter;
  }
  return (
    <Sheet title={t.register.filter} action={t.register.apply} onSubmit={submit}>
      <Field label={t.register.column}>
        {(control) => (
          <select
            {...control}
            value={column.name}
            onChange={(event) => choose(columns[event.currentTarget.selectedIndex])}
          >
            {columns.map(({name, label}) => (
              <option value={name}>{label}</option>
            ))}
          </select>
        )}
      </Field>
      <Field label={t.register.condition}>
        {(control) => (
          <select
            {...control}
            value={condition}
            onChange={(event) =>
              setEntry({...entry, condition: event.currentTarget.value as Condition})
            }
          >
            {listConditions(column).map((one) => (
              <option value={one}>{t.register.conditions[one]}</option>
            ))}
          </select>
        )}
      </Field>
      {condition === "range" && (
        <>
          <Part key={entry.from.id} draft={entry.from} label={t.register.from} />
          <Part key={entry.to.id} draft={entry.to} label={t.register.to} />
        </>
      )}
      {condition === "refers" && (
        <Part key={entry.refers.id} draft={entry.refers} label={t.register.record} />
      )}
      {condition === "oneOf" && <ValueChoice key={column.name} column={column} ticked={ticked} />}
    </Sheet>
  );
}
