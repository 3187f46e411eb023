// SPDX-License-Identifier: Apache-2.0
// The user's choices, and what applies where the user has chosen nothing.
import {hasRole} from "../../state/network";
import {type Roles, listGivenRole} from "../access";
import type {Choices, ColumnChoices, Proposal, Sheet, SheetChoices} from "../requests";
import {listTakenColumns} from "./wording";

export type SheetProps = {
  sheet: Sheet;
  sheets: Sheet[];
  chosen: SheetChoices;
  onChange: (chosen: SheetChoices) => void;
  onEncoding: (encoding: string) => void;
};

/** `row` is a number or `none`.  If it is empty, the node finds the header. */
export const chooseHeader = (chosen: SheetChoices, row: string): SheetChoices => ({
  ...chosen,
  columns: [],
  header_row: Number(row) || undefined,
  no_header: row === "none",
});

export function changeColumn(chosen: SheetChoices, change: ColumnChoices): SheetChoices {
  const before = chosen.columns.find(({index}) => index === change.index);
  return {
    ...chosen,
    columns: [...chosen.columns.filter((one) => one !== before), {...before, ...change}],
  };
}

export const findSheetChoices = ({sheets}: Choices, name: string): SheetChoices =>
  sheets.find((one) => one.name === name) ?? {name, columns: []};

export const replaceSheetChoices = ({sheets}: Choices, chosen: SheetChoices): Partial<Choices> => ({
  sheets: [...sheets.filter(({name}) => name !== chosen.name), chosen],
});

/** Further tables follow their register.  One of its writing roles is enough for the import. */
export function addDefaults(choices: Choices, {history, register}: Proposal): Choices {
  if (!register) return {role: "clerk", history, history_years: 0, erase_role: "admin", ...choices};
  const {
    roles,
    history_years,
    erase_roles: [erase_role],
    reasons,
  } = register;
  const role = roles.find((one) => hasRole(one)) ?? roles.at(0);
  return {role, history, history_years, erase_role, reasons, ...choices};
}

/** `choices` must have their defaults. */
export function listRoles({order, sheets}: Proposal, choices: Choices): Roles {
  const tables = order.map((index) => sheets[index]);
  const write = tables.flatMap(({name}) =>
    listGivenRole(findSheetChoices(choices, name).role || choices.role),
  );
  const read = tables
    .filter((sheet) =>
      listTakenColumns(sheet).some((one) => !one.public && one.type !== "computed"),
    )
    .map(({collection}) => `reads_${collection}`);
  const listFurther = (other = ""): string[] => (write.includes(other) ? [] : listGivenRole(other));
  return {
    write: [...new Set(write)],
    read,
    sign: listFurther(choices.sign?.role),
    erase: choices.history && read.length > 0 ? listFurther(choices.erase_role) : [],
  };
}
