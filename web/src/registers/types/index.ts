// SPDX-License-Identifier: Apache-2.0
// The types of simple values.  A new type is a file of this folder, and a line in `typeOf`.
import type {RegisterType} from "jotchain/api";
import {isPresumedDate} from "../arguments";
import {type Scope, zoneOf} from "../scope";
import {DATE_TYPE, PRESUMED_DATE_TYPE} from "./date";
import {makeDecimalType} from "./decimal";
import {makeEmailType} from "./email";
import {findInstantType} from "./instant";
import {makeIntegerType} from "./integer";
import {ORGANISATION_TYPE, makeWalletType} from "./parties";
import {makeTextType} from "./text";
import type {ValueType} from "./value_type";

/** Any other kind gets the type of a text. */
export function typeOf(declared: RegisterType, name: string, scope: Scope): ValueType {
  switch (declared.kind) {
    case "int":
      return makeIntegerType(declared);
    case "decimal":
      return makeDecimalType(declared);
    case "date":
      return DATE_TYPE;
    case "time":
      return findInstantType(zoneOf(scope.name));
    case "organisation":
      return ORGANISATION_TYPE;
    case "wallet":
      return makeWalletType(scope.name, name);
    case "email":
      return makeEmailType(declared);
    default:
      if (isPresumedDate(name, declared, scope)) return PRESUMED_DATE_TYPE;
      return makeTextType(
        declared,
        !scope.isDescribed && (declared.max ?? 0) > 300 && !/^(id|name|title)$/.test(name),
      );
  }
}
