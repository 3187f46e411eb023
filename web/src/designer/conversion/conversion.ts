// SPDX-License-Identifier: Apache-2.0
// Converts the records of a column whose type changes.  The importer reads, checks and saves the
// values, and each row names its revision, so it replaces no change of a colleague.
//
// The user's corrections can be private, so only this object has them until they are saved.
import {signal} from "@preact/signals";
import type {RegisterColumn, RegisterType} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import {poll} from "../../bulk/sender";
import {revisionOf} from "../../forms/revisions";
import {Job} from "../../import/job";
import {isChange} from "../../import/row";
import {Source} from "../../import/source";
import type {Column} from "../../registers/columns";
import {findColumn} from "../../registers/served_columns";
import {partsOf, typeOfRecord} from "../../registers/served_types";
import {describeCollection, hasPrivate, memberOf} from "../../state/descriptions";
import {waitUntil} from "../../state/wait_until";
import {t} from "../../texts";
import "../../texts/en/import";
import {writeCell} from "../../ui/download";
import {type Findings, findMisfits} from "../cell_findings";
import {isNumeric} from "../columns";
import {findAction} from "../record_calls";
import type {Spellings} from "../requests";
import {type SeriesFindings, findSeries} from "../series";
import {type Cell, type Survey, surveyRecords} from "./conversion_survey";
import {convertFiles} from "./file_conversion";

const IMPORTED_ROWS_MAX = 100_000;
const FIRST_ROW = 2;

export type CheckedTexts = Findings & Partial<SeriesFindings> & {texts: Set<string>};
/** What the new column demands. */
export type Demands = {next: RegisterColumn; isRequired: boolean};

export class Conversion {
  /** The user's texts, by the keys of their records. */
  readonly corrections = signal(new Map<string, string>());
  /** Why the contract has refused a record.  It is empty once the user has corrected it. */
  readonly refusals = signal(new Map<string, string>());
  readonly spellings = signal<Spellings>({});
  readonly job = signal<Job | undefined>(undefined);
  /** The texts whose warnings the user has seen before beginning.  The rest then needs no click. */
  accepted?: Set<string>;

  #controller = new AbortController();

  /** `column` has the old type. */
  constructor(
    readonly collection: string,
    readonly column: Column,
  ) {
    if (isNumeric(column)) this.spellings.value = {decimal_mark: "point"};
  }

  textOf({key, text}: Cell): string {
    return this.corrections.value.get(key) ?? text;
  }

  correct(cells: Cell[], text: string): void {
    this.corrections.value = new Map([
      ...this.corrections.value,
      ...cells.map(({key}) => [key, text] as const),
    ]);
    const refusals = this.refusals.value;
    if (refusals.get(cells[0].key)) this.refusals.value = new Map(refusals).set(cells[0].key, "");
  }

  survey(stop = this.#controller.signal): Promise<Survey> {
    return surveyRecords(this.collection, this.column.name, stop);
  }

  findSeries(cells: Cell[], stop: AbortSignal): Promise<SeriesFindings> {
    const corrected = cells
      .slice(0, IMPORTED_ROWS_MAX)
      .map((cell) => Object.assign({}, cell, {text: this.textOf(cell)}));
    return findSeries(this.column.name, corrected, stop);
  }

  async check(
    cells: Cell[],
    {next, isRequired}: Demands,
    stop: AbortSignal,
  ): Promise<CheckedTexts> {
    const {name, label, kind, declared} = this.column;
    const spell = (type?: RegisterType): string => JSON.stringify({...type, private: undefined});
    const texts = [...new Set(cells.map((cell) => this.textOf(cell)))];
    const filled = texts.filter((text) => text.trim());
    const keepsType = kind === "file" || spell(declared) === spell(next.type);
    const findings: Findings =
      keepsType || filled.length === 0
        ? {questions: [], remarks: new Map(), offers: []}
        : await findMisfits({
            member: name,
            label,
            next,
            spellings: this.spellings.value,
            texts: filled.slice(0, IMPORTED_ROWS_MAX),
            signal: stop,
          });
    for (const text of texts.filter((one) => isRequired && !one.trim()))
      findings.remarks.set(text, {text: t.designer.conversion.needsValue, isFault: true});
    // Beside private values, the import takes a line break only into a long text.
    if (next.type?.kind !== "text" && (next.private || hasPrivate(this.collection)))
      for (const text of filled.filter((one) => one.includes("\n")))
        findings.remarks.set(text, {text: t.designer.conversion.misfit, isFault: true});
    return {
      ...findings,
      ...(next.unique && (await this.findSeries(cells, stop))),
      texts: new Set(texts),
    };
  }

