// SPDX-License-Identifier: Apache-2.0
// Chooses the table for a file, and then one of its actions.
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {listCollections} from "../state/collections";
import {findFunction} from "../state/network";
import {t} from "../texts";
import "../texts/en/import";
import {labelOf} from "../texts/format";
import type {Source} from "./source";
import {countFitting, findTableOf, listActions} from "./targets";

export type TargetProps = {target?: LedgerFunction; onTarget: (target?: LedgerFunction) => void};
/** `compared` has the file as it was read for each table, with the best fit first. */
type Props = TargetProps & {noTarget: string; isDisabled: boolean; compared?: Source[]};
type Choice = {name: string; label: string; group?: string};

/** No table has this name. */
const NO_TABLE = "-";

function listChoices(compared: Source[]): Choice[] {
  const fitting = compared.map((one): Choice => {
    const name = findTableOf(one.target);
    const {length} = one.layout.value!.columns;
    return {name, label: t.import.fit(labelOf(name), countFitting(one), length)};
  });
  const others = [...listCollections(), {name: "", label: t.import.otherActions}].filter(
    ({name}) => listActions(name).length > 0 && fitting.every((one) => one.name !== name),
  );
  return [...fitting, ...others];
}

export function TargetField({target, onTarget, compared = [], ...props}: Props): VNode {
  const [chosen, setChosen] = useState<string>();
  const table = target ? (chosen ?? findTableOf(target)) : NO_TABLE;
  const own = listActions(table);
  // The address can name an action that only programs call.
  const actions = target && own.every(({name}) => name !== target.name) ? [target, ...own] : own;
  function choose(name: string): void {
    setChosen(name);
    onTarget(
      compared.find((one) => findTableOf(one.target) === name)?.target ?? listActions(name).at(0),
    );
  }
  return (
    <>
      <div class="field short">
        <label for="import-table">{t.import.whereTo}</label>
        <select
          id="import-table"
          value={table}
          disabled={props.isDisabled}
          onChange={({currentTarget}) => choose(currentTarget.value)}
        >
          <option value={NO_TABLE}>{props.noTarget}</option>
          {[...Map.groupBy(listChoices(compared), ({group}) => group ?? t.import.tables)].map(
            ([group, choices]) => (
              <optgroup key={group} label={group}>
                {choices.map(({name, label}) => (
                  <option key={name} value={name}>
                    {label}
                  </option>
                ))}
              </optgroup>
            ),
          )}
        </select>
      </div>
      {target && (
        <div class="field short">
          <label for="import-function">{t.import.whatToDo}</label>
          <select
            id="import-function"
            value={target.name}
            disabled={props.isDisabled}
            onChange={({currentTarget}) => {
              setChosen(table);
              onTarget(findFunction(currentTarget.value));
            }}
          >
            {actions.map(({name}) => (
              <option key={name} value={name}>
                {labelOf(name)}
              </option>
            ))}
          </select>
        </div>
      )}
    </>
  );
}
