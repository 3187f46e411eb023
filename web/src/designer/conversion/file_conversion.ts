// SPDX-License-Identifier: Apache-2.0
// A private file is encrypted, so it becomes public only if it is opened and attached again.
import {fileDetails} from "jotchain/file_values";
import {downloadFile, uploadFile} from "jotchain/files";
import type {Action, StoredFile} from "jotchain/types";
import {awaitRefusals, saveEach} from "../../bulk/save_each";
import {FETCH_SECONDS} from "../../files/content";
import {makeUpdate} from "../../forms/revisions";
import type {Column} from "../../registers/columns";
import {findColumn} from "../../registers/served_columns";
import {memberOf} from "../../state/descriptions";
import {describeError} from "../../state/errors";
import {linkToList} from "../../state/router";
import {client} from "../../state/session";
import {t} from "../../texts";
import {findAction} from "../record_calls";
import type {Cell} from "./conversion_survey";

/** The node keeps an upload only for a while unless a transaction names it. */
const BATCH_FILES = 8;

async function attachAgain(
  {scope, name}: Column,
  {value}: Cell,
  signal: AbortSignal,
): Promise<Action> {
  const update = findAction(scope.name, "update")!;
  const {successor} = findColumn(scope.name, name)!;
  const old = memberOf(value, name) as StoredFile;
  const bytes = await downloadFile(client, old, {retrySeconds: FETCH_SECONDS, signal});
  const {name: fileName, type} = fileDetails(old)!;
  const target = {action: update.name, argument: `record.${successor}`};
  const file = await uploadFile(client, bytes, {...target, name: fileName, type, signal});
  const edits = new Map<string, unknown>([
    [successor, file],
    [name, undefined],
  ]);
  return makeUpdate(update, value, edits, {reason: t.designer.conversion.reason});
}

/* oxlint-disable no-await-in-loop -- only one file at a time is in memory */
/** `column` has the old type.  Returns by key why a record is not converted. */
export async function convertFiles(
  column: Column,
  cells: Cell[],
  signal: AbortSignal,
): Promise<Map<string, string>> {
  const collection = column.scope.name;
  const title = `${t.designer.conversion.title}: ${column.label}`;
  const refusals = new Map<string, string>();
  for (let at = 0; at < cells.length; at += BATCH_FILES) {
    const actions = new Map<string, Action>();
    for (const cell of cells.slice(at, at + BATCH_FILES))
      try {
        actions.set(cell.key, await attachAgain(column, cell, signal));
      } catch (error) {
        signal.throwIfAborted();
        refusals.set(cell.key, describeError(error));
      }
    if (actions.size === 0) continue;
    const saved = await saveEach(collection, actions, () => ({
      title,
      link: linkToList(collection),
    }));
    for (const [key, refusal] of await awaitRefusals(saved)) refusals.set(key, refusal);
  }
  return refusals;
}
