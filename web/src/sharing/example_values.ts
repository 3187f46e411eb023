// SPDX-License-Identifier: Apache-2.0
// Invents values that fit a type.  None of them comes from a private value.
import type {RegisterType} from "jotchain/api";
import {UNKNOWN_TYPE, typeOfPart} from "../registers/served_types";

export type Samples = {
  /** A short column gets its end. */
  text: string;
  number: number;
  today: string;
  /** Values that must exist, by `nameDomain`. */
  existing: Map<string, string | undefined>;
};

/** No rule checks the schema of a private value, so its lengths can be anything. */
const CHARACTERS_MAX = 1000;

/** Returns `wallet`, `organisation` or `ref:COLLECTION` for a type whose values must exist. */
export const nameDomain = ({kind, target}: RegisterType): string =>
  target ? `${kind}:${target}` : kind;

/** Returns undefined for a reference to an empty table.  An object gets only what it requires. */
export function makeExample(type: RegisterType, samples: Samples): unknown {
  const {min = 0, max = Infinity} = type;
  if (type.choices) return type.choices[0];
  switch (type.kind) {
    case "bool":
      return true;
    case "int":
      return Math.min(Math.max(samples.number, min), max);
    case "decimal":
      return type.range?.[0] ?? samples.number.toFixed(type.decimals);
    case "date":
      return samples.today;
    case "time":
      return `${samples.today}T12:00:00Z`;
    case "email":
      return `${samples.text}@example.org`;
    case "ref":
    case "wallet":
    case "organisation":
      return samples.existing.get(nameDomain(type));
    case "list":
      return min > 0 ? [makeExample(type.items ?? UNKNOWN_TYPE, samples)] : [];
    case "object":
      return Object.fromEntries(
        (type.required ?? []).map((name) => [name, makeExample(typeOfPart(type, name), samples)]),
      );
    default:
      return samples.text
        .slice(-Math.min(max, CHARACTERS_MAX))
        .padEnd(Math.min(min, CHARACTERS_MAX), "x");
  }
}
