// SPDX-License-Identifier: Apache-2.0
// The checks, views and sign-offs of a registered collection, and the user's edits of them.
import type {ComponentChildren as Children, JSX} from "preact";
import {isSignOff} from "../registers/columns";
import {labelExpression} from "../registers/contract_words";
import {isReplaced} from "../registers/served_columns";
import {type Description, savedViews} from "../state/descriptions";
import {linkToList} from "../state/router";
import {t} from "../texts";
import {labelOf, labelOfView} from "../texts/format";
import {Button} from "../ui/basics";
import {CertificateButton} from "./certificate/sheet";
import {type Edits, withEdit} from "./collection_edits";
import {listDeclaredColumns} from "./columns";
import {startConditions} from "./conditions";
import {EditForm, hasForm} from "./edit_forms";
import {GroupField} from "./group_field";
import {RenameTableButton} from "./rename_table";
import type {Edit} from "./requests";
import {RetireButton} from "./retiring/buttons";
import {startSignOff} from "./trail_form";

type Props = {collection: Description; edits: Edits; onChange: (edits: Edits) => void};

function Rules({collection: {name, checks}, edits, onChange}: Props): JSX.Element | null {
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
      .filter(({table}) => table === name)
      .map((view) =>
        item(
          "remove_view",
          view.name,
          <>
            {designer.removeView} <bdi>{labelOfView(view.name)}</bdi>
          </>,
        ),
      ),
    ...checks
      .filter(({purpose}) => purpose !== "closes")
      .map(({source: check}) =>
        item(
          "remove_check",
          check,
          <>
            {designer.removeCheck} <bdi>{labelExpression(name, check)}</bdi>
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
  const columns = listDeclaredColumns(collection.name);
  const shown = columns.filter(
    (one) =>
      !one.isOwner && !one.isDerived && !isSignOff(one) && !isReplaced(collection.name, one.name),
  );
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
      <GroupField {...props} />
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
        <Button
          icon="table"
          label={`${t.column.openTable}: ${labelOf(collection.name)}`}
          href={linkToList(collection.name)}
        >
          {t.column.openTable}
        </Button>
        {offer(designer.addView, {verb: "add_view", where: startConditions(shown)})}
        {offer(designer.addCheck, {verb: "add_check", where: startConditions(shown)})}
        {offer(designer.addSignOff, {verb: "add_sign_off", sign: startSignOff()})}
        <CertificateButton table={collection.name} />
        <RenameTableButton table={collection.name} />
        <RetireButton
          tables={[collection.name]}
          text={t.retiring.table}
          label={`${t.retiring.table}: ${labelOf(collection.name)}`}
        />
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
