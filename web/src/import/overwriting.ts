// SPDX-License-Identifier: Apache-2.0
// A list of changes from another system can have a column whose name only happens to fit.  The
// Amount of a bank is not that of the invoice.
import {scopeOf} from "../registers/scope";
import {staySignedIn} from "../state/activity";
import {type CheckedRow, type Options, isOpen, requestPreview} from "./preview";
import type {Source} from "./source";

export const isOwnExport = ({layout}: Source): boolean =>
  layout.value!.columns.some(({name}) => name === "revision");

export const isListOfChanges = (source: Source): boolean =>
  scopeOf(source.target).verb === "update" && !isOwnExport(source);

/** Returns the members whose stored value the row replaces. */
export const listReplaced = ({changes = []}: CheckedRow): string[] =>
  changes.filter(({before}) => before !== undefined && before !== "").map(({member}) => member);

/** Any answer shows well enough which cells differ. */
const guessAnswers = ({layout}: Source): Options =>
  Object.fromEntries(
    layout
      .value!.questions.filter((one) => isOpen(one) && !["map", "join"].includes(one.option))
      .map(({option, choices}) => [option.replace("-", "_"), choices.at(0)?.value]),
  );

/** Checks the file as a list of changes. */
export async function checkChanges(source: Source, action: string): Promise<CheckedRow[]> {
  const options = {...source.options, ...guessAnswers(source), check: true, allow_revert: true};
  const preview = requestPreview({action, file: source.file, options, signal: source.signal});
  return (await staySignedIn(preview)).rows;
}

/** Leaves out each column that would replace a stored value.  The user can choose it again. */
export async function leaveOutOverwriting(source: Source): Promise<void> {
  if (source.error.value || !isListOfChanges(source)) return;
  const rows = await checkChanges(source, source.target.name);
  const paths = new Set(rows.flatMap(listReplaced).map((member) => `record.${member}`));
  // Nobody could choose a fixed column again, such as one that only its steps change.
  for (const {path, isFixed} of source.fields) if (isFixed) paths.delete(path);
  source.overwriting = [...paths].flatMap((path) => source.findColumns(path));
  for (const column of source.overwriting) source.assign(column, "", false);
  if (source.overwriting.length > 0) await source.read();
}
