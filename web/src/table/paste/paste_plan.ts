// SPDX-License-Identifier: Apache-2.0
// Turns pasted cells into a file for the importer.  A paste means positions, and the importer means
// keys and names.  So the file gets a header, and each row the key of the record below it.
import type {LedgerFunction} from "jotchain/types";
import {findCreate, findUpdate} from "../../forms/revisions";
import {type Field, listFields} from "../../import/field";
import {type Finding, asText, isChange} from "../../import/row";
import {listGivenSignOffs} from "../../records/offers";
import type {Column} from "../../registers/columns";
import {listFirstStates, mayChange} from "../../registers/rights";
import {isComputed, isReplaced, listFormulas} from "../../registers/served_columns";
import {typeOfRecord} from "../../registers/served_types";
import {showValue} from "../../registers/titles";
import {describeCollection} from "../../state/descriptions";
import {t} from "../../texts";
import "../../texts/en/transfer";
import {fold, formatList} from "../../texts/format";
import {escapeFormulas, quoteCell} from "../../ui/download";
import {explainColumn} from "../read_only";
import {type GridRange, type ShownList, findFilterValue} from "../shown_list";
import {copyCell} from "./copy";
import {type Cell, type PasteTarget, type PastedRow, type Records, matchRow} from "./pasted_rows";

/** The header is row 1 of the file. */
const FIRST_ROW = 2;

const pathOf = (name: string): string => `record.${name}`;

export class PastePlan {
  readonly called: LedgerFunction;
  /** The columns of the file. */
  readonly fields: Field[];
  #notes = new Set<string>();
  #lines: PastedRow[];
  /** These follow the fields.  The importer only compares them with its results. */
  #computed: string[];
  #members: Column[];
  #collection: string;

