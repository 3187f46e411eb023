// SPDX-License-Identifier: Apache-2.0
// What makes a right open more, or less, than it says.
import type {JSX} from "preact";
import {nameMember} from "../members/common";
import {
  type TableRights,
  listDeclaredTables,
  readTableRights,
  selectRights,
} from "../members/table_rights";
import {findPathEnd} from "../registers/paths";
import {listFirstStates} from "../registers/rights";
import {listFormulas} from "../registers/served_columns";
import {describeCollection} from "../state/descriptions";
import {type Participant, status} from "../state/network";
import {t} from "../texts";
import {formatList, labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {type Writing, findSelfGrants} from "./self_grants";

function describeWriting(table: string, held: TableRights): Writing {
  const formulas = new Map(listFormulas(table));
  const {key} = describeCollection(table);
  return {...held, formulas, fixed: [...key, ...listFirstStates(table).keys(), "owner"]};
}

/** Returns the labels of the columns.  `held` are the rights of the roles in this table. */
export function listSelfGrants(table: string, roles: string[], held: TableRights): string[] {
  function findWriting(path: string): Writing {
    const {name} = findPathEnd(table, path).scope;
    return describeWriting(
      name,
      name === table ? held : selectRights(readTableRights(name), roles),
    );
  }
  return findSelfGrants(held.read, findWriting).map((path) => findPathEnd(table, path).label);
}

/** Warns of people whose roles together open more than a reading right says. */
export function PeopleWarnings({
  people,
}: {
  people: Pick<Participant, "id" | "roles">[];
}): JSX.Element {
  const words = t.rights;
  const notes = listDeclaredTables().flatMap((table) => {
    const rights = readTableRights(table);
    return people
      .filter(({roles}) => !roles.includes(`reads_${table}`))
      .flatMap(({id, roles}) => {
        const columns = listSelfGrants(table, ["", ...roles], selectRights(rights, ["", ...roles]));
        return columns.length === 0 ? (
          []
        ) : (
          <Note kind="warn" title={words.selfGrant(nameMember(id), labelOf(table))}>
            {words.selfGrantAdvice(formatList(columns))}
          </Note>
        );
      });
  });
  return <>{notes}</>;
}

/** Returns the tables whose private values a node needs for the reading rights of this one. */
const listReadTables = (table: string): string[] =>
  readTableRights(table).read.flatMap(({where}) =>
    where
      .map((one) => findPathEnd(table, one.member ?? ""))
      .flatMap(({isPrivate, scope}) => (isPrivate ? scope.name : []))
      .concat(table),
  );

export function NodeWarning(): JSX.Element | null {
  const needed = new Set(listDeclaredTables().flatMap(listReadTables));
  const closed = [...needed].filter((table) => !status.value.private?.reads.includes(table));
  return closed.length === 0 ? null : (
    <Note kind="warn" title={t.rights.nodeLacks(formatList(closed.map(labelOf)))}>
      {t.rights.nodeLacksAdvice}
    </Note>
  );
}
