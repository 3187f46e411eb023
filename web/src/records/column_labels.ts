// SPDX-License-Identifier: Apache-2.0
import {findOrMakeColumn, listColumns} from "../registers/columns";
import {scopeOfCollection} from "../registers/scope";
import {columnOf} from "../registers/served_columns";

/** Former names of a member give its label only once. */
export function labelColumns(collection: string, names: string[] = []): string[] {
  return [...new Set(names.map((name) => columnOf(collection, name)))].map(
    (name) =>
      findOrMakeColumn(listColumns(collection), scopeOfCollection(collection), [name || "value"])
        .label,
  );
}
