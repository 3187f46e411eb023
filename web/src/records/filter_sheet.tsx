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
import {type Condition, TODAY, listConditions, listPublicConditions} from "./filters";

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

const BOUNDS = ["from", "to"] as const;
type Bound = (typeof BOUNDS)[number];
type Entry = {
  column: Column;
  condition: Condition;
  from: Draft;
  to: Draft;
  refers: Draft;
  /** These bounds are the day on which the button runs. */
  today: Bound[];
};

function startEntry(column: Column, offered: Condition[], filter: Partial<Filter> = {}): Entry {
  const {from, to, refers, isEmpty} = filter;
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
    new Draft(type, value === TODAY ? undefined : value, {
      name,
      path,
      scope,
      isOptional,
      isPrivate,
    });
  const usual = (from ?? to) === undefined ? offered[0] : "range";
  const condition = isEmpty === undefined ? usual : isEmpty ? "empty" : "notEmpty";
  return {
    column,
    condition,
    from: make(from, true),
    to: make(to, true),
    refers: make(refers, false),
    today: BOUNDS.filter((bound) => filter[bound] === TODAY),
  };
}

/** A bound of a time means the whole day or minute that was typed. */
function widenBounds({text: from}: Draft, {text: to}: Draft): void {
  const isDay = (text: string): boolean => text.trim() !== "" && !text.includes(":");
  if (isDay(from.value)) from.value = `${from.value.trim()} 00:00`;
  if (isDay(to.value)) to.value = `${to.value.trim()} 23:59`;
  to.value = to.value.replace(/([ T]\d?\d:\d\d)(?= |Z|$)/, "$1:59");
}

/** Returns nothing if a field shows a fault. */
function readEntry(
  {column, condition, from, to, refers, today}: Entry,
  oneOf: unknown[],
): Filter | undefined {
  const filter = {member: column.name};
  switch (condition) {
    case "range":
      if (column.declared.kind === "time") widenBounds(from, to);
      if (!from.validate() || !to.validate()) return;
      if (from.value !== undefined || to.value !== undefined || today.length > 0)
        return {
          ...filter,
          from: from.value,
          to: to.value,
          ...Object.fromEntries(today.map((bound) => [bound, TODAY])),
        };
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
  /** The filter becomes public, and a date can be compared with today. */
  isForButton?: boolean;
  onApply: (filter: Filter) => void;
};

export function FilterSheet({
  columns,
  first,
  filters,
  isForButton,
  onApply,
}: FilterSheetProps): VNode {
  const listOffered = isForButton ? listPublicConditions : listConditions;
  const findFilter = ({name}: Column): Filter | undefined =>
    filters.find(({member}) => member === name);
  const [entry, setEntry] = useState(() =>
    startEntry(first, listOffered(first), findFilter(first)),
  );
  const ticked = useSignal(findFilter(first)?.oneOf ?? []);
  const {column, condition} = entry;
  function choose(other: Column): void {
    ticked.value = findFilter(other)?.oneOf ?? [];
    setEntry(startEntry(other, listOffered(other), findFilter(other)));
  }
  function toggleToday(bound: Bound): void {
    const others = entry.today.filter((one) => one !== bound);
    setEntry({...entry, today: others.length < entry.today.length ? others : [...others, bound]});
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
            {listOffered(column).map((one) => (
              <option value={one}>{t.register.conditions[one]}</option>
            ))}
          </select>
        )}
      </Field>
      {condition === "range" &&
        BOUNDS.map((bound) => (
          <>
            {!entry.today.includes(bound) && (
              <Part key={entry[bound].id} draft={entry[bound]} label={t.register[bound]} />
            )}
            {isForButton && column.kind === "date" && (
              <label class="tickbox">
                <input
                  type="checkbox"
                  checked={entry.today.includes(bound)}
                  onChange={() => toggleToday(bound)}
                />
                {t.register[bound]} {t.register.today(0)}
              </label>
            )}
          </>
        ))}
      {condition === "refers" && (
        <Part key={entry.refers.id} draft={entry.refers} label={t.register.record} />
      )}
      {condition === "oneOf" && <ValueChoice key={column.name} column={column} ticked={ticked} />}
    </Sheet>
  );
}
