// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {type Description, describeCollection} from "../state/descriptions";
import {me} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en_designer";
import {Button, Note} from "../ui/basics";

export const linkToConversion = ({contract, name}: Description, member: string): string =>
  linkTo("design", contract, name, member);

/** Says that a type is changing, and leads to what is left to do. */
export function ConversionNote({collection}: {collection: string}): JSX.Element {
  const description = describeCollection(collection);
  const words = t.designer.conversion;
  return (
    <>
      {[...description.replaced].map(([member, successor]) => (
        <Note
          key={member}
          kind="warn"
          title={words.underWay(labelIn(scopeOfCollection(collection), [successor]))}
          buttons={
            me.value && <Button href={linkToConversion(description, member)}>{words.resume}</Button>
          }
        >
          {words.twoColumns}
        </Note>
      ))}
    </>
  );
}