  /** Converts what the user can.  Returns what is left. */
  async run({cells}: Survey, {keys}: Findings): Promise<Survey> {
    this.refusals.value = new Map();
    if (this.column.kind !== "file")
      return this.#awaitList(await this.#import(cells.slice(0, IMPORTED_ROWS_MAX), keys));
    const refusals = await convertFiles(this.column, cells, this.#controller.signal);
    this.refusals.value = refusals;
    return this.#awaitList(cells.map(({key}) => key).filter((key) => !refusals.has(key)));
  }

  /** Transactions that were sent still take effect. */
  stop(): void {
    this.#controller.abort();
    this.job.value?.stop();
  }

  /** The lists of a node follow its blocks a moment later. */
  #awaitList(saved: string[]): Promise<Survey> {
    const keys = new Set(saved);
    return poll(this.#controller.signal, async () => {
      const survey = await this.survey();
      return survey.cells.some(({key}) => keys.has(key)) ? undefined : survey;
    });
  }

  /** A blank cell clears the old column.  The history keeps its value. */
  #makeSource(update: LedgerFunction, cells: Cell[], keys?: Map<string, string>): Source {
    const {key} = describeCollection(this.collection);
    const {name} = this.column;
    const successor = findColumn(this.collection, name)?.successor;
    const fields = new Map<string, (cell: Cell) => unknown>([
      ["revision", ({value}) => revisionOf(value)],
      [`record.${successor}`, (cell) => keys?.get(this.textOf(cell)) ?? this.textOf(cell)],
    ]);
    for (const part of key) fields.set(`record.${part}`, ({value}) => memberOf(value, part));
    if (partsOf(typeOfRecord(update)).has(name)) fields.set(`record.${name}`, () => "");
    const paths = [...fields.keys()];
    const rows = [
      paths.map((_, index) => `column ${index + 1}`),
      ...cells.map((cell) => [...fields.values()].map((read) => String(read(cell)))),
    ];
    const file = new Blob(["\ufeff", ...rows.map((row) => `${row.map(writeCell).join()}\n`)]);
    return new Source(update, t.designer.conversion.reason, file, {
      ...this.spellings.value,
      header_row: 1,
      maps: paths.map((path, index) => `#${index + 1}=${path}`),
    }).withKeysIn(paths);
  }

  /** Returns the keys of the records that are saved. */
  async #import(cells: Cell[], keys?: Map<string, string>): Promise<string[]> {
    if (cells.length === 0) return [];
    const source = this.#makeSource(findAction(this.collection, "update")!, cells, keys);
    const job = new Job(source, {
      title: `${t.designer.conversion.title}: ${this.column.label}`,
      // No spreadsheet has touched these values.
      ignores: (code) => !["early_year", "mistyped_address"].includes(code),
    });
    const reach = async (...phases: string[]): Promise<void> => {
      await waitUntil(() => phases.includes(job.phase.value) || job.error.value);
      if (job.error.value) throw job.error.value;
    };
    this.job.value = job;
    try {
      job.check();
      await reach("checked");
      if (!job.canSend) throw new Error(t.import.answerFirst);
      if (job.rows.value.some(isChange)) {
        if (job.reason.draft) job.reason.draft.text.value = t.designer.conversion.reason;
        job.send();
        await reach("saved", "final");
      }
    } finally {
      this.job.value = undefined;
    }
    const keyOf = ({number}: {number: number}): string => cells[number - FIRST_ROW].key;
    this.refusals.value = new Map(
      job.rows.value
        .filter(({status}) => status === "faulty")
        .map((row) => [keyOf(row), row.remark?.text ?? ""]),
    );
    return job.rows.value.filter(isChange).map(keyOf);
  }
}
