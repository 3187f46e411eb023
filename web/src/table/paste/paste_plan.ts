// SPDX-License-Identifier: Apache-2.0
// Turns pasted cells into a file for the importer.  A paste means positions, and the importer means
// keys and names.  So the file gets a header, and each row the key of the record below it.
import type {LedgerFunction} from "jotchain/types";
import {findCreate, findUpdate} from "../../forms/revisions";
import {type Field, listFields} from "../../import/field";
import {type Finding, asText, isChange} from "../../import/row";
import {listGivenSignOffs} from "../../records/offers";
import {isComputed, isReplaced, listFormulas} from "../../registers/columns";
import type {Member} from "../../registers/members";
import {listFirstStates, mayChange} from "../../registers/rights";
import {typeOfRecord} from "../../registers/served_types";
import {showValue} from "../../registers/titles";
import {describeCollection} from "../../state/descriptions";
import {t} from "../../texts";
import "../../texts/en/transfer";
import {fold, formatList} from "../../texts/format";
import {escapeFormulas, quoteCell} from "../../ui/download";
import {copyCell} from "./copy";
import {type Cell, type PasteTarget, type PastedRow, type Records, matchRow} from "./pasted_rows";
import {explainColumn} from "../read_only";
import {type GridRange, type ShownList, findFilterValue} from "../shown_list";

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
  #members: Member[];
  #collection: string;

  /** `keys` are those of the records below the first pasted rows, which `known` must have. */
  constructor({list, column}: GridRange, cells: string[][], keys: string[], known: Records) {
    const {key} = describeCollection(list.collection);
    const [create, update] = [findCreate(list.collection), findUpdate(list.collection)];
    if (!create && !update)
      throw new Error(
        `${t.clipboard.notAllowed} ${explainColumn(list.collection, false, list.columns[column]?.member)}`,
      );
    [this.#collection, this.#members] = [list.collection, list.members];

    const width = Math.max(...cells.map((row) => row.findLastIndex(Boolean) + 1));
    const columns = list.columns.slice(column, column + Math.max(width, cells[0].length));
    if (width > columns.length) this.#notes.add(t.clipboard.tooWide(width - columns.length));
    if (cells.some((row) => row.length !== cells[0].length)) this.#notes.add(t.clipboard.ragged);
    if (columns.every((one, at) => fold(one.title) === fold(cells[0][at]?.trim() ?? "")))
      this.#notes.add(t.clipboard.hasHeader);
    const members = columns.flatMap(({member}) => member ?? []);
    const table: PasteTarget = {
      key,
      members: list.members,
      known,
      spell: (member, record) => copyCell(member, record).text,
    };
    this.#lines = cells.map((row, index) =>
      matchRow(
        columns.flatMap(({member}, at): Cell[] =>
          member && at < row.length ? [[member, row[at]]] : [],
        ),
        known.get(keys[index]),
        table,
      ),
    );
    if (this.#lines.some(({ownKey}, index) => ownKey !== undefined && known.has(keys[index])))
      this.#notes.add(t.clipboard.otherKeys(this.#label(key)));

    const paths = new Set(listFields((create ?? update)!).map(({path}) => path));
    const isSettable = ({name}: Member): boolean =>
      paths.has(pathOf(name)) && !isReplaced(list.collection, name);
    this.#computed = listFormulas(list.collection)
      .map(([name]) => name)
      .filter((name) => this.#isPasted(name));
    const fixed = members.filter(
      (member) =>
        this.#isPasted(member.name) &&
        !isComputed(list.collection, member.name) &&
        !isSettable(member),
    );
    const isEmpty = this.isEmpty;
    for (const {texts} of this.#lines) for (const {name} of fixed) texts.delete(name);
    const refusals = members.filter(isSettable).flatMap((member) => this.#dropForbidden(member));
    if (this.isEmpty && !isEmpty) throw new Error(refusals.join(" ") || t.clipboard.noColumns);
    for (const refusal of refusals) this.#notes.add(refusal);
    if (fixed.length > 0)
      this.#notes.add(t.clipboard.readOnly(this.#label(fixed.map(({name}) => name))));

    for (const member of list.members.filter(isSettable)) this.#addFilterValue(list, member);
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
      ({column = 0}) =>
        !this.fields[column - 1] || this.#isPasted(this.fields[column - 1].steps[1]),
    );
  }

  /** Leaves out the cells of a column that the user's rights do not cover, and says why. */
  #dropForbidden(member: Member): string[] {
    const [collection, {name}] = [this.#collection, member];
    if (describeCollection(collection).key.includes(name)) return [];
    const first = listFirstStates(collection).get(name);
    const dropped = this.#lines.filter(
      ({record, texts}) =>
        texts.has(name) &&
        (record
          ? !mayChange(collection, name)
          : first && texts.get(name) !== showValue(member, first)),
    );
    for (const {texts} of dropped) texts.delete(name);
    return [...new Set(dropped.map(({record}) => !record))].map((isNew) =>
      explainColumn(collection, isNew, member),
    );
  }

  #addFilterValue(list: ShownList, member: Member): void {
    const {name} = member;
    const value = findFilterValue(list, member);
    if (value === undefined) return;
    const text = escapeFormulas(copyCell(member, {[name]: value}).text);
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
      names.map((name) => this.#members.find((member) => member.name === name)?.label ?? name),
    );
  }

  #writeCell({record, texts}: PastedRow, field: Field): string {
    const [, name, ...inner] = field.steps;
    if (texts.has(name)) return texts.get(name)!;
    const member = this.#members.find((one) => one.name === name);
    return escapeFormulas(
      member && inner.length === 0
        ? copyCell(member, record?.value).text
        : asText(field.getFrom({record: record?.value})),
    );
  }
}
