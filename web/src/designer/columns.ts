// SPDX-License-Identifier: Apache-2.0
// The members of a registered collection, with their types as the node's edits name them.
import type {Schema} from "jotchain/types";
import {type Member, isRevision, listMembers} from "../registers/members";
import {
  type Description,
  describeCollection,
  listDescriptions,
  memberOf,
  textsOf,
} from "../state/descriptions";
import {network} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";

/** `kind` is empty for a list or an object. */
export type TypedColumn = Member & {kind: string; decimals: number};

const KINDS_BY_FORMAT = new Map([
  ["text", "text"],
  ["date", "date"],
  ["instant", "time"],
  ["decimal", "decimal"],
  ["ref", "ref"],
  ["organisation", "organisation"],
  ["wallet", "wallet"],
]);
const KINDS_BY_TYPE = new Map([
  ["integer", "int"],
  ["boolean", "bool"],
  ["string", "string"],
]);

export const hasProtocol3 = (): boolean => network.value.protocol_version >= 3;

function findKind({type, format = "", enum: choices}: Schema): string {
  if (choices) return "choice";
  return KINDS_BY_FORMAT.get(format.split(":")[0]) ?? KINDS_BY_TYPE.get(type ?? "") ?? "";
}

export const listColumns = (collection: string): TypedColumn[] =>
  listMembers(collection)
    .filter((member) => !isRevision(member))
    .map((member) => {
      const kind = member.isList ? "" : member.isOwner ? "organisation" : findKind(member.schema);
      const decimals = kind === "decimal" ? Number(member.schema.format!.split(":")[1]) : 0;
      return {...member, kind, decimals};
    });

export const isNumeric = ({kind}: TypedColumn): boolean => kind === "int" || kind === "decimal";

/** A reference is `ref:TARGET`. */
export function nameType(type: string, nameTarget: (target: string) => string = labelOf): string {
  const [kind, target] = type.split(":");
  const names: Record<string, string> = t.designer.types;
  return kind === "ref" ? t.designer.refersTo(nameTarget(target)) : (names[kind] ?? "");
}

export const typeOfColumn = ({kind, target}: TypedColumn): string =>
  kind === "ref" ? `ref:${target}` : kind;

export const hasRule = ({entry}: Description, rule: "initial" | "unique", name: string): boolean =>
  textsOf(memberOf(entry, rule)).includes(name);

export const listReferenceTypes = (collection: string): string[] =>
  listDescriptions()
    .filter((one) => one.singular && one.contract === describeCollection(collection).contract)
    .map(({name}) => `ref:${name}`);

/** Returns the types that the node lets a column get.  Its own counts if it can become private. */
export function listNextTypes(collection: Description, column: TypedColumn): string[] {
  const {name, kind, isPrivate} = column;
  if (
    collection.key.includes(name) ||
    collection.computed.has(name) ||
    column.isOwner ||
    hasRule(collection, "initial", name) ||
    kind === "" ||
    kind === "ref"
  )
    return [];
  const others = isNumeric(column)
    ? column.decimals < 9
      ? ["decimal"]
      : []
    : ["string", "text", "choice"].includes(kind)
      ? ["choice", "int", "decimal", "date", "bool", ...listReferenceTypes(collection.name)]
      : [];
  return [
    ...new Set([
      ...others.filter((one) => one !== kind || kind === "decimal"),
      ...(isPrivate ? [] : [kind]),
    ]),
  ];
}
