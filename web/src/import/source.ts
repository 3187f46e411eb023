// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import type {LedgerFunction} from "jotchain/types";
import {findOwnZone} from "../registers/time_zone";
import {staySignedIn} from "../state/activity";
import {type Field, listFields} from "./field";
import type {RowChoice} from "./picture/model";
import {type Layout, type Options, type Question, requestPreview} from "./preview";

/** A question, with the value that the user has chosen or that the node proposes. */
export type Asked = Question & {answer?: string};

const isAboutColumns = ({option}: Question) => option === "map" || option === "join";
/** One option answers all questions about dates, for example. */
const identify = (question: Question) =>
  isAboutColumns(question) || question.option === "find-by"
    ? JSON.stringify([question.remark.code, question.remark.params])
    : question.option;

/** A file, how the user wants it to be read, and how the node then reads it. */
export class Source {
  readonly fields: Field[];
  readonly layout = signal<Layout | undefined>(undefined);
  /** It keeps the questions that are answered, so that the user can change an answer. */
  readonly questions = signal<Asked[]>([]);
  readonly error = signal<unknown>(undefined);
  readonly isReading = signal(false);
  /** The columns that the page has left out, because they would replace stored values. */
  overwriting: number[] = [];

  #controller = new AbortController();
  #isOutdated = false;
  #options: Options = {};
  #unfolded: number[] = [];
  /** What the user has chosen in the picture. */
  #rows = new Map<number, RowChoice>();
  /** The field of each column that the user has assigned, in the order of joins.  "" omits it. */
  #assigned = new Map<number, string>();

  constructor(
    readonly target: LedgerFunction,
    readonly name: string,
    readonly file: Blob,
    {maps = [], ...options}: Options = {},
  ) {
    this.fields = listFields(target);
    this.#options = options;
    for (const [[column], path] of maps.map(parseAssignment)) this.#assigned.set(column, path);
  }

  get options(): Options {
    const maps: string[] = [];
    const joins: string[] = [];
    const all = [...this.#assigned];
    for (const path of new Set(this.#assigned.values())) {
      const columns = all.filter((one) => one[1] === path).map(([column]) => `#${column + 1}`);
      if (path && columns.length > 1) joins.push(`${columns.join("+")}=${path}`);
      else maps.push(...columns.map((column) => `${column}=${path}`));
    }
    const listRows = (wanted: RowChoice): string =>
      [...this.#rows].flatMap(([row, choice]) => (choice === wanted ? row : [])).join();
    const rows = this.#rows.size > 0 && {
      keep_rows: listRows("record"),
      omit_rows: listRows("left_out"),
      headings: listRows("heading"),
    };
    return {own_time_zone: findOwnZone(), ...this.#options, ...rows, maps, joins};
  }

  /** It ends the requests about this file. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  findField(path: unknown): Field | undefined {
    return this.fields.find((field) => field.path === path);
  }

  /** Returns the columns of a field, in the order in which they are joined. */
  findColumns(path: string | undefined): number[] {
    const found: number[] = [];
    this.layout.value!.columns.forEach(({field, position = 0}, index) => {
      if (field && field === path) found[position] = index;
    });
    return found;
  }

  /** Asks the node, which takes one request of a wallet at a time. */
  async read(): Promise<void> {
    this.#isOutdated = true;
    if (this.isReading.value) return;
    this.isReading.value = true;
    this.#isOutdated = false;
    const {target, file} = this;
    const options = {...this.options, unfold_rows: this.#unfolded};
    try {
      const {layout} = await staySignedIn(
        requestPreview({action: target.name, file, options, signal: this.signal}),
      );
      if (!this.#isOutdated) this.show(layout);
    } catch (error) {
      this.error.value = error;
    }
    this.isReading.value = false;
    if (this.#isOutdated) await this.read();
  }

  show(layout: Layout): void {
    const answered = this.questions.value.filter(({answer}) => answer !== undefined);
    const questions = new Map(layout.questions.map((one): [string, Asked] => [identify(one), one]));
    for (const one of answered) questions.set(identify(one), one);
    // A control keeps its place while the user works on it.
    const before = this.questions.value.map(identify);
    const rank = (one: Asked) => [...before, identify(one)].indexOf(identify(one));
    this.questions.value = [...questions.values()].sort((a, b) => rank(a) - rank(b));
    this.layout.value = layout;
    this.error.value = undefined;
  }

  /** Shows the folded rows below this one in the picture. */
  unfold(row: number): void {
    this.#unfolded.push(row);
    void this.read();
  }

  stop(): void {
    this.#controller.abort();
  }

  /** The functions below change the options.  They take effect with the next request. */
  answer(question: Asked, value: string): void {
    this.questions.value = this.questions.value.map((one) =>
      one === question ? {...one, answer: value} : one,
    );
    if (question.option === "sheet") return this.chooseSheet(value);
    if (question.option === "find-by") return this.#findBy(value);
    if (!isAboutColumns(question))
      return void Object.assign(this.#options, {[question.option.replace("-", "_")]: value});
    const [columns, path] = parseAssignment(value);
    // The other columns of the question must not get the field by their names.
    for (const choice of question.choices)
      for (const column of parseAssignment(choice.value)[0]) this.#assigned.set(column, "");
    this.#setColumns(path, columns);
  }

  chooseSheet(sheet: string): void {
    this.#options = {sheet};
    this.#rows.clear();
    this.#unfolded = [];
    this.#forgetColumns(({option}) => option === "sheet");
  }

  chooseHeaderRow(row: number): void {
    this.#options.header_row = row;
    this.#rows.delete(row);
    this.#forgetColumns(({option}) => option === "sheet" || option === "encoding");
  }

  chooseRows(rows: number[], choice: RowChoice): void {
    for (const row of rows) this.#rows.set(row, choice);
  }

  /** Gives a column a field, or none.  With `joins`, the field keeps the columns that it has. */
  assign(column: number, path: string, joins: boolean): void {
    const others = (field?: string) => this.findColumns(field).filter((one) => one !== column);
    const before = this.layout.value!.columns[column].field;
    if (before) this.#setColumns(before, others(before));
    for (const other of others(path)) this.#assigned.set(other, "");
    this.#setColumns(path, joins ? [...others(path), column] : [column]);
    this.questions.value = this.questions.value.filter((one) => !isAboutColumns(one));
  }

  /** Says that those of these fields that are references have keys. */
  withKeysIn(paths: string[]): this {
    for (const path of paths) if (this.findField(path)?.isReference) this.#findBy(`${path}=key`);
    return this;
  }

  /** The last choice for a field counts. */
  #findBy(choice: string) {
    this.#options.find_by = [
      ...(this.#options.find_by ?? []).filter((one) => one !== choice),
      choice,
    ];
  }

  #setColumns(path: string, columns: number[]) {
    for (const [column, field] of this.#assigned)
      if (field === path) this.#assigned.set(column, "");
    for (const column of columns) {
      this.#assigned.delete(column);
      this.#assigned.set(column, path);
    }
  }

  #forgetColumns(isKept: (question: Asked) => boolean) {
    this.#assigned.clear();
    this.#options.date_order = this.#options.decimal_mark = this.#options.find_by = undefined;
    this.questions.value = this.questions.value.filter(isKept);
  }
}

/** Reads `#2+#3=student.name`.  The indexes that it returns begin with 0. */
export function parseAssignment(value: string): [columns: number[], path: string] {
  const [columns, path] = value.split("=");
  return [columns.split("+").map((column) => Number(column.slice(1)) - 1), path];
}
