// SPDX-License-Identifier: Apache-2.0
// This is apart from properties.ts, so that the first page does not load the validation of schemas.
import {privateSchema} from "jotchain/schema";
import type {Schema} from "jotchain/types";
import {isPrivate} from "./properties";

/** Returns the schema of the value that a user sees.  Signing refuses a damaged one. */
export function plainSchema(schema: Schema): Schema {
  if (!isPrivate(schema)) return schema;
  try {
    return privateSchema(schema) ?? {type: "string"};
  } catch {
    return {type: "string"};
  }
}
