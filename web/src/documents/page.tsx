// SPDX-License-Identifier: Apache-2.0
// #documents/TABLE lists the wordings of a table.  Below it, `edit` and `edit/ID` write one,
// `print/KEY` prints one record, and `print` the ticked ones.
import type {ComponentChildren as Children, VNode} from "preact";
import {useRef} from "preact/hooks";
import {PeopleSheet} from "../rights/people_sheet";
import {isDeclared} from "../state/descriptions";
import {WORDINGS, tickedForDocuments} from "../state/documents";
import {hasRole, isManager, me} from "../state/network";
import {type PageProps, linkTo, linkToList, linkToRecord} from "../state/router";
import {addTexts, t} from "../texts";
import "../texts/en_rights";
import {labelOf} from "../texts/format";
import {Button, Empty, Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {showDialog} from "../widgets/sheet";
import {Editor} from "./editor";
import {FirstUse} from "./first_use";
import {PrintPage} from "./print_page";
import {EDITOR_ROLE, type SavedWording, isSetUp, mayEdit, ownOffice, useWordings} from "./store";
import english from "./texts_en";

const Top = ({table, children}: {table: string; children?: Children}): VNode => (
  <Heading
    title={t.navigation.documents}
    back={[linkToList(table), labelOf(table)]}
    under={t.documents.purpose}
  >
    {children}
  </Heading>
);

function WordingList({table, wordings}: {table: string; wordings: SavedWording[]}): VNode {
  const words = t.documents;
  return (
    <>
      <Top table={table}>
        {(hasRole("admin") || isManager(me.value?.organisation)) && (
          <Button onClick={() => showDialog(<PeopleSheet role={EDITOR_ROLE} />)}>
            {words.editors}
          </Button>
        )}
        {mayEdit() && (
          <Button class="main" icon="plus" href={linkTo("documents", table, "edit")}>
            {words.add}
          </Button>
        )}
      </Top>
      {!mayEdit() && <Note kind="lock" title={words.needsRole(EDITOR_ROLE)} />}
      {wordings.length === 0 && <Empty icon="paper" title={words.none} />}
      <ul class="wordings">
        {wordings.map(({id, name, office}) => (
          <li key={id} class="row">
            <bdi>{name}</bdi>
            {mayEdit() && (
              <Button href={linkTo("documents", table, "edit", id)}>
                {office === ownOffice() ? words.edit : words.adopt}
              </Button>
            )}
            <Button href={linkToRecord(WORDINGS, id)}>{words.history}</Button>
          </li>
        ))}
      </ul>
    </>
  );
}

function Wordings({args: [table, task, id]}: PageProps): VNode {
  const query = useWordings(table);
  // A failed request must not close the editor, which has unsaved text.
  const last = useRef(query.data);
  last.current = query.data ?? last.current;
  if (task === "edit" && last.current) return <Editor {...{table, id}} wordings={last.current} />;
  const ticked = tickedForDocuments.value;
  const keys = id === undefined ? ticked?.table === table && ticked.keys : [id];
  return (
    <Loaded query={query}>
      {(wordings) =>
        task === "print" && keys && wordings.length > 0 ? (
          <PrintPage {...{table, keys, wordings}} />
        ) : (
          <WordingList {...{table, wordings}} />
        )
      }
    </Loaded>
  );
}

function DocumentsPage({args}: PageProps): VNode {
  if (!isDeclared(args[0])) return <NotFound />;
  return isSetUp() ? (
    <Wordings args={args} />
  ) : (
    <>
      <Top table={args[0]} />
      <FirstUse />
    </>
  );
}

const loadTexts = async (code: string): Promise<object> =>
  code === "de" ? (await import("./texts_de")).default : english;

export const loadDocumentsPage = (): Promise<typeof DocumentsPage> =>
  addTexts(loadTexts).then(() => DocumentsPage);
