// SPDX-License-Identifier: Apache-2.0
// The columns that a document can show, and what the fields of a wording mean in today's register.
import {allowsType} from "jotchain/file_values";
import {RASTER_TYPES} from "../files/pictures";
import {type Column, isRevision, listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {listWithPaths} from "../registers/paths";
import {columnOf, isReplaced} from "../registers/served_columns";
import {fileLimitsOf, isSimple} from "../registers/served_types";
import {describeCollection, isDeclared} from "../state/descriptions";
import {LOGOS} from "../state/documents";
import type {Topic} from "../state/events";
import {collections} from "../state/network";
import {t} from "../texts";
import {inWords, labelOf} from "../texts/format";
import type {Field, RowsField} from "./wording";

/** Whether the column takes one file, which can be a picture. */
export const takesPicture = ({kind, declared}: Column): boolean =>
  kind === "file" && RASTER_TYPES.some((type) => allowsType(fileLimitsOf(declared), type));

const listPrintable = (table: string): Column[] =>
  withDerived(table, listColumns(table)).filter(
    (one) =>
      (isSimple(one.declared) || takesPicture(one)) &&
      !isRevision(one) &&
      !isReplaced(table, one.name),
  );

/** The name of each one is its path. */
export const listOffered = (table: string): Column[] => listWithPaths(table, listPrintable);

/** Returns the columns of all tables that refer to this one. */
export const listLinks = (table: string): Column[] =>
  collections.value
    .filter(isDeclared)
    .flatMap(listPrintable)
    .filter(({target, isList, isDerived}) => target === table && !isList && !isDerived);

/** Returns the present column of each step, or none at all if one of them was removed. */
export function resolvePath(table: string, path: string): Column[] {
  const steps: Column[] = [];
  for (const stored of path.split(".")) {
    const last = steps.at(-1);
    const from = last ? (!last.isList && last.target) || "" : table;
    const columnName = columnOf(from, stored);
    const column = listPrintable(from).find(({name}) => name === columnName);
    if (!column) return [];
    steps.push(column);
  }
  return steps;
}

export const resolveLink = (table: string, field: RowsField): Column | undefined =>
  listLinks(table).find(
    ({scope, name}) =>
      scope.name === field.table && name === columnOf(field.table, field.reference),
  );

export function labelPath(table: string, path: string): string {
  const labels = resolvePath(table, path).map(({label}) => label);
  return (labels.length > 0 ? labels : path.split(".").map(inWords)).join(" → ");
}

export function labelField(table: string, field: Field): string {
  if (field.kind === "column") return labelPath(table, field.path);
  if (field.kind !== "rows") return t.documents.specials[field.kind];
  const columns = field.paths.map((path) => labelPath(field.table, path));
  return `${labelOf(field.table)}: ${columns.join(", ")}`;
}

/** Returns the events after which a document can differ.  References stay within a contract. */
export function listTopics(table: string): Topic[] {
  const {contract} = describeCollection(table);
  const tables = collections.value.filter((one) => describeCollection(one).contract === contract);
  return [LOGOS, ":day", ...tables];
}
