// SPDX-License-Identifier: Apache-2.0
// The page Rights.  With the id of a wallet in its address, it shows that person.
import type {JSX} from "preact";
import {SwitchOffer, needsSwitch} from "../members/protocol_switch";
import {type Option, SelectField} from "../designer/controls";
import {RetiredReaders} from "../designer/retiring/unused_roles";
import {useTableChoice} from "../designer/table_choice";
import {nameWithOrganisation} from "../members/common";
import {listDeclaredTables} from "../members/table_rights";
import {describePermanence} from "../registers/audience";
import {isOfEditor} from "../state/editors";
import {hasRole, me, members} from "../state/network";
import {linkTo, navigate, route} from "../state/router";
import {t} from "../texts";
import {Button, Empty, Heading, NotFound, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Acceptances} from "./acceptances";
import {listPeople} from "./people_sheet";
import {PersonRights} from "./person";
import {NewRoleSheet} from "./role_sheet";
import {TableRoles} from "./table_roles";
import {NodeWarning, PeopleWarnings} from "./warnings";

const Overview = ({table}: {table: string}): JSX.Element => (
  <>
    {me.value && <Acceptances />}
    {me.value && <NodeWarning />}
    <PeopleWarnings people={listPeople()} />
    {hasRole("admin") && <SwitchOffer />}
    <TableRoles table={table} />
  </>
);

export function RightsPage(): JSX.Element {
  const words = t.rights;
  const tables = listDeclaredTables().filter((table) => !isOfEditor(table));
  const {shown, field} = useTableChoice(tables);
  const wallet = me.value && route.value.at(1);
  const person = members.value.get(wallet ?? "");
  if (wallet && !person) return <NotFound />;
  const hasTables = tables.length > 0;
  const people = listPeople().map(({id}): Option => [id, nameWithOrganisation(id)]);
  return (
    <div class="rights">
      <Heading title={t.navigation.rights} under={words.introduction}>
        {hasTables && hasRole("admin") && !needsSwitch() && (
          <Button
            class="main"
            icon="plus"
            onClick={() => showDialog(<NewRoleSheet first={shown} />)}
          >
            {words.newRole}
          </Button>
        )}
      </Heading>
      {me.value && !person && <RetiredReaders />}
      {hasTables ? (
        <>
          {me.value && (
            <SelectField
              label={words.shownFor}
              value={wallet}
              options={[["", words.allRoles], ...people]}
              onChange={(id) => navigate(id ? linkTo("rights", id) : "#rights")}
            />
          )}
          {field}
          {person ? (
            <PersonRights key={person.id} person={person} table={shown} />
          ) : (
            <Overview table={shown} />
          )}
          <Note kind="lock" title={words.noSecret}>
            {describePermanence()} {words.noSecretAdvice}
          </Note>
        </>
      ) : (
        <Empty icon="lock" title={words.noTables} />
      )}
    </div>
  );
}
