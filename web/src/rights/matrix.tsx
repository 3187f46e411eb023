// SPDX-License-Identifier: Apache-2.0
// Roles against tables.  On a phone, each role is a card.
import type {JSX} from "preact";
import {mayChangeColumns} from "../designer/column_tasks";
import {hasProtocol3} from "../designer/columns";
import {nameMember} from "../members/common";
import {isPowerful, listUsedRoles} from "../members/roles";
import {nameColumns, readTableRights, selectRights} from "../members/table_rights";
import {hasPrivate} from "../state/descriptions";
import {hasRole, isManager, me} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {showDialog} from "../widgets/sheet";
import {Lines, listLines} from "./lines";
import {PeopleSheet, listPeople} from "./people_sheet";
import {showRoleSheet, titleRights} from "./role_sheet";
import {StatusSheet, listStatusColumns} from "./steps_sheet";

const mayEdit = (table: string): boolean => hasProtocol3() && mayChangeColumns(table);

function Holders({role}: {role: string}): JSX.Element {
  const holders = listPeople().filter(({roles}) => roles.includes(role));
  return (
    <p class="holders">
      {holders.map(({id}, index) => (
        <>
          {index > 0 && ", "}
          <a href={linkTo("rights", id)}>
            <bdi>{nameMember(id)}</bdi>
          </a>
        </>
      ))}
      {holders.length === 0 && t.rights.nobody}
    </p>
  );
}

type CellProps = {table: string; lines: string[]; title: string; onEdit?: () => unknown};

const Cell = ({table, lines, title, onEdit}: CellProps): JSX.Element => (
  <td data-name={labelOf(table)}>
    {lines.length > 0 && <Lines lines={lines} />}
    {onEdit && mayEdit(table) ? (
      <Button
        class="quiet"
        icon={lines.length > 0 ? undefined : "plus"}
        label={lines.length > 0 ? `${t.rights.change}: ${title}` : title}
        onClick={onEdit}
      >
        {lines.length > 0 && t.rights.change}
      </Button>
    ) : (
      lines.length === 0 && "–"
    )}
  </td>
);

function RoleHeader({role}: {role: string}): JSX.Element {
  const mayGive = !isPowerful(role) && (hasRole("admin") || isManager(me.value?.organisation));
  return (
    <th scope="row">
      {role || t.rights.everyone}
      {role && <Holders role={role} />}
      {role && mayGive && (
        <Button
          class="quiet"
          label={t.rights.people.title(role)}
          onClick={() => showDialog(<PeopleSheet role={role} />)}
        >
          {t.rights.people.heading}
        </Button>
      )}
    </th>
  );
}

export function RightsMatrix({names}: {names: string[]}): JSX.Element {
  const words = t.rights;
  const tables = names.map((table) => ({table, rights: readTableRights(table)}));
  const rows = [...listUsedRoles(), ""]
    .map((role) => ({
      role,
      cells: tables.map(({table, rights}) =>
        listLines(table, selectRights(rights, [role]), [role]),
      ),
    }))
    .filter(({role, cells}) => (role && !isPowerful(role)) || cells.flat().length > 0);
  return (
    <div class="rights-matrix" role="region" aria-label={words.matrix} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th>{words.role}</th>
            {tables.map(({table}) => (
              <th dir="auto">{labelOf(table)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({role, cells}) => (
            <tr key={role}>
              <RoleHeader role={role} />
              {tables.map(({table}, index) => (
                <Cell
                  table={table}
                  lines={cells[index]}
                  title={titleRights(role, table)}
                  onEdit={
                    role || cells[index].length > 0 ? () => showRoleSheet(role, table) : undefined
                  }
                />
              ))}
            </tr>
          ))}
        </tbody>
        <tbody>
          <tr>
            <th scope="row">{words.step.heading}</th>
            {tables.map(({table, rights}) => (
              <Cell
                table={table}
                lines={[...new Set(rights.steps.map(({column}) => nameColumns(table, [column])))]}
                title={words.step.inTable(labelOf(table))}
                onEdit={
                  listStatusColumns(table).length > 0
                    ? () => showDialog(<StatusSheet table={table} />)
                    : undefined
                }
              />
            ))}
          </tr>
          <tr>
            <th scope="row">
              {words.fullReaders}
              <p class="holders">
                <a href="#members">{t.navigation.members}</a>
              </p>
            </th>
            {tables.map(({table}) => (
              <td data-name={labelOf(table)}>
                {hasPrivate(table) ? <Holders role={`reads_${table}`} /> : words.everyone}
              </td>
            ))}
          </tr>
        </tbody>
      </table>
    </div>
  );
}
