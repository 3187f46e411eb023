// SPDX-License-Identifier: Apache-2.0
// Lets a page that has a part for each table show one table at a time.
import type {JSX} from "preact";
import {useId, useState} from "preact/hooks";
import {describeCollection} from "../state/descriptions";
import {lastTable} from "../state/last_table";
import {t} from "../texts";
import "../texts/en/designer";
import {labelOf} from "../texts/format";

type TableChoice = {shown: string; field: JSX.Element | null};

const toOption = (table: string): JSX.Element => (
  <option key={table} value={table}>
    {labelOf(table)}
  </option>
);

/** It begins with the table from which the user has come. */
export function useTableChoice(tables: string[]): TableChoice {
  const id = useId();
  const [chosen, setChosen] = useState(lastTable.name);
  const shown = tables.includes(chosen) ? chosen : tables[0];
  const groups = Map.groupBy(tables, (table) => describeCollection(table).menu_group);
  const field = (
    <div class="field short">
      <label for={id}>{t.designer.shownTable}</label>
      <select
        id={id}
        value={shown}
        onChange={({currentTarget: {value}}) => setChosen((lastTable.name = value))}
      >
        {groups.get(undefined)?.map(toOption)}
        {[...groups].map(
          ([group, own]) =>
            group && (
              <optgroup key={group} label={group}>
                {own.map(toOption)}
              </optgroup>
            ),
        )}
      </select>
    </div>
  );
  return {shown, field: tables.length > 1 ? field : null};
}
