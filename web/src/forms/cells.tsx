// SPDX-License-Identifier: Apache-2.0
// One member of a record, as a cell of a table edits it.
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {scopeOf} from "../registers/scope";
import {partsOf, typeOfRecord} from "../registers/served_types";
import {describeCollection} from "../state/descriptions";
import type {Control} from "../ui/field";
import {ChoicePicker} from "./choice_picker";
import {Draft} from "./draft";
import {Input, describeChoice} from "./fields";
import {withoutRevision} from "./revisions";

/** `called` is a generated `create` or `update`.  Returns nothing if it cannot set the member. */
export function makeCellDraft(
  called: LedgerFunction,
  name: string,
  value?: unknown,
): Draft | undefined {
  const scope = scopeOf(called);
  const record = typeOfRecord(withoutRevision(called));
  const type = partsOf(record).get(name);
  if (!type || (scope.verb === "update" && describeCollection(scope.name).key.includes(name)))
    return undefined;
  const draft = new Draft(type, value, {
    name,
    scope,
    path: ["record", name],
    isOptional: !record.required?.includes(name),
  });
  return draft.isAsked ? draft : undefined;
}

/** Requires: the draft is simple.  Lists, objects and files need a form. */
export function CellInput({draft, control}: {draft: Draft; control?: Partial<Control>}): VNode {
  const attributes = {
    id: draft.id,
    "aria-label": draft.label,
    "aria-describedby": "",
    "aria-invalid": !!draft.error.value,
    ...control,
  };
  const options =
    draft.choices?.map((one) => ({key: JSON.stringify(one), title: describeChoice(draft, one)})) ??
    draft.type.listOptions?.(draft.text.value);
  if (options) return <ChoicePicker draft={draft} options={options} control={attributes} />;
  return <Input draft={draft} control={attributes} isInCell />;
}
