// SPDX-License-Identifier: Apache-2.0
// The columns that a button can fill, and the tables to which it can add a record.
import {listDeclaredColumns} from "../designer/columns";
import {listLinks} from "../documents/fields";
import {nameGenerated} from "../records/actions";
import type {Column} from "../registers/columns";
import {hasSteps} from "../registers/rights";
import {findColumn, isReplaced, isRequiredColumn} from "../registers/served_columns";
import {isSimple} from "../registers/served_types";
import {describeCollection} from "../state/descriptions";
import type {Addition} from "./steps";

export const isEntered = (table: string, column: string): boolean =>
  findColumn(table, column)?.origin === "entered";

const listEntered = (table: string): Column[] =>
  listDeclaredColumns(table).filter(
    (one) => isSimple(one) && isEntered(table, one.name) && !isReplaced(table, one.name),
  );

export const listChangeable = (table: string): Column[] =>
  listEntered(table).filter(({name}) => !describeCollection(table).key.includes(name));

/** The page sets the reference, and the first state of a column with steps. */
export const listFillable = ({table, reference}: Addition): Column[] =>
  listEntered(table).filter(({name}) => name !== reference && !hasSteps(table, name));

/** Returns the references through which a button can link a new record to one of this table. */
export const listAddable = (table: string): Column[] =>
  listLinks(table).filter(
    ({scope, name}) => isEntered(scope.name, name) && nameGenerated(scope.name, "create"),
  );

/** Returns the key column, if neither the contract nor the button gives the new record its key. */
export function findTypedKey(addition: Addition): Column | undefined {
  const {key} = describeCollection(addition.table);
  if (key.length > 1 || addition.set.some(({column}) => column === key[0])) return undefined;
  return listFillable(addition).find(
    ({name, kind}) => name === key[0] && ["string", "int"].includes(kind),
  );
}

/** Returns the columns without which the contract refuses the new record, and that it lacks. */
export const listLacking = (addition: Addition): Column[] =>
  listFillable(addition).filter(({name}) => {
    const column = findColumn(addition.table, name)!;
    return (
      (isRequiredColumn(addition.table, name) || column.presence === "required_in_new_records") &&
      column.default === undefined &&
      column.clock_default === "none" &&
      name !== findTypedKey(addition)?.name &&
      !addition.set.some((one) => one.column === name)
    );
  });
