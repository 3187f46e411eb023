// SPDX-License-Identifier: Apache-2.0
// The colours of choices are the labels of a language for private use.
import {findLabel} from "./places";

export const COLOURS = [
  "grey",
  "red",
  "orange",
  "yellow",
  "green",
  "blue",
  "purple",
  "brown",
] as const;
export type Colour = (typeof COLOURS)[number];

/** `column` is COLLECTION.COLUMN. */
export function findColour(contract: unknown, column: string, choice: string): Colour | undefined {
  const label = findLabel(contract, "x-colour", `${column}=${choice}`);
  return COLOURS.find((colour) => label === `tint-${colour}`);
}
