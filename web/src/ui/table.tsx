// SPDX-License-Identifier: Apache-2.0
// A table of rows that are already loaded, with its search field and its pager.
import type {Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {t} from "../texts";
import "../texts/en/forms";
import {formatNumber} from "../texts/format";
import {Button, Icon} from "./basics";

export type TableColumn<V> = {
  title: string;
  cell: (row: Row<V>) => Children;
  /** The member by which the node can sort.  The empty text stands for the key. */
  sort?: string;
  /** Phones do not show a column of the class "wide". */
  class?: string;
};

type SearchProps = {label: string; value: string; onInput: (q: string) => void};

export function SearchField(props: SearchProps): VNode {
  return (
    <label class="search">
      <Icon name="search" />
      <input
        type="search"
        autocomplete="off"
        spellcheck={false}
        maxLength={200}
        value={props.value}
        placeholder={props.label}
        aria-label={props.label}
        onInput={(event) => props.onInput(event.currentTarget.value)}
      />
    </label>
  );
}

type PagerProps = {offset: number; total: number; size: number; onMove: (offset: number) => void};

export function Pager({offset, total, size, onMove}: PagerProps): VNode {
  const [page, pages] = [Math.floor(offset / size) + 1, Math.ceil(total / size)];
  const [first, last, all] = [offset + 1, Math.min(offset + size, total), total].map(formatNumber);
  function goTo(wanted: number): void {
    onMove(size * (Math.max(1, Math.min(pages, Math.floor(wanted) || 1)) - 1));
  }
  return (
    <div class="pages">
      <p role="status">{t.table.range(first, last, all)}</p>
      {(pages > 1 || page > 1) && (
        <>
          <Button disabled={page === 1} onClick={() => goTo(page - 1)}>
            {t.table.previous}
          </Button>
          <input
            key={page}
            class="wide"
            type="number"
            aria-label={t.table.page}
            min={1}
            max={pages}
            defaultValue={`${page}`}
            onChange={(event) => goTo(event.currentTarget.valueAsNumber)}
          />
          <Button disabled={page >= pages} onClick={() => goTo(page + 1)}>
            {t.table.next}
          </Button>
        </>
      )}
    </div>
  );
}

export type Sorting = {sort: string; onSort: (sort: string) => void};
type Selection = {keys: string[]; onChange: (keys: string[]) => void};

/** The children follow the title. */
type HeaderProps<V> = {
  column: TableColumn<V>;
  sorting?: Sorting;
  attributes?: object;
  children?: Children;
};

export function ColumnHeader<V>({column, sorting, attributes, children}: HeaderProps<V>): VNode {
  const {title, sort} = column;
  if (!sorting || sort === undefined)
    return (
      <th class={column.class} {...attributes}>
        {title}
        {children}
      </th>
    );
  const order =
    sorting.sort === sort ? "ascending" : sorting.sort === `-${sort}` ? "descending" : undefined;
  return (
    <th class={column.class} aria-sort={order} {...attributes}>
      <Button onClick={() => sorting.onSort(order === "ascending" ? `-${sort}` : sort)}>
        {title}
      </Button>
      {children}
    </th>
  );
}

type TickProps = {keys: string[]; label: string; selection: Selection};

function Tick({keys, label, selection}: TickProps): VNode {
  const isTicked = keys.every((key) => selection.keys.includes(key));
  const others = selection.keys.filter((key) => !keys.includes(key));
  return (
    <td class="tick">
      <input
        type="checkbox"
        aria-label={label}
        checked={isTicked}
        onChange={() => selection.onChange(isTicked ? others : [...others, ...keys])}
      />
    </td>
  );
}

export type TableProps<V> = {
  rows: Row<V>[];
  columns: TableColumn<V>[];
  class?: string;
  sorting?: Sorting;
  selection?: Selection;
  /** The table scrolls sideways instead of breaking its lines. */
  scrolls?: boolean;
};

/** The first column names the row. */
export function Table<V>(props: TableProps<V>): VNode {
  const {rows, columns, sorting, selection, scrolls} = props;
  const table = (
    <table class={`records ${props.class ?? ""}`}>
      <thead>
        <tr>
          {selection && (
            <Tick
              keys={rows.map(({key}) => key)}
              label={t.table.selectPage}
              selection={selection}
            />
          )}
          {columns.map((column) => (
            <ColumnHeader column={column} sorting={sorting} />
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.key}>
            {selection && (
              <Tick keys={[row.key]} label={t.table.select(row.key)} selection={selection} />
            )}
            {columns.map((column, index) =>
              index === 0 ? (
                <th scope="row">{column.cell(row)}</th>
              ) : (
                <td class={column.class} data-title={column.title}>
                  {column.cell(row)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
  return scrolls ? <div class="scroller">{table}</div> : table;
}
