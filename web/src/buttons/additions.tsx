// SPDX-License-Identifier: Apache-2.0
// The part of the editor in which the user says which linked records a button adds.
import type {VNode} from "preact";
import type {Column} from "../registers/columns";
import {singularOf} from "../state/labels";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {Menu} from "../ui/menu";
import {Assignments} from "./assignments";
import {findTypedKey, listAddable, listFillable, listLacking} from "./columns";
import {ADDITIONS_MAX, type Addition, type Assignment} from "./steps";

/** It begins with a field for each required column. */
function makeAddition({scope, name}: Column): Addition {
  const empty = {table: scope.name, reference: name, set: []};
  return {...empty, set: listLacking(empty).map((one) => ({column: one.name, formula: ""}))};
}

type Props = {
  table: string;
  add: Addition[];
  faults: Map<Assignment, string>;
  onChange: (add: Addition[]) => void;
};

function TypedKeyHint({addition}: {addition: Addition}): VNode | null {
  const key = findTypedKey(addition);
  return key ? <p class="hint">{t.buttons.typedKey(key.label)}</p> : null;
}

export function Additions({table, add, faults, onChange}: Props): VNode {
  const words = t.buttons;
  const links = listAddable(table);
  return (
    <>
      {add.map((one, at) => (
        <fieldset>
          <legend>{words.newRecord(singularOf(one.table))}</legend>
          <TypedKeyHint addition={one} />
          <Assignments
            {...{faults, table: one.table, set: one.set}}
            columns={listFillable(one)}
            onChange={(set) => onChange(add.with(at, {...one, set}))}
          />
          <Button class="quiet" icon="close" onClick={() => onChange(add.toSpliced(at, 1))}>
            {words.removeRecord}
          </Button>
        </fieldset>
      ))}
      {links.length > 0 && add.length < ADDITIONS_MAX && (
        <div class="field">
          <Menu label={words.addRecord} icon="plus">
            {links.map((link) => (
              <Button onClick={() => onChange([...add, makeAddition(link)])}>
                {`${labelOf(link.scope.name)} (${link.label})`}
              </Button>
            ))}
          </Menu>
        </div>
      )}
    </>
  );
}
