// SPDX-License-Identifier: Apache-2.0
// The page with the wordings or the buttons of a table.
import type {ComponentChildren as Children, VNode} from "preact";
import {useRef} from "preact/hooks";
import {labelRole} from "../members/roles";
import {PeopleSheet} from "../rights/people_sheet";
import {isDeclared} from "../state/descriptions";
import {hasRole, isManager, me} from "../state/network";
import {linkTo, linkToList, linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/rights";
import {labelOf} from "../texts/format";
import {Button, Empty, Heading, NotFound, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {FirstUse} from "./first_use";
import {
  type OfficeRecord,
  type OfficeTemplate,
  isSetUp,
  mayEdit,
  ownOffice,
  useUsable,
} from "./office_records";

type Props = {template: OfficeTemplate; table: string};

const Top = ({template, table, children}: Props & {children?: Children}): VNode => (
  <Heading
    title={t.navigation[template.name]}
    back={[linkToList(table), labelOf(table)]}
    under={template.words().purpose}
  >
    {children}
  </Heading>
);

function OfficeList({template, table, all}: Props & {all: OfficeRecord[]}): VNode {
  const words = {...t.documents, ...template.words()};
  const {name: page, collection, role} = template;
  return (
    <>
      <Top {...{template, table}}>
        {(hasRole("admin") || isManager(me.value?.organisation)) && (
          <Button onClick={() => showDialog(<PeopleSheet role={role} />)}>{words.editors}</Button>
        )}
        {mayEdit(template) && (
          <Button class="main" icon="plus" href={linkTo(page, table, "edit")}>
            {words.add}
          </Button>
        )}
      </Top>
      {!mayEdit(template) && <Note kind="lock" title={words.needsRole(labelRole(role))} />}
      {all.length === 0 && <Empty icon="paper" title={words.none} />}
      <ul class="wordings">
        {all.map(({id, name, office}) => (
          <li key={id} class="row">
            <bdi>{name}</bdi>
            {mayEdit(template) && (
              <Button href={linkTo(page, table, "edit", id)}>
                {office === ownOffice() ? words.edit : words.adopt}
              </Button>
            )}
            <Button href={linkToRecord(collection, id)}>{words.history}</Button>
          </li>
        ))}
      </ul>
    </>
  );
}

type PageProps<Member extends string> = {
  template: OfficeTemplate<Member>;
  table: string;
  /** Returns what the address asks for instead of the list, such as the editor. */
  children: (all: (OfficeRecord & Record<Member, string>)[]) => Children;
};

export function OfficePage<Member extends string>(props: PageProps<Member>): VNode {
  const {template, table, children} = props;
  const query = useUsable(template, table, isDeclared(table));
  // A failed request must not close the editor, which has unsaved text.
  const last = useRef(query.data);
  last.current = query.data ?? last.current;
  if (!isDeclared(table)) return <NotFound />;
  if (!isSetUp(template))
    return (
      <>
        <Top {...{template, table}} />
        <FirstUse template={template} />
      </>
    );
  return (
    <Loaded query={{...query, data: last.current}}>
      {(all) => children(all) || <OfficeList {...{template, table, all}} />}
    </Loaded>
  );
}
