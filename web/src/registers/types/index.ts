// SPDX-License-Identifier: Apache-2.0
// The types of simple values.  A new type is a file of this folder, and a line in `typeOf`.
import type {Schema} from "jotchain/types";
import {isPresumedDate} from "../schema";
import {type Scope, zoneOf} from "../scope";
import {DATE_TYPE, PRESUMED_DATE_TYPE} from "./date";
import {makeDecimalType} from "./decimal";
import {makeEmailType} from "./email";
import {findInstantType} from "./instant";
import {makeIntegerType} from "./integer";
import {ORGANISATION_TYPE, makeWalletType} from "./parties";
import {makeTextType} from "./text";
import type {ValueType} from "./value_type";

/** Any other schema gets the type of a text. */
export function typeOf(schema: Schema, name: string, scope: Scope): ValueType {
  const [format, detail] = String(schema.format).split(":");
  if (schema.type === "integer") return makeIntegerType(schema);
  if (format === "date") return DATE_TYPE;
  if (format === "instant") return findInstantType(zoneOf(scope.name));
  if (format === "organisation") return ORGANISATION_TYPE;
  if (format === "wallet") return makeWalletType(scope.name, name);
  if (format === "decimal" && /^[1-9]$/.test(detail))
    return makeDecimalType(Number(detail), schema);
  if (schema.title === "email") return makeEmailType(schema);
  if (isPresumedDate(name, schema, scope)) return PRESUMED_DATE_TYPE;
  return makeTextType(
    schema,
    !scope.isDescribed && (schema.maxLength ?? 0) > 300 && !/^(id|name|title)$/.test(name),
  );
}
