// SPDX-License-Identifier: Apache-2.0
// The labels and schemas of values, taken only from the record of a contract.  The pages that check
// certificates and statements have no state and no texts of the application.
import {partOf, textsIn} from "jotchain/certificate_kinds";
import {isObject} from "jotchain/encoding";
import {privateSchema} from "jotchain/schema";
import type {Schema} from "jotchain/types";

/** `path` begins with the collection, as the names of labels do. */
export type Place = {path: string; schema: unknown};

/** No rule checks the schema of a table, and its parts can have names such as `__proto__`. */
export function propertiesOf(schema: unknown): Map<string, Schema> {
  const properties: unknown = partOf(schema, "properties");
  const entries = Object.entries(isObject(properties) ? properties : {});
  return new Map(entries.map(([name, part]) => [name, Object(part)]));
}

/** Returns the schema of the value that a user sees. */
export function plainSchemaOf(schema: unknown): unknown {
  try {
    return privateSchema(Object(schema)) ?? schema;
  } catch {
    return {type: "string"};
  }
}

export const itemOf = ({path, schema}: Place): Place => ({
  path,
  schema: partOf(plainSchemaOf(schema), "items"),
});
export const memberOf = ({path, schema}: Place, name: string): Place => ({
  path: `${path}.${name}`,
  schema: propertiesOf(plainSchemaOf(schema)).get(name) ?? {},
});
export const inWords = (name: string): string =>
  name === "id" ? "ID" : name.replaceAll("_", " ").replace(/^./, (first) => first.toUpperCase());

export function findLabel(contract: unknown, language: string, name: string): string | undefined {
  const key = name.replace(/%|[^ -~\p{Cc}]/gu, encodeURIComponent);
  return textsIn(
    [language, ""].map((code) => partOf(contract, "description", "labels", code, key)),
  ).find(Boolean);
}
