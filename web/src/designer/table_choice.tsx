// SPDX-License-Identifier: Apache-2.0
// Lets a page that has a part for each table show only one group or one table.
import type {JSX} from "preact";
import {useId, useState} from "preact/hooks";
import {describeCollection} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/designer";
import {labelOf} from "../texts/format";

/** A page shows that many tables without a choice. */
const FEW_TABLES_MAX = 12;

/** The name of a table has no space, so it differs from the value of each group. */
const valueOfGroup = (group = ""): string => `group ${group}`;

type TableChoice = {shown: string[]; field: JSX.Element | null};

export function useTableChoice(tables: string[]): TableChoice {
  const id = useId();
  const [value, setValue] = useState("");
  if (tables.length <= FEW_TABLES_MAX) return {shown: tables, field: null};
  const groupOf = (table: string): string | undefined => describeCollection(table).menu_group;
  const chosen = tables.filter((one) => one === value || valueOfGroup(groupOf(one)) === value);
  const groups = [...new Set(tables.flatMap((one) => groupOf(one) ?? []))];
  const words = t.designer.shownTables;
  const field = (
    <div class="field short">
      <label for={id}>{words.label}</label>
      <select
        id={id}
        value={chosen.length > 0 ? value : ""}
        onChange={({currentTarget}) => setValue(currentTarget.value)}
      >
        <option value="">{words.all}</option>
        {groups.length > 0 && (
          <optgroup label={words.groups}>
            {groups.map((group) => (
              <option key={group} value={valueOfGroup(group)}>
                {group}
              </option>
            ))}
          </optgroup>
        )}
        <optgroup label={words.tables}>
          {tables.map((table) => (
            <option key={table} value={table}>
              {labelOf(table)}
            </option>
          ))}
        </optgroup>
      </select>
    </div>
  );
  return {shown: chosen.length > 0 ? chosen : tables, field};
}
