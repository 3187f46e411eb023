// SPDX-License-Identifier: Apache-2.0
// What makes a right open more, or less, than it says.
import type {JSX} from "preact";
import {nameMember} from "../members/common";
import {
  type TableRights,
  nameColumns,
  listDeclaredTables,
  readTableRights,
  selectRights,
} from "../members/table_rights";
import {listFirstStates} from "../registers/rights";
import {describeCollection} from "../state/descriptions";
import {type Member, status} from "../state/network";
import {t} from "../texts";
import {formatList, labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {findSelfGrants} from "./self_grants";

export function listSelfGrants(table: string, held: TableRights): string[] {
  if (held.read.length === 0) return [];
  const {computed, key} = describeCollection(table);
  return findSelfGrants(held, computed, [...key, ...listFirstStates(table).keys(), "owner"]);
}

/** Warns of people whose roles together open more than a reading right says. */
export function PeopleWarnings({people}: {people: Pick<Member, "id" | "roles">[]}): JSX.Element {
  const words = t.rights;
  const notes = listDeclaredTables().flatMap((table) => {
    const rights = readTableRights(table);
    return people
      .filter(({roles}) => !roles.includes(`reads_${table}`))
      .flatMap(({id, roles}) => {
        const columns = listSelfGrants(table, selectRights(rights, ["", ...roles]));
        return columns.length === 0 ? (
          []
        ) : (
          <Note kind="warn" title={words.selfGrant(nameMember(id), labelOf(table))}>
            {words.selfGrantAdvice(nameColumns(table, columns))}
          </Note>
        );
      });
  });
  return <>{notes}</>;
}

export function NodeWarning(): JSX.Element | null {
  const closed = listDeclaredTables().filter(
    (table) =>
      readTableRights(table).read.length > 0 && !status.value.private?.reads.includes(table),
  );
  return closed.length === 0 ? null : (
    <Note kind="warn" title={t.rights.nodeLacks(formatList(closed.map(labelOf)))}>
      {t.rights.nodeLacksAdvice}
    </Note>
  );
}
