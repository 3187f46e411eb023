// SPDX-License-Identifier: Apache-2.0
// The members of a registered collection, with their types as the node's edits name them.
import {fileLimits} from "jotchain/file_values";
import {findColumn, isComputed, isGivenNumber} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {findKind} from "../registers/kinds";
import {type Member, isRevision, listMembers} from "../registers/members";
import {propertyOf} from "../registers/properties";
import {type Description, describeCollection, listDescriptions} from "../state/descriptions";
import {network} from "../state/network";

export {nameType} from "../registers/kinds";

/** `kind` is empty for a list or an object. */
export type TypedColumn = Member & {kind: string; decimals: number};

export const hasProtocol3 = (): boolean => network.value.protocol_version >= 3;
/** Returns the types of columns that only protocol version 4 has. */
export const listNewestKinds = (): string[] =>
  network.value.protocol_version >= 4 ? ["email"] : [];

export const listColumns = (collection: string): TypedColumn[] =>
  withDerived(collection, listMembers(collection))
    .filter((member) => !isRevision(member))
    .map((member) => {
      const kind = member.isList ? "" : member.isOwner ? "organisation" : findKind(member.schema);
      const decimals = kind === "decimal" ? Number(member.schema.format!.split(":")[1]) : 0;
      return {...member, kind, decimals};
    });

/** Returns the part of an edit that says which column it means. */
export const nameColumn = ({scope, name}: Member): {collection: string; member: string} => ({
  collection: scope.name,
  member: name,
});

export const isNumeric = ({kind}: TypedColumn): boolean => kind === "int" || kind === "decimal";

export const isFileColumn = ({scope, name}: TypedColumn): boolean =>
  !!fileLimits(propertyOf(describeCollection(scope.name).schema, name));

export const typeOfColumn = ({kind, target}: TypedColumn): string =>
  kind === "ref" ? `ref:${target}` : kind;

/** Whether the contract gives the column its first value, which no generated action changes. */
export const isInitial = (table: string, column: string): boolean =>
  findColumn(table, column)?.origin === "initial";

export const listReferenceTypes = (collection: string): string[] =>
  listDescriptions()
    .filter((one) => one.singular && one.contract === describeCollection(collection).contract)
    .map(({name}) => `ref:${name}`);

/** This means the present type of a column, with the opposite privacy. */
export const OWN_TYPE = "own";

/** Returns the types that the node lets a column get. */
export function listNextTypes(collection: Description, column: TypedColumn): string[] {
  const {name, kind, isPrivate} = column;
  if (
    collection.key.includes(name) ||
    isComputed(collection.name, name) ||
    column.isDerived ||
    column.isOwner ||
    isInitial(collection.name, name) ||
    isGivenNumber(collection.name, name) ||
    kind === "ref"
  )
    return [];
  if (kind === "") return isFileColumn(column) && isPrivate ? [OWN_TYPE] : [];
  const others = isNumeric(column)
    ? column.decimals < 9
      ? ["decimal"]
      : []
    : ["string", "text", "choice"].includes(kind)
      ? [
          "choice",
          "int",
          "decimal",
          "date",
          "bool",
          ...listNewestKinds(),
          ...listReferenceTypes(collection.name),
        ]
      : [];
  return [
    ...others.filter((one) => one !== kind || kind === "decimal"),
    ...(["string", "text", "int"].includes(kind) ? ["number"] : []),
    OWN_TYPE,
  ];
}

/** Whether the column is a public choice, or can become one. */
export function canBePublicChoice(collection: Description, column: TypedColumn): boolean {
  return listNextTypes(collection, column).includes(column.kind === "choice" ? OWN_TYPE : "choice");
}
