// SPDX-License-Identifier: Apache-2.0
// What is left to do for a change of type.  It follows from the ledger alone, so any browser can
// continue the change.
import {fileDetails, isFile} from "jotchain/file_values";
import type {Row} from "jotchain/types";
import {findColumn} from "../../registers/served_columns";
import {type Description, describeCollection, memberOf, textOf} from "../../state/descriptions";
import {VALUES_ONLY, listAllRecords, readRecords} from "../../state/records";
import {mayChange} from "../record_calls";

/** A record, and the text of its old member. */
export type Cell = Row<unknown> & {text: string};

export type Survey = {
  /** It differs for each reading of the records. */
  id: number;
  /** The user can convert these. */
  cells: Cell[];
  /** The owner of each record that somebody else must convert, or "" if it has none. */
  others: string[];
  /** All values that the user can read. */
  texts: string[];
  signed: number;
  locked: number;
};

let surveys = 0;

const isErased = (value: unknown): boolean => Array.isArray(value) && value.length === 0;

/** Returns undefined for a private value that the user cannot read.  A file gives its name. */
function writeText(value: unknown): string | undefined {
  if (isFile(value)) return isErased(memberOf(value, "secret")) ? "" : fileDetails(value)?.name;
  if (value === undefined || value === null || isErased(value)) return "";
  return typeof value === "object" ? undefined : String(value);
}

/** Private values are most of the work of reading, so it asks only for those that it needs. */
async function readUnconverted(
  collection: string,
  member: string,
  signal: AbortSignal,
): Promise<Row<unknown>[]> {
  const options = {...VALUES_ONLY, signal};
  const stored = await listAllRecords(collection, {...options, private: false});
  const filled = stored.filter(({value}) => writeText(memberOf(value, member)) !== "");
  const sealed = filled.filter(({value}) => writeText(memberOf(value, member)) === undefined);
  const shown = await readRecords(
    collection,
    sealed.map(({key}) => key),
    options,
  );
  return filled.map((row) => shown.get(row.key) ?? row);
}

export async function surveyRecords(
  collection: string,
  member: string,
  signal: AbortSignal,
): Promise<Survey> {
  const signs = describeCollection(collection).sign_offs;
  const successor = findColumn(collection, member)?.successor ?? "";
  const mayUpdate = mayChange(collection, "update");
  const survey: Survey = {id: ++surveys, cells: [], others: [], texts: [], signed: 0, locked: 0};
  for (const row of await readUnconverted(collection, member, signal)) {
    const [old, next] = [memberOf(row.value, member), memberOf(row.value, successor)];
    const text = writeText(old);
    const isOpen = text !== "" && (next ?? undefined) === undefined;
    if (text) survey.texts.push(text);
    if (!isOpen) continue;
    const given = signs.filter(({name}) => memberOf(row.value, name));
    if (given.length > 0) ++survey.signed;
    if (given.some(({locks}) => locks)) ++survey.locked;
    if (text && mayUpdate(row.value)) survey.cells.push({...row, text});
    else survey.others.push(textOf(memberOf(row.value, "owner")));
  }
  return survey;
}

/** Whether a sign-off is refused to those who have converted a record. */
export const excludesAuthors = (table: Description): boolean =>
  table.sign_offs.some((sign) => sign.excludes_authors);

export const isFinished = (survey: Survey): boolean =>
  survey.cells.length + survey.others.length === 0;
