// SPDX-License-Identifier: Apache-2.0
// The part of the editor that says to which records a button applies.
import type {VNode} from "preact";
import {type Option, SelectField} from "../designer/controls";
import {convertView} from "../designer/propose_view";
import {compile, requestSource} from "../designer/requests";
import {describeRefusal} from "../designer/submit";
import {FileError} from "../import/preview";
import {FilterSheet} from "../records/filter_sheet";
import {FilterChips, listFilterable} from "../records/filters";
import type {Column} from "../registers/columns";
import {describeCollection} from "../state/descriptions";
import type {Condition, Filter} from "../state/list_views";
import {t} from "../texts";
import {labelOfView} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {followCondition, listAllColumns, listTableViews} from "./condition";

/** Throws for a private text that no view of the register could have. */
async function requirePublishable(table: string, filter: Filter): Promise<void> {
  const column = listFilterable(listAllColumns(table)).find(({name}) => name === filter.member)!;
  if (!column.isPrivate || column.kind === "date") return;
  const view = {collection: table, name: crypto.randomUUID(), sort: "", group: "", columns: []};
  const {signal} = new AbortController();
  const source = await requestSource(describeCollection(table).contract, signal);
  try {
    await compile(source, [convertView({...view, filters: [filter]})], signal);
  } catch (cause) {
    const isPrivate = cause instanceof FileError && cause.remark.code === "private_literal";
    const message = isPrivate
      ? t.buttons.condition.isPrivate(column.label)
      : describeRefusal(cause);
    throw new Error(message, {cause});
  }
}

/** Returns the form that is stored, or throws why the condition cannot be saved. */
export async function finishCondition(
  table: string,
  condition: Condition,
): Promise<Condition | undefined> {
  const {view, filters, lost} = followCondition(table, condition);
  if (lost.length > 0 || (condition.view && !view)) throw new Error(t.buttons.condition.isLost);
  // oxlint-disable-next-line no-await-in-loop -- the node takes one request of a wallet at a time
  for (const filter of filters) await requirePublishable(table, filter);
  return view || filters.length > 0 ? {view: condition.view, filters} : undefined;
}

type Props = {table: string; value: Condition; onChange: (value: Condition) => void};

export function ConditionField({table, value, onChange}: Props): VNode {
  const words = t.buttons.condition;
  const columns = listFilterable(listAllColumns(table));
  const {view, filters, lost} = followCondition(table, value);
  const options: Option[] = [
    ["", words.allRecords],
    ...listTableViews(table).map(({name}): Option => [name, labelOfView(name)]),
  ];
  if (value.view && !view) options.push([value.view, words.removedView]);
  const replace = ({member}: Filter, ...added: Filter[]): void =>
    onChange({
      ...value,
      filters: [...filters.filter((one) => one.member !== member), ...added, ...lost],
    });
  const edit = (first: Column): void =>
    showDialog(
      <FilterSheet
        {...{columns, first, filters}}
        isForButton
        onApply={(one) => replace(one, one)}
      />,
    );
  return (
    <fieldset>
      <legend>{words.title}</legend>
      <SelectField
        label={words.view}
        {...{options, value: value.view}}
        onChange={(name) => onChange({...value, view: name})}
      />
      <FilterChips {...{columns, filters, view}} onEdit={edit} onRemove={(one) => replace(one)} />
      {lost.length > 0 && (
        <Note
          kind="bad"
          title={words.isLost}
          buttons={<Button onClick={() => onChange({...value, filters})}>{words.dropLost}</Button>}
        />
      )}
      <Button icon="filter" onClick={() => edit(columns[0])}>
        {words.addFilter}
      </Button>
    </fieldset>
  );
}
