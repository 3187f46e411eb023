// SPDX-License-Identifier: Apache-2.0
// What the user has typed into the cells of a collection, until its list shows it.  It outlasts the
// page, so that a late refusal loses nothing.
import {batch, signal} from "@preact/signals";
import type {LedgerFunction} from "jotchain/types";
import {carryOver, compareReaders, findNextVersion, findSuccessor} from "../forms/carry_over";
import {makeCellDraft} from "../forms/cells";
import type {Draft} from "../forms/draft";
import type {TitledRow} from "../records/columns";
import {toCurrentForm} from "../registers/columns";
import {scopeOf} from "../registers/scope";
import {functions} from "../state/network";
import {walletId} from "../state/session";

export type EditedCell = {
  draft: Draft;
  /** The text that its field had at first. */
  firstText: string;
  /** The value that the user means to replace. */
  seen: unknown;
  /** The value that somebody else has saved meanwhile, until the user opens the cell again. */
  theirs?: {value: unknown};
  /** Its column has gone. */
  isLost?: boolean;
};

export const isChanged = ({draft, firstText}: EditedCell): boolean =>
  draft.text.value !== firstText;

/** The cells of one row that are saved as one action. */
export class RowEdit {
  readonly cells = signal(new Map<string, EditedCell>());
  /** Leaving the row saves it.  After a refusal, that needs another entry. */
  isDue = false;
  /** It is complete, and waits for a reason or a confirmation. */
  readonly isHeld = signal(false);
  /** The record that was on the screen when the user finished the row. */
  seen: unknown;
  /** The height of the block that has it. */
  savedAt?: number;
  /** What a new version of the function means for the entries.  The user must confirm it. */
  questions: string[] = [];

  /** `id` is that of its line.  A new record has no `row`. */
  constructor(
    readonly id: string,
    public called: LedgerFunction,
    readonly row?: TitledRow,
  ) {}

  get fault(): string {
    return [...this.cells.value.values()].map(({draft}) => draft.error.value).find(Boolean) ?? "";
  }

  get values(): Map<string, unknown> {
    const kept = [...this.cells.value].filter(([, {isLost}]) => !isLost);
    return new Map(kept.map(([name, {draft}]) => [name, draft.value]));
  }

  /** Moves the entries to the present version.  Those without a place stay until she confirms. */
  followVersion(): void {
    const called = findNextVersion(this.called);
    if (!called) return;
    const cells = new Map<string, EditedCell>();
    for (const [name, cell] of this.cells.value) {
      const present = findSuccessor(cell.draft);
      const draft = makeCellDraft(called, present, cell.seen);
      const firstText = draft?.text.value;
      this.questions.push(...carryOver(cell.draft, draft));
      if (draft) cells.set(present, Object.assign(cell, {draft, firstText}));
      else if (cell.draft.isEntered) cells.set(name, Object.assign(cell, {isLost: true}));
    }
    this.questions.push(...compareReaders(this.called, called));
    this.seen = toCurrentForm(scopeOf(called).name, this.seen);
    this.called = called;
    this.cells.value = cells;
  }

  /** Returns the cell of a member, unless the function does not take it. */
  touch(name: string, seen: unknown): EditedCell | undefined {
    const draft = !this.cells.value.has(name) && makeCellDraft(this.called, name, seen);
    if (draft) {
      this.cells.value = new Map(this.cells.value).set(name, {
        draft,
        seen,
        firstText: draft.text.value,
      });
    }
    return this.cells.value.get(name);
  }
}

export class Edits {
  /** Rows that are not sent yet, or were refused. */
  readonly open = signal<RowEdit[]>([]);
  readonly sent = signal<RowEdit[]>([]);
  readonly newRowCount = signal(0);

  get blankId(): string {
    return `new ${this.newRowCount.value}`;
  }

  get held(): RowEdit[] {
    return this.open.value.filter(({isHeld}) => isHeld.value);
  }

  findOpen(id: string): RowEdit | undefined {
    return this.open.value.find((edit) => edit.id === id);
  }

  /** Returns the newest entry in a cell, and whether it is sent. */
  findCell(id: string, name: string): [EditedCell, boolean] | undefined {
    const edit = [...this.sent.value, ...this.open.value].findLast(
      (one) => one.id === id && one.cells.value.has(name),
    );
    return edit && [edit.cells.value.get(name)!, edit !== this.findOpen(id)];
  }

  add(edit: RowEdit): RowEdit {
    batch(() => {
      if (edit.id === this.blankId) ++this.newRowCount.value;
      this.open.value = [...this.open.value, edit];
    });
    return edit;
  }

  remove(edit: RowEdit): void {
    for (const list of [this.open, this.sent])
      if (list.value.includes(edit)) list.value = list.value.filter((other) => other !== edit);
  }

  /** Forgets the cells that have no entry, and the row if none has one. */
  tidy(edit: RowEdit): void {
    const changed = [...edit.cells.value].filter(([, cell]) => isChanged(cell));
    if (!changed.length) this.remove(edit);
    else if (edit.row) edit.cells.value = new Map(changed);
  }

  markSent(edit: RowEdit): void {
    batch(() => {
      edit.isHeld.value = false;
      this.remove(edit);
      this.sent.value = [...this.sent.value, edit];
    });
  }

  markSaved(edit: RowEdit, height: number): void {
    edit.savedAt = height;
    this.sent.value = [...this.sent.value];
  }

  /** The user may have typed into the row again meanwhile.  Those entries are the newer ones. */
  reopen(edit: RowEdit): void {
    const newer = this.findOpen(edit.id);
    batch(() => {
      this.remove(edit);
      if (newer) newer.cells.value = new Map([...edit.cells.value, ...newer.cells.value]);
      else this.add(edit);
      if (newer) newer.isHeld.value = false;
      newer?.questions.push(...edit.questions);
    });
  }

  /** Forgets what a list at this height shows by itself. */
  forgetUpTo(height: number): void {
    for (const edit of this.sent.value) if ((edit.savedAt ?? Infinity) <= height) this.remove(edit);
  }
}

const all = new Map<string, Edits>();
walletId.subscribe(() => all.clear());
functions.subscribe(() => {
  for (const {open} of all.values()) for (const edit of open.value) edit.followVersion();
});
addEventListener(
  "beforeunload",
  (event) => [...all.values()].some(({open}) => open.value.length > 0) && event.preventDefault(),
);

export function editsOf(collection: string): Edits {
  if (!all.has(collection)) all.set(collection, new Edits());
  return all.get(collection)!;
}
