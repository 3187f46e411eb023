// SPDX-License-Identifier: Apache-2.0
// A register with rights shows a person only the columns of their job.  Any other register keeps
// the columns that the user cannot read, and marks their values as hidden.
import {effect} from "@preact/signals";
import {
  describeCollection,
  hasDeclaredRights,
  listDescriptions,
  savedViews,
} from "../state/descriptions";
import {nameRegister} from "../state/registers";
import {concealedViews, rights} from "../state/rights";
import {type Column, listColumns} from "./columns";
import {isReadable, listInputs, withDerived} from "./derived";

function isLimited(collection: string): boolean {
  const {access = "all"} = rights.value.get(collection)?.read ?? {};
  const register = nameRegister(describeCollection(collection).contract);
  return (
    access !== "all" &&
    listDescriptions().some((one) => one.rights && nameRegister(one.contract) === register)
  );
}

/** Whether the user can read this column, or one of its inputs, in no record. */
export const isConcealed = (column: Column): boolean =>
  column.isPrivate &&
  hasDeclaredRights() &&
  (column.isDerived ? listInputs(column) : [column]).some(
    (one) => !isReadable(one) && isLimited(one.scope.name),
  );

export const listConcealed = (collection: string): Column[] =>
  withDerived(collection, listColumns(collection)).filter(isConcealed);

effect(() => {
  concealedViews.value = savedViews.value
    .filter(({table, where}) =>
      listConcealed(table).some(({name}) => where.some(({member}) => member === name)),
    )
    .map(({table, name}) => `${table}/${name}`);
});
