// SPDX-License-Identifier: Apache-2.0
// Saves the entries in a row as one action.
//
// The record is read just before the action is signed, and the action names that revision.  So what
// a colleague has changed in other cells stays.  If it is the same cell, the user must decide.
import {FunctionChangedError, RefusedError} from "jotchain/errors";
import {listCreatedKeys} from "jotchain/outcome";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import {CallSheet, describeCreation} from "../forms/call";
import {awaitNextVersion, findNextVersion} from "../forms/carry_over";
import {warnOfLeftOut} from "../forms/left_out";
import {findObstacle} from "../forms/readers";
import {describeFailure, findRefusedColumn, isAboutRevision} from "../forms/refusals";
import {makeUpdate, warnOfFormerReaders} from "../forms/revisions";
import {compareWithStoredKeys} from "../forms/typed_keys";
import {resolveNames} from "../forms/typed_names";
import {isSame} from "../records/differences";
import {stepsOf} from "../records/steps";
import {listColumns} from "../registers/columns";
import {listFirstStates} from "../registers/rights";
import {scopeOf} from "../registers/scope";
import {makeTitle, readTitles, showValue} from "../registers/titles";
import {findChange} from "../state/change_list";
import {type Change, save} from "../state/changes";
import {hasPrivate, memberOf} from "../state/descriptions";
import {findFunction} from "../state/network";
import {readRecord} from "../state/records";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/grid";
import {labelOf} from "../texts/format";
import {showDialog} from "../widgets/dialog";
import {type AddReason, type Question, warnOfSignOffs} from "./confirm";
import {type RowEdit, editsOf, isChanged} from "./edits";
import type {BothForms} from "./plans";

const ATTEMPTS_MAX = 3;

/** The cells already say what is wrong. */
class MarkedError extends Error {}
/** The record already has all values of the row. */
class UnchangedError extends Error {}

const collectionOf = ({called}: RowEdit): string => scopeOf(called).name;

const titleOf = (edit: RowEdit): string =>
  !edit.row
    ? labelOf(edit.called.name)
    : makeTitle(collectionOf(edit), edit.row.key, edit.row.value, edit.row.titles);

/** Returns the height of its block, or throws its refusal. */
async function awaitBlock(change: Change): Promise<number> {
  if (await change.waitUntilSaved()) return change.transaction?.height ?? 0;
  const failure = change.transaction?.failure;
  throw change.error ?? (failure ? new RefusedError(failure) : new Error(change.note.value));
}

/** Only the receipt has a running number. */
function rememberCreation(collection: string, change: Change): void {
  const steps = stepsOf(collection);
  void steps.turns.run(
    async () =>
      (await change.waitUntilSaved()) &&
      steps.add(
        change.description.title,
        listCreatedKeys(change.transaction!).map((key) => ({key})),
      ),
  );
}

/** Opens the form for a new record, which can then be undone like a new row. */
export function openCreation(called: LedgerFunction, record?: object, onSent?: () => void): void {
  function onSaved(change: Change): void {
    onSent?.();
    rememberCreation(scopeOf(called).name, change);
  }
  showDialog(<CallSheet name={called.name} values={record && {record}} onSaved={onSaved} />);
}

const recordOf = (edit: RowEdit): object =>
  Object.fromEntries(
    [...listFirstStates(collectionOf(edit)), ...edit.values].filter(
      ([, value]) => value !== undefined,
    ),
  );

/** Runs just before the row is signed, so that rows keep their order and can wait for the node. */
async function resolveCells(edit: RowEdit): Promise<void> {
  const drafts = [...edit.cells.value.values()].map(({draft}) => draft);
  await Promise.all(drafts.map((draft) => resolveNames(draft)));
}

async function create(edit: RowEdit, addReason: AddReason): Promise<number> {
  const [collection, {called}] = [collectionOf(edit), edit];
  await Promise.all([...edit.cells.value.values()].map(({draft}) => compareWithStoredKeys(draft)));
  const description = describeCreation(called, collection, recordOf(edit));
  const readers = isRestricted(called.params) && {[READERS]: []};
  async function makeActions(): Promise<Action[]> {
    await resolveCells(edit);
    const record = recordOf(edit);
    // A reference can be the key, to which the description links.
    Object.assign(description, describeCreation(called, collection, record));
    return [addReason({action: called.name, record, ...readers})];
  }
  const change = await save(makeActions, description, [called]);
  rememberCreation(collection, change);
  void warnOfLeftOut(collection, change);
  return awaitBlock(change);
}

async function readBothForms(collection: string, key: string): Promise<BothForms> {
  const [stored, shown = stored] = await Promise.all([
    readRecord(collection, key, {private: false}),
    hasPrivate(collection) ? readRecord(collection, key) : undefined,
  ]);
  if (!stored || !shown) throw new Error(t.forms.deletedMeanwhile);
  if (stored.height !== shown.height) throw new RefusedError({code: "record_changed"});
  return {stored: stored.value, shown: shown.value};
}