  /** `keys` are those of the records below the first pasted rows, which `known` must have. */
  constructor(
    {list, column: columnIndex}: GridRange,
    cells: string[][],
    keys: string[],
    known: Records,
  ) {
    const {key} = describeCollection(list.collection);
    const [create, update] = [findCreate(list.collection), findUpdate(list.collection)];
    if (!create && !update)
      throw new Error(
        `${t.clipboard.notAllowed} ${explainColumn(list.collection, false, list.gridColumns[columnIndex]?.column)}`,
      );
    [this.#collection, this.#members] = [list.collection, list.columns];

    const width = Math.max(...cells.map((row) => row.findLastIndex(Boolean) + 1));
    const gridColumns = list.gridColumns.slice(
      columnIndex,
      columnIndex + Math.max(width, cells[0].length),
    );
    if (width > gridColumns.length)
      this.#notes.add(t.clipboard.tooWide(width - gridColumns.length));
    if (cells.some((row) => row.length !== cells[0].length)) this.#notes.add(t.clipboard.ragged);
    if (gridColumns.every((one, at) => fold(one.title) === fold(cells[0][at]?.trim() ?? "")))
      this.#notes.add(t.clipboard.hasHeader);
    const columns = gridColumns.flatMap(({column}) => column ?? []);
    const table: PasteTarget = {
      key,
      columns: list.columns,
      known,
      spell: (column, record) => copyCell(column, record).text,
    };
    this.#lines = cells.map((row, index) =>
      matchRow(
        gridColumns.flatMap(({column}, at): Cell[] =>
          column && at < row.length ? [[column, row[at]]] : [],
        ),
        known.get(keys[index]),
        table,
      ),
    );
    if (this.#lines.some(({ownKey}, index) => ownKey !== undefined && known.has(keys[index])))
      this.#notes.add(t.clipboard.otherKeys(this.#label(key)));

    const paths = new Set(listFields((create ?? update)!).map(({path}) => path));
    const isSettable = ({name}: Column): boolean =>
      paths.has(pathOf(name)) && !isReplaced(list.collection, name);
    this.#computed = listFormulas(list.collection)
      .map(([name]) => name)
      .filter((name) => this.#isPasted(name));
    const fixed = columns.filter(
      (column) =>
        this.#isPasted(column.name) &&
        !isComputed(list.collection, column.name) &&
        !isSettable(column),
    );
    const isEmpty = this.isEmpty;
    for (const {texts} of this.#lines) for (const {name} of fixed) texts.delete(name);
    const refusals = columns.filter(isSettable).flatMap((column) => this.#dropForbidden(column));
    if (this.isEmpty && !isEmpty) throw new Error(refusals.join(" ") || t.clipboard.noColumns);
    for (const refusal of refusals) this.#notes.add(refusal);
    if (fixed.length > 0)
      this.#notes.add(t.clipboard.readOnly(this.#label(fixed.map(({name}) => name))));

    for (const column of list.columns.filter(isSettable)) this.#addFilterValue(list, column);
    for (const [name, state] of listFirstStates(list.collection))
      for (const {record, texts} of this.#lines)
        if (!record && texts.size > 0) texts.set(name, escapeFormulas(state));
    const mayAdd = this.#lines.some(({texts, record}) => texts.size > 0 && !record);
    this.called = (mayAdd ? (create ?? update) : (update ?? create))!;
    // The preview gets a cell for each value that a new row lacks.
    const required = this.called === create ? typeOfRecord(create).required : [];
    this.fields = listFields(this.called).filter(
      ({steps: [argument, name]}) =>
        argument === "record" &&
        (key.includes(name) || this.#isPasted(name) || required?.includes(name)),
    );
  }

  /** The keys that rows name themselves.  A plan that knows their records is more complete. */
  get ownKeys(): string[] {
    return this.#lines.flatMap(({ownKey}) => ownKey ?? []);
  }

  /** Whether the table has all these values already. */
  get isEmpty(): boolean {
    return this.#lines.every(({texts}) => texts.size === 0);
  }

  /**
   * A row without changes is a blank line, so that the others keep their numbers.  The importer
   * suspects stray quotes if a line of a cell has as many separators as there are columns before
   * it.  These quotes are right, so the separator is a tab, and an empty column comes first.
   */
  writeFile(): {file: Blob; maps: string[]; repeated: string[]} {
    const paths = this.fields.map(({path}) => path);
    const lines = this.#lines.map((line) =>
      line.texts.size === 0
        ? []
        : [
            ...this.fields.map((field) => this.#writeCell(line, field)),
            ...this.#computed.map((name) => line.texts.get(name) ?? ""),
          ],
    );
    const rows = [[...paths, ...this.#computed], ...lines].map(
      (cells) => ["", ...cells].map(quoteCell).join("\t") + "\n",
    );
    return {
      file: new Blob(["\ufeffsep=\t\n", ...rows]),
      maps: ["", ...paths].map((path, index) => `#${index + 1}=${path}`),
      repeated: this.fields.filter(({steps}) => !this.#isPasted(steps[1])).map(({path}) => path),
    };
  }

  /** Returns a sentence for each surprise that the importer cannot know of. */
  listNotes(findings: Finding[]): string[] {
    const notes = new Set(this.#notes);
    const stays = new Set<string>(),
      others = new Set<string>();
    for (const {number, status, changes = []} of findings) {
      const line = this.#lines[number - FIRST_ROW];
      const changed = changes.map(({member}) => member);
      if (line.ownKey !== undefined && status !== "new" && status !== "faulty")
        notes.add(t.clipboard.exists);
      if (!line.record || status === "faulty") continue;
      for (const [name, text] of line.texts)
        if (!text.trim() && ![...changed, ...this.#computed].includes(name)) stays.add(name);
      for (const name of changed)
        if (!line.texts.has(name) && this.fields.some(({steps}) => steps[1] === name))
          others.add(name);
      if (isChange({status}) && listGivenSignOffs(this.#collection, line.record.value).length > 0)
        notes.add(t.signs.someAreSigned);
    }
    if (stays.size > 0) notes.add(t.clipboard.stays(this.#label([...stays])));
    if (others.size > 0) notes.add(t.clipboard.alsoChanges(this.#label([...others])));
    return [...notes];
  }

  /** The importer also warns of the stored keys and values that the file repeats. */
  hasWarning({warnings = []}: Finding): boolean {
    return warnings.some(
      ({column: columnIndex = 0}) =>
        !this.fields[columnIndex - 1] || this.#isPasted(this.fields[columnIndex - 1].steps[1]),
    );
  }

  /** Leaves out the cells of a column that the user's rights do not cover, and says why. */
  #dropForbidden(column: Column): string[] {
    const [collection, {name}] = [this.#collection, column];
    if (describeCollection(collection).key.includes(name)) return [];
    const first = listFirstStates(collection).get(name);
    const dropped = this.#lines.filter(
      ({record, texts}) =>
        texts.has(name) &&
        (record
          ? !mayChange(collection, name)
          : first && texts.get(name) !== showValue(column, first)),
    );
    for (const {texts} of dropped) texts.delete(name);
    return [...new Set(dropped.map(({record}) => !record))].map((isNew) =>
      explainColumn(collection, isNew, column),
    );
  }

  #addFilterValue(list: ShownList, column: Column): void {
    const {name} = column;
    const value = findFilterValue(list, column);
    if (value === undefined) return;
    const text = escapeFormulas(copyCell(column, {[name]: value}).text);
    const isKey = describeCollection(list.collection).key.includes(name);
    for (const {record, texts, ownKey} of this.#lines) {
      // A key that comes only from filters would make a new row replace a record.
      if (record || texts.size === 0 || (isKey && ownKey === undefined)) continue;
      if (!texts.get(name)) texts.set(name, text);
    }
  }

  #isPasted(name: string): boolean {
    return this.#lines.some(({texts}) => texts.has(name));
  }

  #label(names: string[]): string {
    return formatList(
      names.map((name) => this.#members.find((column) => column.name === name)?.label ?? name),
    );
  }

  #writeCell({record, texts}: PastedRow, field: Field): string {
    const [, name, ...inner] = field.steps;
    if (texts.has(name)) return texts.get(name)!;
    const column = this.#members.find((one) => one.name === name);
    return escapeFormulas(
      column && inner.length === 0
        ? copyCell(column, record?.value).text
        : asText(field.getFrom({record: record?.value})),
    );
  }
}
