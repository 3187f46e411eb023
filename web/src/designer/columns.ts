// SPDX-License-Identifier: Apache-2.0
// The members of a registered collection, with their types as the node's edits name them.
import {findColumn, isComputed} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {findKind} from "../registers/kinds";
import {type Member, isRevision, listMembers} from "../registers/members";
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

export const typeOfColumn = ({kind, target}: TypedColumn): string =>
  kind === "ref" ? `ref:${target}` : kind;

/** Whether the contract gives the column its first value, which no generated action changes. */
export const isInitial = (table: string, column: string): boolean =>
  findColumn(table, column)?.origin === "initial";

export const listReferenceTypes = (collection: string): string[] =>
  listDescriptions()
    .filter((one) => one.singular && one.contract === describeCollection(collection).contract)
    .map(({name}) => `ref:${name}`);

/** Returns the types that the node lets a column get.  Its own counts if its privacy can change. */
export function listNextTypes(collection: Description, column: TypedColumn): string[] {
  const {name, kind, isPrivate} = column;
  if (
    collection.key.includes(name) ||
    isComputed(collection.name, name) ||
    column.isDerived ||
    column.isOwner ||
    isInitial(collection.name, name) ||
    kind === "" ||
    kind === "ref"
  )
    return [];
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
    ...new Set([
      ...others.filter((one) => one !== kind || kind === "decimal"),
      ...(isPrivate && kind !== "choice" ? [] : [kind]),
    ]),
  ];
}
