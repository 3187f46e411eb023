// SPDX-License-Identifier: Apache-2.0
// A list of changes from another system can have a column whose name only happens to fit.  The
// Amount of a bank is not that of the invoice.
import {scopeOf} from "../registers/scope";
import {staySignedIn} from "../state/activity";
import {type CheckedRow, type Options, type Preview, isOpen, requestPreview} from "./preview";
import type {Source} from "./source";

export const isOwnExport = ({layout}: Source): boolean =>
  layout.value!.columns.some(({name}) => name === "revision");

export const isListOfChanges = (source: Source): boolean =>
  scopeOf(source.target).verb === "update" && !isOwnExport(source);

export const replacesValues = ({changes = []}: CheckedRow): boolean =>
  changes.some(({before}) => before !== undefined && before !== "");

/** Any answer shows well enough which cells differ. */
const guessAnswers = ({layout}: Source): Options =>
  Object.fromEntries(
    layout
      .value!.questions.filter((one) => isOpen(one) && !["map", "join"].includes(one.option))
      .map(({option, choices}) => [option.replace("-", "_"), choices.at(0)?.value]),
  );

/** Checks the file as a list of changes. */
export function checkChanges(source: Source, action: string): Promise<Preview> {
  const options = {
    ...source.options,
    ...guessAnswers(source),
    check: true,
    changes: true,
    allow_revert: true,
    force: "true",
  };
  return staySignedIn(requestPreview({action, file: source.file, options, signal: source.signal}));
}

/** Leaves out each column that would replace a stored value.  The user can choose it again. */
export async function leaveOutOverwriting(source: Source): Promise<void> {
  if (source.error.value || !isListOfChanges(source)) return;
  const {questions} = await checkChanges(source, source.target.name);
  // Nobody could choose a fixed column again, such as one that only its steps change.
  source.overwriting = questions.flatMap(({remark}) =>
    source.findField(remark.params.field)?.isFixed ? [] : remark.column!,
  );
  for (const column of source.overwriting) source.assign(column, "", false);
  if (source.overwriting.length > 0) await source.read();
}
