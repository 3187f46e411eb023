// SPDX-License-Identifier: Apache-2.0
// Questions about the type that the node serves for a column or an argument.  Any admin can
// register a function, so parts can have names such as `__proto__`.
import type {RegisterType} from "jotchain/api";
import type {FileLimits, LedgerFunction} from "jotchain/types";

export const UNKNOWN_TYPE: RegisterType = {kind: "any"};

export const partsOf = ({parts = {}}: RegisterType): Map<string, RegisterType> =>
  new Map(Object.entries(parts));

export const typeOfPart = (type: RegisterType, name: string): RegisterType =>
  partsOf(type).get(name) ?? UNKNOWN_TYPE;

/** Returns the argument of a generated `create` or `update` that has the columns. */
export const typeOfRecord = ({parameters}: LedgerFunction): RegisterType =>
  typeOfPart(parameters, "record");

/** Returns the type of an object with other parts. */
export const withParts = (
  type: RegisterType,
  parts: Map<string, RegisterType>,
  required = type.required ?? [],
): RegisterType => ({
  ...type,
  parts: Object.fromEntries(parts),
  required: required.filter((name) => parts.has(name)),
});

/** Whether a value is one text, one number or one truth value. */
export const isSimple = ({kind}: Pick<RegisterType, "kind">): boolean =>
  !["list", "object", "file", "any"].includes(kind);

/** This includes dates and decimals. */
export const isStoredAsText = (type: Pick<RegisterType, "kind">): boolean =>
  isSimple(type) && type.kind !== "int" && type.kind !== "bool";

/** Whether the ledger has only a digest of the value.  A private file keeps a public part. */
export const isSealedType = (type: RegisterType): boolean => !!type.private && type.kind !== "file";

/** Whether it is a file, or a list of files. */
export const takesFiles = (type: RegisterType): boolean =>
  !isSealedType(type) && (type.items ?? type).kind === "file";

export const isShownAsPrivate = (type: RegisterType): boolean =>
  !!type.private || (takesFiles(type) && !!type.items?.private);

export const hasPrivatePart = (type: RegisterType): boolean =>
  !!type.private ||
  (type.items ? hasPrivatePart(type.items) : [...partsOf(type).values()].some(hasPrivatePart));

/** The contract cannot follow a private reference. */
export const findPublicTarget = (type: RegisterType): string | undefined =>
  type.private ? undefined : type.target;

/** Requires: it is the type of a file. */
export const fileLimitsOf = (type: RegisterType): FileLimits => ({
  bytesMax: type.bytes_max!,
  types: type.media_types!,
  isPrivate: !!type.private,
});
