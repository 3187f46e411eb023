// SPDX-License-Identifier: Apache-2.0
// Invents values that fit a schema.  None of them comes from a private value.
import {readDecimalRange} from "jotchain/formats";
import type {Schema} from "jotchain/types";
import {plainSchema} from "../registers/plain_schema";
import {propertiesOf} from "../registers/properties";

export type Samples = {
  /** A short column gets its end. */
  text: string;
  number: number;
  today: string;
  /** Values that must exist, by format: `wallet`, `organisation` and `ref:COLLECTION`. */
  existing: Map<string, string | undefined>;
};

/** No rule checks the schema of a private value, so its lengths can be anything. */
const CHARACTERS_MAX = 1000;

function makeText(
  {format, description, minLength = 0, maxLength}: Schema,
  samples: Samples,
): string | undefined {
  const [kind, detail] = String(format).split(":");
  switch (kind) {
    case "date":
      return samples.today;
    case "instant":
      return `${samples.today}T12:00:00Z`;
    case "decimal":
      return (
        readDecimalRange({format, description})?.[0] ??
        samples.number.toFixed(/^\d$/.test(detail) ? Number(detail) : 0)
      );
    case "ref":
      return samples.existing.get(`ref:${detail}`);
    case "wallet":
    case "organisation":
      return samples.existing.get(kind);
    default:
      return samples.text
        .slice(-(maxLength ?? CHARACTERS_MAX))
        .padEnd(Math.min(minLength, CHARACTERS_MAX), "x");
  }
}

/** Returns undefined for a reference to an empty table.  An object gets only what it requires. */
export function makeExample(declared: Schema, samples: Samples): unknown {
  const schema = plainSchema(declared);
  if (schema.enum) return schema.enum[0];
  switch (schema.type) {
    case "boolean":
      return true;
    case "integer":
      return Math.min(Math.max(samples.number, schema.minimum ?? 0), schema.maximum ?? Infinity);
    case "array":
      return schema.minItems ? [makeExample(schema.items ?? {}, samples)] : [];
    case "object":
      return Object.fromEntries(
        [...propertiesOf(schema)]
          .filter(([name]) => schema.required?.includes(name))
          .map(([name, part]) => [name, makeExample(part, samples)]),
      );
    default:
      return makeText(schema, samples);
  }
}
