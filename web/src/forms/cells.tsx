// SPDX-License-Identifier: Apache-2.0
// One member of a record, as a cell of a table edits it.
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {propertiesOf, propertyOf} from "../registers/properties";
import {scopeOf} from "../registers/scope";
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
  const record = propertyOf(withoutRevision(called).params, "record");
  const schema = propertiesOf(record).get(name);
  if (!schema || (scope.verb === "update" && describeCollection(scope.name).key.includes(name)))
    return undefined;
  const draft = new Draft(schema, value, {
    name,
    scope,
    path: ["record", name],
    isOptional: !record.required?.includes(name),
  });
  return draft.isAsked ? draft : undefined;
}

/** Lists, objects and files need a form. */
export const isSimple = ({kind}: Draft): boolean => !["array", "object", "file"].includes(kind);

/** Requires: the draft is simple. */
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
