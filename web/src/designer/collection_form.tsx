// SPDX-License-Identifier: Apache-2.0
// The members, checks and views of a registered collection, and the user's edits of them.
import type {ComponentChildren as Children, JSX} from "preact";
import {isSignOff} from "../registers/members";
import {type Description, memberOf, savedViews, textsOf} from "../state/descriptions";
import {language, t} from "../texts";
import {labelOf, labelOfView} from "../texts/format";
import {Button} from "../ui/basics";
import {
  type TypedColumn,
  hasProtocol3,
  listColumns,
  listNextTypes,
  nameType,
  typeOfColumn,
} from "./columns";
import {startConditions} from "./conditions";
import {ConversionNote, linkToConversion} from "./conversion_note";
import {EditForm, hasForm, listFormulaInputs} from "./edit_forms";
import type {Edit} from "./requests";
import {startSignOff} from "./trail_form";

/** The edits of all collections, by a text that identifies their controls. */
export type Edits = Map<string, Edit>;

type Props = {collection: Description; edits: Edits; onChange: (edits: Edits) => void};

export function withEdit(edits: Edits, id: string, edit?: Edit): Edits {
  const changed = new Map(edits);
  if (edit) changed.set(id, edit);
  else changed.delete(id);
  return changed;
}

const startFormula = (inputs: TypedColumn[]): Edit["formula"] => ({
  left: inputs[0].name,
  op: "+",
  right: "",
});

function ColumnButtons(props: Props & {column: TypedColumn}): JSX.Element {
  const {collection, edits, onChange, column} = props;
  const {name, label, kind, decimals} = column;
  const inputs = listFormulaInputs(listColumns(collection.name), name);
  const offer = (title: string, edit: Omit<Edit, "collection">): JSX.Element => {
    const id = `${edit.verb} ${collection.name}.${name}`;
    const added = edits.get(id) ?? {...edit, collection: collection.name, member: name};
    return (
      <Button
        class="quiet"
        label={`${title}: ${label}`}
        onClick={() => onChange(withEdit(edits, id, added))}
      >
        {title}
      </Button>
    );
  };
  const {designer} = t;
  return (
    <>
      {kind === "choice" && offer(designer.addChoice, {verb: "add_choice"})}
      {collection.computed.has(name) &&
        inputs.length > 0 &&
        offer(designer.changeFormula, {verb: "compute", decimals, formula: startFormula(inputs)})}
      {hasProtocol3() &&
        collection.replaced.size === 0 &&
        listNextTypes(collection, column).length > 0 && (
          <Button
            class="quiet"
            label={`${designer.conversion.title}: ${label}`}
            href={linkToConversion(collection, name)}
          >
            {designer.conversion.title}
          </Button>
        )}
    </>
  );
}

function describeType({computed, number, key}: Description, column: TypedColumn): string {
  const {types} = t.designer;
  if (computed.has(column.name)) return types.computed;
  if (number && key.includes(column.name)) return types.number;
  return nameType(typeOfColumn(column));
}

function MemberRow(props: Props & {column: TypedColumn}): JSX.Element {
  const {
    collection,
    edits,
    onChange,
    column: {name, label, isPrivate},
  } = props;
  const id = `${collection.name}.${name}`;
  const edit = edits.get(id);
  const change = (after?: Omit<Edit, "collection">): void =>
    onChange(withEdit(edits, id, after && {...after, collection: collection.name, member: name}));
  const isKey = collection.key.includes(name);
  const isRemoved = edit?.verb === "remove";
  return (
    <tr>
      <th scope="row">
        <input
          dir="auto"
          aria-label={`${t.designer.name}: ${label}`}
          value={edit?.label ?? label}
          disabled={isRemoved}
          onInput={({currentTarget: {value}}) =>
            change(
              value === label
                ? undefined
                : {verb: "rename", label: value, language: language.value},
            )
          }
        />
      </th>
      <td data-name={t.designer.type}>{describeType(collection, props.column)}</td>
      <td data-name={t.import.visibility}>
        {isPrivate ? t.import.private : t.import.public}
        {isKey && ` · ${t.designer.key}`}
      </td>
      <td data-name={t.designer.remove}>
        <input
          type="checkbox"
          aria-label={`${t.designer.remove}: ${label}`}
          checked={isRemoved}
          disabled={isKey || [...collection.replaced.values()].includes(name)}
          onChange={() => change(isRemoved ? undefined : {verb: "remove"})}
        />
      </td>
      <td class="offers">
        <ColumnButtons {...props} />
      </td>
    </tr>
  );
}

