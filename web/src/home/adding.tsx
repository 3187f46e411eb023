// SPDX-License-Identifier: Apache-2.0
// The buttons on Home that add a record.  A visitor does not load them.
import type {VNode} from "preact";
import {describeAction, describeCollection, hasOwnButton} from "../state/descriptions";
import {functions, mayCall} from "../state/network";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";

const BUTTONS_MAX = 4;

const rankTable = (table: string): number =>
  describeCollection(table).prominence === "main" ? 0 : 1;

const listCreating = (table: string): string[] =>
  functions.value
    .map(({name}) => name)
    .filter((name) => {
      const {verb, collection} = describeAction(name) ?? {};
      return verb === "create" && collection === table && mayCall(name) && hasOwnButton(name);
    });

const open = async (name: string): Promise<void> => (await import("../forms/call")).openCall(name);

/** `tables` are the user's own, in the order of the register.  Main ones come first. */
export const AddingButtons = ({tables}: {tables: {name: string}[]}): VNode => (
  <>
    {tables
      .map(({name}) => name)
      .toSorted((a, b) => rankTable(a) - rankTable(b))
      .flatMap(listCreating)
      .slice(0, BUTTONS_MAX)
      .map((name) => (
        <Button key={name} icon="plus" onClick={() => open(name)}>
          {labelOf(name)}
        </Button>
      ))}
  </>
);
