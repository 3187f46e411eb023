// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import {FunctionChangedError} from "jotchain/errors";
import {TaskQueue} from "jotchain/time";
import type {Accepted, LedgerFunction} from "jotchain/types";
import {Sender, hasCode, poll} from "../bulk/sender";
import {readSeqUnlessPending} from "../bulk/transactions";
import {REASON, Reason, findReason} from "../forms/reason";
import {scopeOf} from "../registers/scope";
import {staySignedIn} from "../state/activity";
import {sendInTurn, track} from "../state/changes";
import {describeMessage} from "../state/errors";
import {functions} from "../state/network";
import {t} from "../texts";
import "../texts/en/import";
import {labelOf} from "../texts/format";
import {findDeletedRows} from "./deleted_rows";
import {findDoubt, listDoubts} from "./doubts";
import {Journal} from "./journal";
import {type Options, type PublicText, isOpen, requestPreview} from "./preview";
import {describeRow} from "./remarks";
import {type Finding, type Risk, type Row, isChange, isUnsaved} from "./row";
import type {Source} from "./source";

const TYPING_PAUSE_MS = 500;
const RISKS = new Map<string | undefined, Risk>(
  [["restores_erased", "restore"], ["reverts", "revert"], ["may_revert", "revert"],
    ["conflict", "revert"], ["was_deleted", "revert"], ["number_taken", "revert"],
    ["earlier_value", "revert"], ["key_taken", "revert"], ["no_number", "unnumbered"]]);
const DELETED = {status: "faulty", fault: {code: "was_deleted", message: "", params: {}}};
/** It warns of a cell that is ignored, so it also matters if the row changes nothing. */
const IGNORED_CELL = "computed_differs";

/** In the phase "waiting", the wallet has pending transactions, which dry runs would not see. */
type Phase = "checking" | "waiting" | "checked" | "sending" | "saved" | "final";

const isDuplicate = ({fault}: Finding) =>
  ["same_values", "same_record"].includes(fault?.code ?? "");

/** The node must still count a row that equals a record, or its twin would get that record. */
const isHiddenFromNode = (row: Row) => row.isLeftOut && row.isDecided && row.doubt !== "equal";

type Settings = {
  /** It stands among the user's changes. */
  title?: string;
  /** Whether the warnings with this code mean nothing for these rows, so that they are dropped. */
  ignores?: (code: string) => boolean;
};

function explain(error: unknown): unknown {
  if (hasCode(error, "seq_used")) return new Error(t.import.walletUsed);
  return error instanceof FunctionChangedError ? new Error(t.import.registerChanged) : error;
}

/** The import of one file, from its check until its rows are final. */
export class Job {
  readonly phase = signal<Phase>("checking");
  /** Why the job has stopped.  `check` begins it again. */
  readonly error = signal<unknown>(undefined);
  /** It gets a new list whenever rows have changed. */
  readonly rows = signal<Row[]>([]);
  readonly publicTexts = signal<PublicText[]>([]);
  readonly checkedRows = signal(0);
  /** The number of the user's edits and choices that the node has not checked yet. */
  readonly openEdits = signal(0);
  readonly allowed = new Set<Risk>();
  readonly title: string;

  #ignores: (code: string) => boolean;
  #controller = new AbortController();
  #tasks = new TaskQueue();
  #journal!: Journal;
  #seq = 0;
  #functions: LedgerFunction[];
  #edits = new Map<string, NonNullable<Options["edits"]>[number]>();
  #timer?: number;
  #reasons = new Map<string, Reason>();  // by the names of their functions

  constructor(readonly source: Source, {title, ignores = () => false}: Settings = {}) {
    this.title = title ?? `${t.navigation.import}: ${labelOf(source.target.name)}`;
    this.#ignores = ignores;
    this.#functions = [source.target, ...functions.value];
  }

  /** An edit can open a question, for example by removing the date that showed the order. */
  get hasOpenQuestion() {
    return this.source.layout.value!.questions.some(isOpen);
  }

