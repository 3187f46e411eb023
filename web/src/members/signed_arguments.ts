// SPDX-License-Identifier: Apache-2.0
// The arguments of a function that is only proposed, so that the node serves no types for it.
import {privateSchema} from "jotchain";
import {fileLimits} from "jotchain/file_values";
import type {Schema} from "jotchain/types";
import {propertiesOf} from "../registers/places";

function isSealable(schema: Schema): boolean {
  try {
    return !!privateSchema(schema);
  } catch {
    return false; // Nothing can be sealed for an argument with a damaged description.
  }
}

/** Returns all arguments, also those inside objects and lists. */
export function listArguments(schema: Schema, path = ""): {path: string; isPrivate: boolean}[] {
  if (isSealable(schema)) return [{path, isPrivate: true}];
  const file = fileLimits(schema);
  if (file) return [{path, isPrivate: file.isPrivate}];
  if (schema.items) return listArguments(schema.items, path);
  if (schema.type !== "object" && !propertiesOf(schema).size) return [{path, isPrivate: false}];
  return [...propertiesOf(schema)].flatMap(([name, part]) =>
    listArguments(part, path ? `${path}.${name}` : name),
  );
}
