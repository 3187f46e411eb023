// SPDX-License-Identifier: Apache-2.0
// The columns of a table of any collection, and the user's choice of them.
import {isSealed} from "jotchain/disclosures";
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {type Column, isForPeople, isSignOff, isTechnical} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {isReadable} from "../registers/derived";
import {findHolder} from "../registers/derived_values";
import {columnOf, isReplaced} from "../registers/served_columns";
import {isSimple, isStoredAsText} from "../registers/served_types";
import {type Titles, readTitles} from "../registers/titles";
import {applyStates} from "../state/cells";
import {describeCollection, memberOf} from "../state/descriptions";
import {network} from "../state/network";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/register";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import type {TableColumn} from "../ui/table";
import {Sheet} from "../widgets/sheet";
import {Value} from "../widgets/untyped_value";
import {RecordBadge} from "../widgets/values";
import {ColumnValue} from "./column_value";
import {membersOf} from "./differences";
import {UnsignedMark} from "./findings";
import {SignOffCell} from "./sign_offs";

export type TitledRow = Row<unknown> & {titles?: Titles};
/** `column` is that of the register.  An undeclared key has none. */
export type GridColumn = TableColumn<unknown> & {column?: Column};

const storageKey = (collection: string): string =>
  `hidden-columns ${network.value.id} ${collection}`;

/** The browser keeps the hidden columns, so that a new column appears by itself. */
const listHidden = (collection: string): string[] | undefined =>
  localStorage.getItem(storageKey(collection))?.split(" ");

function isShown(column: Column): boolean {
  const {name, scope} = column;
  const chosen = listHidden(scope.name);
  if (!chosen) return !isTechnical(column);
  return !chosen.some(
    (hidden) => name === (isReplaced(scope.name, hidden) ? hidden : columnOf(scope.name, hidden)),
  );
}

/** The first column leads to the record, so it is a part of the key, and is always shown. */
function nameOfFirst(collection: string, leftOut?: string): string {
  const {key} = describeCollection(collection);
  return key.find((name) => name !== leftOut) ?? key[0] ?? "id";
}

const listOthers = (columns: Column[], first: string): Column[] =>
  columns.filter((column) => column.name !== first && isForPeople(column) && !isConcealed(column));

export function rememberColumns(collection: string, columns: Column[], shown: string[]): void {
  const hidden = listOthers(columns, nameOfFirst(collection))
    .map(({name}) => name)
    .filter((name) => !shown.includes(name));
  if (hidden.length > 0 || columns.some(isTechnical))
    localStorage.setItem(storageKey(collection), hidden.join(" "));
  else localStorage.removeItem(storageKey(collection));
}

function Cell({column, row}: {column: Column; row: TitledRow}): VNode {
  if (isSignOff(column))
    return (
      <div class="cell">
        <SignOffCell name={column.name} row={row} />
      </div>
    );
  const holder = findHolder(column, {...row, value: applyStates(row.value, row)});
  const value = membersOf(holder).get(column.name);
  const isCounted =
    column.scope.isDescribed &&
    column.parts.length > 0 &&
    Array.isArray(value) &&
    value.length > 0 &&
    !isSealed(value);
  return (
    <div class="cell">
      {isCounted ? (
        <span class="under">{t.register.entries(value.length)}</span>
      ) : (
        <ColumnValue column={column} value={value} titles={row.titles} />
      )}
      <UnsignedMark name={column.name} signatures={row.sign_offs} />
    </div>
  );
}

function makeFirstColumn(
  collection: string,
  linkOf: (key: string) => string,
  first?: Column,
): GridColumn {
  const {key: parts} = describeCollection(collection);
  const isByKey = !first || (parts.length === 1 && isStoredAsText(first.declared));
  return {
    column: first,
    title: first?.label ?? labelOf("id"),
    sort: isByKey ? "" : first.name,
    cell: ({key, value, height, titles}: TitledRow) => (
      <div class="cell">
        <a href={linkOf(key)}>
          {!first ? (
            <Value value={key} />
          ) : (
            <ColumnValue
              column={first}
              value={memberOf(value, first.name) ?? key}
              titles={titles}
              isPlain
            />
          )}
        </a>{" "}
        <RecordBadge collection={collection} id={key} height={height} />
      </div>
    ),
  };
}

type ColumnOptions = {
  /** A column that is the same in all rows. */
  leftOut?: string;
  /** The columns in their order, in place of those that the browser remembers. */
  shown?: string[];
  linkOf?: (key: string) => string;
};

export function makeColumns(
  collection: string,
  columns: Column[],
  options: ColumnOptions = {},
): GridColumn[] {
  const {leftOut, linkOf = (key: string): string => linkToRecord(collection, key)} = options;
  const name = nameOfFirst(collection, leftOut);
  const first = columns.find((one) => one.name === name && one.scope.isDescribed);
  const others = listOthers(columns, name).filter((one) => one.name !== leftOut);
  const shown = !options.shown
    ? others.filter(isShown)
    : [...new Set(options.shown)].flatMap((wanted) => others.filter((one) => one.name === wanted));
  const firstColumn = makeFirstColumn(collection, linkOf, first);
  return [
    firstColumn,
    ...shown.map((column): GridColumn => {
      const isSortable = isSimple(column) || column.kind === "any";
      const {cellClass} = column.type;
      return {
        column,
        title: column.label,
        class: column.isList && cellClass !== "prose" ? undefined : cellClass,
        sort: isSortable && isReadable(column) ? column.name : undefined,
        cell: (row) => <Cell column={column} row={row} />,
      };
    }),
  ];
}

/** Gives the rows the titles that their cells show in place of keys. */
export async function addTitles(
  columns: Column[],
  rows: Row<unknown>[],
  signal: AbortSignal,
  options: {at?: number; kept?: Titles} = {},
): Promise<TitledRow[]> {
  const titles = await readTitles(
    columns,
    rows.map(({value}) => value),
    {...options, signal},
  );
  return rows.map((row): TitledRow => ({...row, titles}));
}

export const listShownNames = (columns: GridColumn[]): string[] =>
  columns.slice(1).flatMap(({column}) => column?.name ?? []);

type SheetProps = {
  collection: string;
  columns: Column[];
  /** The names of the columns that are shown at first. */
  first: string[];
  /** The choice also holds at the next visit. */
  isRemembered: boolean;
  onChange: (shown: string[]) => void;
};

export function ColumnsSheet({collection, columns, isRemembered, ...props}: SheetProps): VNode {
  const [shown, setShown] = useState(props.first);
  const others = listOthers(columns, nameOfFirst(collection));
  const names = others.map(({name}) => name);
  function choose(chosen: string[]): void {
    setShown(chosen);
    props.onChange(chosen);
  }
  const toggle = (name: string): void =>
    choose(names.filter((one) => shown.includes(one) !== (one === name)));
  return (
    <Sheet title={t.register.columns}>
      <fieldset>
        <legend>{t.register.whichColumns}</legend>
        {isRemembered && <p class="hint">{t.register.remembered}</p>}
        {others.map(({name, label}) => (
          <label class="tickbox" key={name}>
            <input type="checkbox" checked={shown.includes(name)} onChange={() => toggle(name)} />
            {label}
          </label>
        ))}
      </fieldset>
      <Button onClick={() => choose(names)}>{t.register.allColumns}</Button>
    </Sheet>
  );
}
