// SPDX-License-Identifier: Apache-2.0
// What each role may do with one table.
import type {JSX} from "preact";
import {mayChangeColumns} from "../designer/column_tasks";
import {nameMember} from "../members/common";
import {isForWork, isPowerful, labelRole, listUsedRoles} from "../members/roles";
import {nameColumns, readTableRights, selectRights} from "../members/table_rights";
import {hasPrivate} from "../state/descriptions";
import {hasRole, isManager, me} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Lines, listLines} from "./lines";
import {PeopleSheet, listPeople} from "./people_sheet";
import {showRoleSheet, titleRights} from "./role_sheet";
import {StatusSheet, listStatusColumns} from "./steps_sheet";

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
  <td>
    {lines.length > 0 && <Lines lines={lines} />}
    {onEdit && mayChangeColumns(table) ? (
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
      {role ? labelRole(role) : t.rights.everyone}
      {role && <Holders role={role} />}
      {role && mayGive && (
        <Button
          class="quiet"
          label={t.rights.people.title(labelRole(role))}
          onClick={() => showDialog(<PeopleSheet role={role} />)}
        >
          {t.rights.people.heading}
        </Button>
      )}
    </th>
  );
}

export function TableRoles({table}: {table: string}): JSX.Element {
  const words = t.rights;
  const rights = readTableRights(table);
  const rows = [...listUsedRoles(), ""]
    .map((role) => ({role, lines: listLines(table, selectRights(rights, [role]), [role])}))
    .filter(({role, lines}) => (role && isForWork(role)) || lines.length > 0);
  return (
    <div class="table-roles">
      <table aria-label={words.matrix}>
        <thead>
          <tr>
            <th>{words.role}</th>
            <th dir="auto">{labelOf(table)}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({role, lines}) => (
            <tr key={role}>
              <RoleHeader role={role} />
              <Cell
                table={table}
                lines={lines}
                title={titleRights(role, table)}
                onEdit={() => showRoleSheet(role, table)}
              />
            </tr>
          ))}
        </tbody>
        <tbody>
          <tr>
            <th scope="row">{words.step.heading}</th>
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
          </tr>
          <tr>
            <th scope="row">
              {words.fullReaders}
              <p class="holders">
                <a href="#members">{t.navigation.members}</a>
              </p>
            </th>
            <td>{hasPrivate(table) ? <Holders role={`reads_${table}`} /> : words.everyone}</td>
          </tr>
        </tbody>
      </table>
    </div>
  );
}
