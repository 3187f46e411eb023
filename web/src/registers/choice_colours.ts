// SPDX-License-Identifier: Apache-2.0
// The colours that a choice can have.
import type {RegisterChoice} from "jotchain/api";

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

export const colourOf = (choice?: RegisterChoice): Colour | undefined =>
  COLOURS.find((colour) => choice?.colour === `tint-${colour}`);
