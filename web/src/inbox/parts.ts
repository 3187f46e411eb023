// SPDX-License-Identifier: Apache-2.0
// An entry has answers for a record of its form's table, and can have some for the record to which
// that one refers.
import {findColumn, isRetiredChoice} from "../registers/served_columns";
import {type Entry, type EntryFile, listFilled} from "./entries";

/** The answers for one record.  The `column` of a file is one of this table, if it still exists. */
export type Part = Pick<Entry, "collection" | "values" | "unplaced"> & {files: EntryFile[]};
export type Parts = {own: Part; linked?: Part & {reference: string}};

/** Moves each answer whose choice was retired to `unplaced`. */
function withOfferedChoices<P extends Part>(part: P): P {
  const [values, unplaced] = [{...part.values}, {...part.unplaced}];
  for (const {name} of listFilled(part)) {
    const choice = String(values[name]);
    if (!isRetiredChoice(part.collection, name, choice)) continue;
    unplaced[name] = choice;
    delete values[name];
  }
  return {...part, values, unplaced};
}

/** If the reference was removed, no column can take the linked answers. */
function withPresentReference(entry: Entry): Entry {
  const {collection, linked, unplaced} = entry;
  if (!linked || findColumn(collection, linked.reference)?.target === linked.collection)
    return entry;
  const answers = Object.entries({...linked.values, ...linked.unplaced}).map(([name, answer]) => [
    `${linked.reference} ${name}`,
    answer,
  ]);
  return {...entry, linked: undefined, unplaced: {...unplaced, ...Object.fromEntries(answers)}};
}

export function splitEntry(entry: Entry): Parts {
  const {collection, values, unplaced, linked, files = []} = withPresentReference(entry);
  const prefix = `${linked?.reference}.`;
  const isLinked = ({column}: EntryFile): boolean => !!linked && column.startsWith(prefix);
  const shorten = (file: EntryFile): EntryFile => ({
    ...file,
    column: file.column.slice(prefix.length),
  });
  const ownFiles = files.filter((file) => !isLinked(file));
  return {
    own: withOfferedChoices({collection, values, unplaced, files: ownFiles}),
    linked: linked && withOfferedChoices({...linked, files: files.filter(isLinked).map(shorten)}),
  };
}

/** The linked record comes first, because the other one needs its key. */
export const listInOrder = ({own, linked}: Parts): Part[] => (linked ? [linked, own] : [own]);
