// SPDX-License-Identifier: Apache-2.0
// The columns of a registered table, and the types that the node lets them get.
import type {RegisterChanges} from "jotchain/api";
import {type Column, isRevision, listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {findColumn} from "../registers/served_columns";
import {describeCollection, listDescriptions} from "../state/descriptions";

export const FORMULA = "formula";
export const NEW_KINDS = [
  "string",
  "text",
  "int",
  "decimal",
  "date",
  "bool",
  "choice",
  "file",
  FORMULA,
  "time",
  "organisation",
  "wallet",
  "email",
];

export const listDeclaredColumns = (collection: string): Column[] =>
  withDerived(collection, listColumns(collection)).filter((column) => !isRevision(column));

/** Returns the part of an edit that says which column it means. */
export const nameColumn = ({scope, name}: Column): {collection: string; member: string} => ({
  collection: scope.name,
  member: name,
});

export const isNumeric = ({kind}: Column): boolean => kind === "int" || kind === "decimal";

/** Whether the contract gives the column its first value, which no generated action changes. */
export const isInitial = (table: string, column: string): boolean =>
  findColumn(table, column)?.origin === "initial";

export const listReferenceTypes = (collection: string): string[] =>
  listDescriptions()
    .filter((one) => one.singular && one.contract === describeCollection(collection).contract)
    .map(({name}) => `ref:${name}`);

/** This means the present type of a column, with the opposite privacy. */
export const OWN_TYPE = "own";

export const findChanges = ({scope, name}: Column): RegisterChanges =>
  findColumn(scope.name, name)?.changes ?? {kinds: [], length: false, privacy: false};

/** Returns the node's offers, with a reference to each table. */
export function listOfferedTypes(column: Column): string[] {
  const {kinds, privacy} = findChanges(column);
  return [
    ...kinds.flatMap((kind) => (kind === "ref" ? listReferenceTypes(column.scope.name) : kind)),
    ...(privacy ? [OWN_TYPE] : []),
  ];
}

/** Whether the column is a public choice, or can become one. */
export const canBePublicChoice = (column: Column): boolean =>
  listOfferedTypes(column).includes(column.kind === "choice" ? OWN_TYPE : "choice");