  /**
   * The reason for the rows that are to be saved, unless a column has it.  It is added only when a
   * row is sealed, so the journal also knows the row if the import continues with another reason.
   */
  get reason(): Reason {
    const names = new Set(this.source.findColumns(REASON).length > 0 ? []
      : this.rows.value.filter(isChange).map(({finding}) => finding.action!.action));
    const taking = this.#functions.filter((one) => names.delete(one.name) && findReason(one));
    const id = taking.map(({name}) => name).join();
    if (!this.#reasons.has(id)) this.#reasons.set(id, new Reason(taking));
    return this.#reasons.get(id)!;
  }

  get canSend() {
    return this.phase.value === "checked" && this.openEdits.value === 0 && !this.hasOpenQuestion;
  }

  /** Gives each row its status, and changes nothing in the ledger. */
  check() {
    this.phase.value = "checking";
    this.error.value = undefined;
    this.checkedRows.value = 0;
    this.allowed.delete("repeat");  // It would now include the rows that this job has saved.
    this.#run(async () => {
      const {target, name} = this.source;
      const {signal} = this.#controller;
      this.#seq = await poll(signal, () => this.#readSeqUnlessPending());
      this.#journal = await poll(signal, () => Journal.open(target.name, name));
      await this.#askNode();
      this.phase.value = "checked";
    });
  }

  edit(row: Row, column: number, text: string) {
    while (row.cells.length < column) row.cells.push("");
    row.cells[column] = text;
    row.isEdited = true;
    this.#edits.set(`${row.number} ${column}`, {row: row.number, column, text});
    this.checkAgain(TYPING_PAUSE_MS);
  }

  setLeftOut(rows: Row[], isLeftOut: boolean) {
    for (const row of rows) {
      if (isLeftOut && row.remark) row.isEdited = true;
      row.isLeftOut = isLeftOut;
      row.isDecided = true;
    }
    this.checkAgain();
    this.#decide(this.rows.value);
  }

  setAllowed(risk: Risk, isAllowed: boolean) {
    if (isAllowed) this.allowed.add(risk);
    else this.allowed.delete(risk);
    if (risk !== "repeat") this.checkAgain();
    this.#decide(this.rows.value);
  }

  /** A row can make another one a duplicate, so the node checks all of them again. */
  checkAgain(delayMs = 0) {
    ++this.openEdits.value;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#run(async () => {
      if (this.openEdits.value > 0) await this.#askNode();
    }), delayMs);
  }

  /** Saves the new and corrected rows, unless the preview is out of date. */
  send() {
    if (!this.canSend || !this.reason.validate()) return;
    const addReason = this.reason.read();
    this.phase.value = "sending";
    this.#run(async () => {
      const journal = this.#journal;
      await journal.prepare(this.rows.value);
      const unsaved = this.rows.value.filter(isUnsaved)
        .toSorted((a, b) => (a.finding.level ?? 0) - (b.finding.level ?? 0))
        .map((row) => ({row, actions: [addReason(row.finding.action!)], gas: row.finding.gas,
          force: row.finding.force}));
      const sender = new Sender(unsaved, {
        seq: this.#seq, signal: this.#controller.signal, functions: this.#functions,
        onSigned: (signed) =>
          journal.add(signed.map(({id, rows}) => ({id, rows: rows.map(({row}) => row)}))),
        onReceipt: ({row}, receipt) => row.receipt = receipt,
        onRefused({row}, {message}) {
          row.status = "faulty";
          row.remark = {text: describeMessage(message || t.states.refused)};
        },
        onProgress: () => this.#showRows(), onPending: (accepted) => this.#showChange(accepted),
      });
      await sendInTurn(() => sender.send());
      this.phase.value = await sender.isFinalAtOnce() ? "final" : "saved";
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
    staySignedIn(this.#tasks.run(task)).catch((error) => this.error.value = explain(error));
  }

  async #readSeqUnlessPending() {
    // The node does not know of a change that this tab is still signing.
    const seq = await sendInTurn(readSeqUnlessPending);
    this.phase.value = seq ? "checking" : "waiting";
    return seq;
  }

  async #askNode() {
    const edits = this.openEdits.value;
    const {target, file} = this.source;
    const {signal} = this.#controller;
    const options: Options = {
      ...this.source.options, check: true, force: "true", edits: [...this.#edits.values()],
      left_out: this.rows.value.filter(isHiddenFromNode).map((row) => row.number),
      allow_revert: this.allowed.has("revert"), restore_erased: this.allowed.has("restore"),
      add_unnumbered: this.allowed.has("unnumbered"), known_new: this.#ignores("equal_record"),
    };
    const onProgress = (done: number) => this.checkedRows.value = done;
    const {layout, rows, publicTexts} = await poll(signal,
      () => requestPreview({action: target.name, file, options, signal, onProgress}));
    await this.#journal.recognise(rows);
    const {verb, name} = scopeOf(target);
    for (const row of verb === "create" ? await findDeletedRows(name, rows) : []) {
      delete row.earlierReceipt;
      if (!options.allow_revert) Object.assign(row, DELETED);
    }
    this.source.show(layout);
    this.publicTexts.value = publicTexts;
    if (!this.hasOpenQuestion) this.#decide(this.#merge(rows));
    this.openEdits.value -= edits;
  }

  /** The user may have gone on editing meanwhile. */
  #merge(findings: Finding[]) {
    const known = new Map(this.rows.value.map((row) => [row.number, row]));
    return findings.map((finding) => {
      const {number, cells, status} = finding;
      const warnings = finding.warnings?.filter(({code}) => !this.#ignores(code));
      finding.warnings = warnings?.length ? warnings : undefined;
      const row = known.get(number) ?? {number, cells, status, finding};
      if (finding.fault?.code !== "left_out") row.finding = finding;
      return row;
    });
  }

  /** Adds what only the page knows: its journal, and the choices that the node has not seen. */
  #decide(rows: Row[]) {
    for (const row of rows) {
      const {status, fault, warnings, earlierReceipt} = row.finding;
      const remarks = fault ? [fault] : (isChange(row.finding) ||
        warnings?.some(({code}) => code === IGNORED_CELL)) && warnings;
      const isSaved = !!earlierReceipt && !isDuplicate(row.finding);
      row.status = status;
      row.remark = remarks ? describeRow(remarks, row.finding, this.source) : undefined;
      row.risk = !isSaved ? RISKS.get(fault?.code) : status === "new" ? "repeat" : undefined;
      if (isSaved && !(row.risk && this.allowed.has("repeat"))) {
        row.status = "unchanged";
        row.remark = row.risk && {text: t.import.savedEarlier};
      }
      row.doubt = isSaved ? undefined : findDoubt(row.finding);
      if (!row.isDecided) row.isLeftOut = !!row.doubt;
      if (row.isLeftOut) {
        row.status = "faulty";
        row.remark = row.doubt ? describeRow(listDoubts(row.finding), row.finding, this.source)
          : {text: t.import.leftOut};
      }
      row.receipt = row.status === "unchanged" ? earlierReceipt : undefined;
    }
    this.rows.value = [...rows];
  }

  #showRows() {
    this.rows.value = [...this.rows.value];
  }

  #showChange(accepted: Accepted) {
    track(accepted, {title: this.title});
  }
}
