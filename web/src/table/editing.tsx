// SPDX-License-Identifier: Apache-2.0
// Typing in cells.  A cell keeps its entry when its field closes, and leaving the row saves it.
//
// A row that needs a reason or a confirmation is held until the user asks for the dialog.  A dialog
// that opened by itself would take the next code of a scanner as the reason, and its Enter as a yes.
import {signal} from "@preact/signals";
import {findCreate, findUpdate} from "../forms/revisions";
import {CorrectSheet} from "../records/correct";
import {isSame} from "../records/differences";
import {isSimple} from "../registers/served_types";
import {makeTitle} from "../registers/titles";
import {memberOf} from "../state/descriptions";
import {linkToList} from "../state/router";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/grid";
import {Button, Note} from "../ui/basics";
import {openDialog, showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {type AddReason, confirmWrite, needsAnswer} from "./confirm";
import {type Position, TICKS} from "./cursor";
import {type EditedCell, RowEdit} from "./edits";
import {explainColumn, explainValue} from "./read_only";
import {askAbout, continueInForm, saveRow, validateRow} from "./save_row";
import {findFilterValue} from "./shown_list";
import type {Worksheet} from "./worksheet";

/** `text` and `fault` are what the cell had when its field opened. */
type Editor = {edit: RowEdit; cell: EditedCell; text: string; fault: string; isSelected: boolean};

export class Editing {
  readonly editor = signal<Editor | undefined>(undefined);
  /** Says at the active cell why it has not taken a key. */
  readonly remark = signal("");
  /** Why the contract would refuse any change in this line. */
  readonly refusal = signal({id: "", text: ""});
  #isEnded = false;

  constructor(readonly sheet: Worksheet) {}

  /** The entries in the cursor's row that are not sent. */
  get rowEdit(): RowEdit | undefined {
    return this.sheet.edits.findOpen(this.sheet.line.id);
  }

  /** Returns "" if the user can type into the active cell, or if it is not one of a member. */
  get obstacle(): string {
    const {
      collection,
      cursor,
      edits,
      column,
      line: {kind, id, row},
    } = this.sheet;
    if ((kind !== "record" && kind !== "new") || cursor.at.value.column === TICKS) return "";
    if (kind === "new" && edits.sent.value.some((edit) => edit.id === id))
      return t.grid.readOnly.isSent;
    return (
      (this.refusal.value.id === id && !this.rowEdit && this.refusal.value.text) ||
      explainColumn(collection, !row, column) ||
      explainValue(column!, row)
    );
  }

  /** Keeps the cursor at the open field while columns come and go. */
  followColumn(): void {
    const {edit, cell} = this.editor.peek() ?? {};
    if (!edit) return;
    const {list, cursor} = this.sheet;
    const at = cursor.at.peek();
    const columnIndex = list.gridColumns.findIndex(
      ({column}) => edit.cells.peek().get(column?.name ?? "") === cell,
    );
    if (cell!.isLost) this.close();
    else if (columnIndex >= 0 && columnIndex !== at.column)
      cursor.put({...at, column: columnIndex}, cursor.lineId);
  }

  moveTo(position: Position): void {
    const {id} = this.sheet.lines.value.at(position.line);
    if (id === this.sheet.line.id) this.close();
    else this.leave();
    this.remark.value = "";
    const line = this.sheet.lines.value.find(id) ?? position.line;
    this.sheet.cursor.put({...position, line}, id);
  }

  /** Opens the field of the active cell, with another text or for one.  Returns whether it has. */
  open({text, isSelected = false}: {text?: string; isSelected?: boolean} = {}): boolean {
    const {sheet} = this;
    const {kind, id, row} = sheet.line;
    this.remark.value = this.obstacle;
    if (this.remark.value || !sheet.column || (kind !== "record" && kind !== "new")) return false;
    const {name} = sheet.column;
    const [sent] = sheet.edits.findCell(id, name) ?? [];
    const edit = this.rowEdit ?? sheet.edits.add(this.#startRow());
    const cell = edit.touch(name, sent ? sent.draft.value : memberOf(row?.value, name))!;
    if (cell.theirs) [cell.seen, cell.theirs] = [cell.theirs.value, undefined];
    sheet.cursor.put(sheet.cursor.at.value, id);
    this.editor.value = {
      edit,
      cell,
      isSelected:
        isSelected || (!!cell.draft.choices && text === undefined && !cell.draft.error.value),
      text: cell.draft.text.value,
      fault: cell.draft.error.value,
    };
    if (text !== undefined) [cell.draft.text.value, cell.draft.error.value] = [text, ""];
    return true;
  }

  /** Closes the field, and keeps its entry. */
  close(): void {
    if (!this.editor.value) return;
    const {
      edit,
      cell: {draft},
      text,
    } = this.editor.value;
    this.editor.value = undefined;
    if (draft.text.value !== text) [edit.isDue, draft.error.value] = [true, draft.findFault()];
    this.sheet.edits.tidy(edit);
  }

  /** Takes back the open field, or else all entries of the row. */
  cancel(): void {
    const {cell, text = "", fault = ""} = this.editor.value ?? {};
    if (cell) [cell.draft.text.value, cell.draft.error.value] = [text, fault];
    else if (this.rowEdit) this.sheet.edits.remove(this.rowEdit);
    this.close();
    this.remark.value = "";
  }

  leave(): void {
    this.close();
    if (this.rowEdit?.isDue) this.save();
  }

  /** The page is left. */
  end(): void {
    this.#isEnded = true;
    this.close();
  }

  /** Sends or holds the cursor's row.  If a cell has a fault, it returns the column instead. */
  save(): number | undefined {
    this.close();
    const {
      rowEdit: edit,
      sheet: {
        edits,
        list,
        line: {row},
      },
    } = this;
    if (!edit) return undefined;
    edit.isDue = edit.isHeld.value = false;
    edit.seen = row?.value;
    const faulty = validateRow(edit);
    const columnIndex = list.gridColumns.findIndex(
      ({column}) =>
        column &&
        faulty.includes(column.name) &&
        isSimple(edit.cells.value.get(column.name)!.draft),
    );
    if (columnIndex >= 0) return columnIndex;
    const isAsBefore = [...edit.cells.value.values()].every((one) =>
      isSame(one.seen, one.draft.value),
    );
    if (faulty.length > 0) {
      if (!row) continueInForm(edit);
    } else if (row && isAsBefore && edit.questions.length === 0) edits.remove(edit);
    else if (needsAnswer(askAbout([edit]))) edit.isHeld.value = true;
    else void this.#send(edit, (action) => action);
    return undefined;
  }

  /** Asks once for all rows that are held, and sends them. */
  async saveHeld(): Promise<void> {
    this.leave();
    const {held} = this.sheet.edits;
    if (!held.length || openDialog.value) return;
    const question = askAbout(held);
    const addReason = await confirmWrite(question);
    // A new version can have raised a further question meanwhile.
    const isAnswered = askAbout(held).warnings.every((one) => question.warnings.includes(one));
    if (addReason && isAnswered) await Promise.all(held.map((edit) => this.#send(edit, addReason)));
  }

  /** Opens the form of the cursor's row, for a list, an object or a file. */
  openForm(): void {
    const {
      collection,
      edits,
      line: {row},
    } = this.sheet;
    if (!row) return continueInForm(this.rowEdit ?? this.#startRow(`${edits.blankId} form`));
    showDialog(
      <CorrectSheet
        name={findUpdate(collection)!.name}
        collection={collection}
        id={row.key}
        value={row.value}
        recordTitle={makeTitle(collection, row.key, row.value, row.titles)}
      />,
    );
  }

  #startRow(id = this.sheet.line.id): RowEdit {
    const {
      collection,
      list,
      line: {row},
    } = this.sheet;
    if (row) return new RowEdit(id, findUpdate(collection)!, row);
    const edit = new RowEdit(id, findCreate(collection)!);
    for (const column of list.columns) edit.touch(column.name, findFilterValue(list, column));
    return edit;
  }

  async #send(edit: RowEdit, addReason: AddReason): Promise<void> {
    const [
      wallet,
      {
        collection,
        list: {title},
      },
    ] = [walletId.value, this.sheet];
    if ((await saveRow(edit, addReason)) || !this.#isEnded || wallet !== walletId.value) return;
    showDialog(
      <Sheet title={title}>
        <Note kind="bad" title={t.grid.unsaved(1)}>
          {edit.fault}
        </Note>
        <Button href={linkToList(collection)}>{t.grid.show}</Button>
      </Sheet>,
    );
  }
}
