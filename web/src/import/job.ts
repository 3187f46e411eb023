// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import {TaskQueue} from "jotchain/time";
import type {Accepted, LedgerFunction} from "jotchain/types";
import {staySignedIn} from "../account/idle";
import {type Change, track} from "../state/changes";
import {functions} from "../state/network";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import type {Columns} from "./columns";
import type {Table} from "./csv";
import {FileCheck} from "./file_check";
import {Journal} from "./journal";
import {type Risk, type Row, isUnsaved} from "./row";
import {Sender, poll} from "./sender";

const TYPING_PAUSE_MS = 500;

export type Source = Table & {name: string};
/** In the phase "waiting", the wallet has pending transactions, which dry runs would not see. */
type Phase = "checking" | "waiting" | "checked" | "sending" | "saved" | "final";

/** The import of one file, from its check until its rows are final. */
export class Job {
  readonly phase = signal<Phase>("checking");
  /** Why the job has stopped.  `check` begins it again. */
  readonly error = signal<unknown>(undefined);
  /** It gets a new list whenever rows have changed. */
  readonly rows = signal<Row[]>([]);
  readonly checkedRows = signal(0);
  /** The number of the user's edits and choices that the rows do not show yet. */
  readonly openEdits = signal(0);
  readonly lastChange = signal<Change | undefined>(undefined);
  readonly allowed = new Set<Risk>();

  #controller = new AbortController();
  #tasks = new TaskQueue();
  #check!: FileCheck;
  #seq = 0;
  #functions: LedgerFunction[];
  #outdated = new Set<Row>();
  #timer?: number;

  constructor(readonly source: Source, readonly columns: Columns) {
    this.#functions = [columns.target, ...functions.value];
  }

  /** Gives each row its status, and changes nothing in the ledger. */
  check() {
    this.phase.value = "checking";
    this.error.value = undefined;
    this.checkedRows.value = 0;
    this.allowed.delete("repeat");  // It would now include the rows that this job has saved.
    this.#run(async () => {
      const {name, rows} = this.source;
      const {signal} = this.#controller;
      this.#seq = await poll(signal, () => this.#readSeqUnlessPending());
      const journal = await poll(signal, () => Journal.open(this.columns.target.name, name));
      this.#check = new FileCheck(this.columns, journal, signal);
      const findings = await this.#check.examine(rows.map(({cells}) => cells),
        (done) => this.checkedRows.value = done);
      this.rows.value = findings.map((finding, index) =>
        ({...this.rows.value[index] ?? rows[index], finding, status: finding.status}));
      await this.#applyEdits();
      this.phase.value = "checked";
    });
  }

  edit(row: Row, column: number, text: string) {
    while (row.cells.length < column) row.cells.push("");
    row.cells[column] = text;
    row.isEdited = true;
    this.#noteEdit(TYPING_PAUSE_MS, row);
  }

  setLeftOut(row: Row, isLeftOut: boolean) {
    if (isLeftOut && row.remark) row.isEdited = true;
    row.isLeftOut = isLeftOut;
    this.#noteEdit(0, row);
  }

  setAllowed(risk: Risk, isAllowed: boolean) {
    if (isAllowed) this.allowed.add(risk);
    else this.allowed.delete(risk);
    this.#noteEdit(0);
  }

  /** Saves the new and corrected rows, unless the preview is out of date. */
  send() {
    if (this.phase.value !== "checked" || this.openEdits.value > 0) return;
    this.phase.value = "sending";
    this.#run(async () => {
      const {journal} = this.#check;
      await journal.prepare(this.rows.value);
      const sender = new Sender(this.rows.value.filter(isUnsaved), {
        seq: this.#seq, journal, signal: this.#controller.signal, functions: this.#functions,
        onProgress: () => this.#showRows(), onPending: (accepted) => this.#showChange(accepted),
      });
      await sender.send();
      this.phase.value = "saved";
      sender.waitUntilFinal()
        .then(() => this.phase.value = "final", (error) => this.error.value = error);
    });
  }

  /** Transactions that were sent still take effect. */
  stop() {
    clearTimeout(this.#timer);
    this.#controller.abort();
  }

  #run(task: () => Promise<void>) {
    staySignedIn(this.#tasks.run(task)).catch((error) => this.error.value = error);
  }

  async #readSeqUnlessPending() {
    const wallet = walletId.value!;
    const used = (await client.record<{seq: number}>("seqs", wallet))?.seq ?? 0;
    const isPending = (await client.member(wallet)).next_seq !== used + 1;
    this.phase.value = isPending ? "waiting" : "checking";
    return isPending ? undefined : used + 1;
  }

  #noteEdit(delayMs: number, row?: Row) {
    if (row) this.#outdated.add(row);
    ++this.openEdits.value;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#run(() => this.#applyEdits()), delayMs);
  }

  async #applyEdits() {
    const edits = this.openEdits.value;
    // The dry run of a duplicate may have seen the changes of the first row.
    const rows = this.rows.value.filter((row) =>
      !row.isLeftOut && (this.#outdated.has(row) || this.#outdated.has(row.duplicateOf ?? row)));
    this.#outdated.clear();
    const findings = rows.length ? await this.#check.examine(rows.map(({cells}) => cells)) : [];
    rows.forEach((row, index) => row.finding = findings[index]);
    await this.#check.decide(this.rows.value, this.allowed);
    this.#showRows();
    this.openEdits.value -= edits;
  }

  #showRows() {
    this.rows.value = [...this.rows.value];
  }

  #showChange(accepted: Accepted) {
    const title = `${t.navigation.import}: ${labelOf(this.columns.target.name)}`;
    this.lastChange.value = track(accepted, {title});
  }
}
