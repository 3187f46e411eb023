// SPDX-License-Identifier: Apache-2.0
// The labels and schemas of values, taken only from the record of a contract.  The pages that check
// certificates and statements have no state and no texts of the application.
import {partOf, textsIn} from "jotchain/certificate_kinds";
import {plainSchema} from "./plain_schema";
import {propertyOf} from "./properties";

/** `path` begins with the collection, as the names of labels do. */
export type Place = {path: string; schema: unknown};

export const plainSchemaOf = (schema: unknown): unknown => plainSchema(Object(schema));
export const itemOf = ({path, schema}: Place): Place => ({
  path,
  schema: partOf(plainSchemaOf(schema), "items"),
});
export const memberOf = ({path, schema}: Place, name: string): Place => ({
  path: `${path}.${name}`,
  schema: propertyOf(plainSchemaOf(schema), name),
});
export const inWords = (name: string): string =>
  name === "id" ? "ID" : name.replaceAll("_", " ").replace(/^./, (first) => first.toUpperCase());

export function findLabel(contract: unknown, language: string, name: string): string | undefined {
  const key = name.replace(/%|[^ -~\p{Cc}]/gu, encodeURIComponent);
  return textsIn(
    [language, ""].map((code) => partOf(contract, "description", "labels", code, key)),
  ).find(Boolean);
}
