// SPDX-License-Identifier: Apache-2.0
// The page Rights.  With the id of a wallet in its address, it shows that person.
import type {JSX} from "preact";
import {hasProtocol3} from "../designer/columns";
import {type Option, SelectField} from "../designer/controls";
import {RetiredReaders} from "../designer/retiring/unused_roles";
import {useTableChoice} from "../designer/table_choice";
import {nameWithOrganisation} from "../members/common";
import {listDeclaredTables} from "../members/table_rights";
import {hasRole, me, members} from "../state/network";
import {linkTo, navigate, route} from "../state/router";
import {t} from "../texts";
import {Button, Empty, Heading, NotFound, Note} from "../ui/basics";
import {showDialog} from "../widgets/sheet";
import {Acceptances} from "./acceptances";
import {RightsMatrix} from "./matrix";
import {listPeople} from "./people_sheet";
import {PersonRights} from "./person";
import {NewRoleSheet} from "./role_sheet";
import {NodeWarning, PeopleWarnings} from "./warnings";

const Overview = ({tables}: {tables: string[]}): JSX.Element => (
  <>
    {me.value && <Acceptances />}
    {me.value && <NodeWarning />}
    <PeopleWarnings people={listPeople()} />
    {!hasProtocol3() && <Note kind="lock" title={t.rights.needsVersion3} />}
    <RightsMatrix names={tables} />
  </>
);

export function RightsPage(): JSX.Element {
  const words = t.rights;
  const {shown, field} = useTableChoice(listDeclaredTables());
  const wallet = me.value && route.value.at(1);
  const person = members.value.get(wallet ?? "");
  if (wallet && !person) return <NotFound />;
  const hasTables = listDeclaredTables().length > 0;
  const people = listPeople().map(({id}): Option => [id, nameWithOrganisation(id)]);
  return (
    <div class="rights">
      <Heading title={t.navigation.rights} under={words.introduction}>
        {hasTables && hasRole("admin") && hasProtocol3() && (
          <Button class="main" icon="plus" onClick={() => showDialog(<NewRoleSheet />)}>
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
            <PersonRights key={person.id} person={person} tables={shown} />
          ) : (
            <Overview tables={shown} />
          )}
          <Note kind="lock" title={words.noSecret}>
            {words.noSecretAdvice}
          </Note>
        </>
      ) : (
        <Empty icon="lock" title={words.noTables} />
      )}
    </div>
  );
}
