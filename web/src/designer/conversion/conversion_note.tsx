// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {labelIn, scopeOfCollection} from "../../registers/scope";
import {listReplaced} from "../../registers/served_columns";
import {me} from "../../state/network";
import {t} from "../../texts";
import "../../texts/en/designer";
import {Button, Note} from "../../ui/basics";
import {openColumnTask} from "../column_tasks";

/** Says that a type is changing, and leads to what is left to do. */
export function ConversionNote({collection}: {collection: string}): JSX.Element {
  const words = t.designer.conversion;
  return (
    <>
      {listReplaced(collection).map(({name: member, successor}) => (
        <Note
          key={member}
          kind="warn"
          title={words.underWay(labelIn(scopeOfCollection(collection), [successor]))}
          buttons={
            me.value && (
              <Button onClick={() => openColumnTask(collection, member, "type")}>
                {words.resume}
              </Button>
            )
          }
        >
          {words.twoColumns}
        </Note>
      ))}
    </>
  );
}