/** Throws if a cell would replace a value that the user has not seen. */
async function markConflicts(edit: RowEdit, shown: unknown): Promise<void> {
  const columns = listColumns(collectionOf(edit)).filter(({name}) => {
    const [cell, value] = [edit.cells.value.get(name), memberOf(shown, name)];
    return cell && !isSame(value, cell.seen) && !isSame(value, cell.draft.value);
  });
  if (!columns.length) return;
  const titles = await readTitles(columns, [shown]);
  for (const column of columns) {
    const [cell, value] = [edit.cells.value.get(column.name)!, memberOf(shown, column.name)];
    cell.theirs = {value};
    cell.draft.error.value = t.grid.conflict(column.label, showValue(column, value, titles));
  }
  throw new MarkedError();
}

/** `seen` is the record for which the user has confirmed the warnings. */
async function update(
  edit: RowEdit,
  seen: unknown,
  addReason: AddReason,
  attempt = 1,
): Promise<number> {
  const [collection, {key}] = [collectionOf(edit), edit.row!];
  const [earlier, steps] = [findChange(collection, key), stepsOf(collection)];
  let before: unknown;
  async function makeActions(): Promise<Action[]> {
    await earlier?.waitUntilSaved();
    await resolveCells(edit);
    const {stored, shown} = await readBothForms(collection, key);
    await markConflicts(edit, (before = shown));
    const warning = warnOfSignOffs(collection, shown);
    if (warning && warning !== warnOfSignOffs(collection, seen)) throw new Error(warning);
    // A cell that was only opened keeps its stored private value.
    const edits = [...edit.values].filter(([name, value]) => !isSame(value, memberOf(shown, name)));
    if (!edits.length) throw new UnchangedError();
    return [addReason(makeUpdate(edit.called, stored, new Map(edits), {shown}))];
  }
  const title = t.forms.corrected(titleOf(edit));
  try {
    const height = await awaitBlock(
      await save(
        makeActions,
        {title, link: linkToRecord(collection, key), records: [{collection, key}]},
        [edit.called],
      ),
    );
    steps.add(title, [{key, before}]);
    return height;
  } catch (error) {
    const wasOvertaken = error instanceof RefusedError && isAboutRevision(error.failure);
    if (!wasOvertaken || attempt === ATTEMPTS_MAX) throw error;
    return update(edit, seen, addReason, attempt + 1);
  }
}

/** A fault that is about no cell with an entry appears at the last of them. */
function markFault(edit: RowEdit, sentence: string, member = ""): void {
  const cells = edit.cells.value;
  const cell = cells.get(member) ?? [...cells.values()].findLast(isChanged);
  if (cell) cell.draft.error.value = sentence;
}

/** Shows the fault of each cell, and returns the members that have one. */
export function validateRow(edit: RowEdit): string[] {
  const cells = [...edit.cells.value].filter(([, {isLost}]) => !isLost);
  for (const [, {draft, theirs}] of cells) if (!theirs) draft.error.value = draft.findFault();
  return cells.filter(([, {draft}]) => draft.error.value).map(([name]) => name);
}

/** Continues a new row in the form, which also has the members that the grid cannot take. */
export function continueInForm(edit: RowEdit): void {
  const changed = [...edit.cells.value].filter(([, cell]) => isChanged(cell) || cell.seen);
  const record = Object.fromEntries(changed.map(([name, {draft}]) => [name, draft.value]));
  openCreation(edit.called, record, () => editsOf(collectionOf(edit)).remove(edit));
}

/** Returns what the user may have to confirm before these rows are saved. */
export function askAbout(rows: RowEdit[]): Question {
  const [first] = rows;
  const collection = collectionOf(first);
  const title = first.row ? t.forms.correctTitle(titleOf(first)) : titleOf(first);
  return {
    functions: [...new Set(rows.map(({called}) => called))],
    title: rows.length > 1 ? t.grid.held.title(rows.length) : title,
    warnings: rows.flatMap(({row, seen, values, questions}) => [
      ...questions,
      ...(row
        ? [warnOfSignOffs(collection, seen), warnOfFormerReaders(collection, seen, values)]
        : []),
    ]),
  };
}

/** Returns false if the row was refused. */
export async function saveRow(edit: RowEdit, addReason: AddReason): Promise<boolean> {
  const {called, seen} = edit;
  edit.questions = [];
  const edits = editsOf(collectionOf(edit));
  edits.markSent(edit);
  try {
    const obstacle = findFunction(called.name) ? findObstacle(called) : t.errors.unknown_action;
    if (obstacle) throw new Error(obstacle);
    const height = await (edit.row ? update(edit, seen, addReason) : create(edit, addReason));
    edits.markSaved(edit, height);
    return true;
  } catch (error) {
    if (error instanceof UnchangedError) {
      edits.remove(edit);
      return true;
    }
    if (error instanceof FunctionChangedError) await awaitNextVersion(called);
    if (error instanceof FunctionChangedError && findNextVersion(called))
      return saveInNextVersion(edit, addReason);
    if (!(error instanceof MarkedError))
      markFault(edit, describeFailure(error), findRefusedColumn(error));
    edits.reopen(edit);
    return false;
  }
}

/** A new version could publish a value that was private when the user typed it. */
async function saveInNextVersion(edit: RowEdit, addReason: AddReason): Promise<boolean> {
  const edits = editsOf(collectionOf(edit));
  edit.followVersion();
  const isValid = validateRow(edit).length === 0;
  if (isValid && edit.questions.length === 0) return saveRow(edit, addReason);
  edit.isHeld.value = isValid;
  edits.reopen(edit);
  return false;
}
