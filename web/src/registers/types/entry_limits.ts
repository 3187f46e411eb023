// SPDX-License-Identifier: Apache-2.0
// The limits of a typed value that no schema states.  tests/value_cases.json keeps them equal to
// those of src/language/registers/read_value.hpp.
import {t} from "../../texts";
import "../../texts/en/forms";
import type {ValueType} from "./value_type";

/** The ledger takes earlier days, but a person who types one has left out digits of the year. */
export const FIRST_TYPED_DAY = "1000-01-01";
/** With its salt, a longer JSON text would not fit into a disclosure. */
const PRIVATE_BYTES_MAX = 12_261;

/** Returns a sentence or "".  The value must have passed `findFault` of its type. */
export function findEntryFault(
  type: ValueType,
  value: unknown,
  {label, isPrivate}: {label: string; isPrivate?: boolean},
): string {
  if (type.hasYear && String(value) < FIRST_TYPED_DAY) return t.forms.earlyYear(label);
  const isTooLong = isPrivate && new Blob([JSON.stringify(value)]).size > PRIVATE_BYTES_MAX;
  return isTooLong ? t.forms.tooManyBytes(label) : "";
}
