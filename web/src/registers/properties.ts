// SPDX-License-Identifier: Apache-2.0
// The only code that reads the members of a schema.  It imports nothing of the application, because
// the page that checks certificates uses it too.  No rule checks the schema of a collection or of a
// private value, and members can have names such as `__proto__`.
import {partOf} from "jotchain/certificate_kinds";
import {isObject} from "jotchain/encoding";
import type {Schema} from "jotchain/types";

/** Is empty unless the schema is that of an object. */
export function propertiesOf(schema: unknown): Map<string, Schema> {
  const properties: unknown = partOf(schema, "properties");
  return new Map(
    Object.entries(isObject(properties) ? properties : {}).map(([name, part]) => [
      name,
      Object(part),
    ]),
  );
}

/** Returns an empty schema if there is no such member. */
export const propertyOf = (schema: unknown, name: string): Schema =>
  propertiesOf(schema).get(name) ?? {};

/** Returns the schema of an object with other members. */
export const withProperties = (
  schema: Schema,
  properties: Map<string, Schema>,
  required: string[],
): Schema => ({...schema, properties: Object.fromEntries(properties), required});

export const isPrivate = (schema: Schema): boolean => propertiesOf(schema.items).has("...");

/** Returns the collection that a `ref` refers to. */
export const targetOf = ({format}: Schema): string | undefined =>
  /^ref:([^:]*)/.exec(String(format))?.[1];
