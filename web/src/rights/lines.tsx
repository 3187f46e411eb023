// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {type TableRights, describeRights, isHeld} from "../members/table_rights";
import {describeAction, nameSkipAction} from "../state/descriptions";
import {functions, isInternal} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";

/** Adds sign-offs, and the actions of a developer, which the rights of a table do not bind. */
export function listLines(table: string, rights: TableRights, roles: string[]): string[] {
  const others = functions.value
    .filter((one) => isHeld(one, roles) && one.collections.includes(table))
    .flatMap(({name}) => {
      const {verb, collection, sign} = describeAction(name) ?? {};
      if (verb === "sign" && sign && collection === table)
        return t.rights.lines.signs(sign.meaning);
      return verb || isInternal(name) || name === nameSkipAction(table)
        ? []
        : t.rights.lines.action(labelOf(name));
    });
  return [...new Set([...describeRights(table, rights, roles), ...others])];
}

export const Lines = ({lines}: {lines: string[]}): JSX.Element => (
  <ul class="right-lines">
    {lines.map((line) => (
      <li dir="auto">{line}</li>
    ))}
  </ul>
);