function Rules({collection: {name, entry}, edits, onChange}: Props): JSX.Element | null {
  const {designer} = t;
  const item = (verb: Edit["verb"], value: string, text: Children): JSX.Element => {
    const id = `${verb} ${name} ${value}`;
    const toggle = (): void =>
      onChange(withEdit(edits, id, edits.has(id) ? undefined : {verb, collection: name, value}));
    return (
      <label key={id} class="tickbox">
        <input type="checkbox" checked={edits.has(id)} onChange={toggle} />
        <span>{text}</span>
      </label>
    );
  };
  const items = [
    ...savedViews.value
      .filter(({collection}) => collection === name)
      .map((view) =>
        item(
          "remove_view",
          view.name,
          <>
            {designer.removeView} <bdi>{labelOfView(view.name)}</bdi>
          </>,
        ),
      ),
    ...textsOf(memberOf(entry, "checks")).map((check) =>
      item(
        "remove_check",
        check,
        <>
          {designer.removeCheck} <code>{check}</code>
        </>,
      ),
    ),
  ];
  return items.length === 0 ? null : (
    <details class="after">
      <summary>{designer.viewsAndChecks}</summary>
      {items}
    </details>
  );
}

let addedEdits = 0;

export function CollectionForm(props: Props): JSX.Element {
  const {collection, edits, onChange} = props;
  const {designer} = t;
  const columns = listColumns(collection.name);
  const shown = columns.filter(
    (one) => !one.isOwner && !isSignOff(one) && !collection.replaced.has(one.name),
  );
  const inputs = listFormulaInputs(columns);
  const offer = (title: string, edit: Omit<Edit, "collection">): JSX.Element => (
    <Button
      icon="plus"
      label={`${title}: ${labelOf(collection.name)}`}
      onClick={() =>
        onChange(withEdit(edits, String(++addedEdits), {...edit, collection: collection.name}))
      }
    >
      {title}
    </Button>
  );
  return (
    <section>
      <h2>
        <bdi>{labelOf(collection.name)}</bdi>
      </h2>
      <ConversionNote collection={collection.name} />
      <table class="stack grid members">
        <thead>
          <tr>
            <th>{designer.name}</th>
            <th>{designer.type}</th>
            <th>{t.import.visibility}</th>
            <th>{designer.remove}</th>
            <td />
          </tr>
        </thead>
        <tbody>
          {shown.map((one) => (
            <MemberRow key={one.name} {...props} column={one} />
          ))}
        </tbody>
      </table>
      <Rules {...props} />
      {[...edits]
        .filter(
          ([, edit]) =>
            edit.collection === collection.name &&
            hasForm(edit.verb) &&
            edit.verb !== "add_collection",
        )
        .map(([id, edit]) => (
          <EditForm
            key={id}
            edit={edit}
            onChange={(changed) => onChange(withEdit(edits, id, changed))}
          />
        ))}
      <div class="buttons after">
        {offer(designer.addColumn, {verb: "add", label: "", type: "string", public: false})}
        {hasProtocol3() &&
          inputs.length > 0 &&
          offer(designer.addFormula, {verb: "compute", formula: startFormula(inputs)})}
        {offer(designer.addView, {verb: "add_view", where: startConditions(shown)})}
        {offer(designer.addCheck, {verb: "add_check", where: startConditions(shown)})}
        {hasProtocol3() && offer(designer.addSignOff, {verb: "add_sign_off", sign: startSignOff()})}
      </div>
    </section>
  );
}

/** A new collection follows this one in its roles. */
export function NewCollections({collection, edits, onChange}: Props): JSX.Element {
  const add = (): void =>
    onChange(
      withEdit(edits, String(++addedEdits), {
        verb: "add_collection",
        collection: collection.name,
        label: t.designer.name,
        number_label: t.designer.numberLabel,
      }),
    );
  if (!hasProtocol3()) return <p class="under after">{t.designer.needsVersion3}</p>;
  return (
    <section>
      {[...edits]
        .filter(([, {verb}]) => verb === "add_collection")
        .map(([id, edit]) => (
          <EditForm
            key={id}
            edit={edit}
            onChange={(changed) => onChange(withEdit(edits, id, changed))}
          />
        ))}
      <p class="after">
        <Button icon="plus" onClick={add}>
          {t.designer.addList}
        </Button>
      </p>
    </section>
  );
}
