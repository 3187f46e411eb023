// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {useId} from "preact/hooks";
import {type Description, listDescriptions} from "../state/descriptions";
import {t} from "../texts";
import {type Edits, withEdit} from "./collection_edits";
import {TextField} from "./controls";

const VERB = "set_group";

type Props = {collection: Description; edits: Edits; onChange: (edits: Edits) => void};

/** It offers the groups that exist, and those that the user has just typed for other tables. */
export function GroupField({collection, edits, onChange}: Props): JSX.Element {
  const {name, menu_group: present = ""} = collection;
  const list = useId();
  const idOf = (table: string): string => `${VERB} ${table}`;
  const offers = new Set(
    listDescriptions().flatMap(
      (one) => (one.name !== name && edits.get(idOf(one.name))?.value) || one.menu_group || [],
    ),
  );
  const enter = (value: string): void =>
    onChange(
      withEdit(
        edits,
        idOf(name),
        value === present ? undefined : {verb: VERB, collection: name, value},
      ),
    );
  return (
    <>
      <TextField
        label={t.designer.menuGroup}
        value={edits.get(idOf(name))?.value ?? present}
        placeholder={t.designer.noValue}
        list={list}
        onChange={enter}
      />
      <datalist id={list}>
        {[...offers].map((offer) => (
          <option key={offer} value={offer} />
        ))}
      </datalist>
    </>
  );
}
