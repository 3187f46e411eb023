// SPDX-License-Identifier: Apache-2.0
import type {RegisterColumn} from "jotchain/api";

/** A range that ends here or below is a scale, such as that of grades or percentages. */
const SCALE_MAX = 100;
/** An average, an extreme of several rows, or a division by anything but a constant. */
const RATIO = /\b(average|min|max)\([^,()]*\bby\b|\/\s*[^\d\s]/;

/** Whether a list adds a column up unless the user chooses otherwise.  A whole number can be a year. */
export function hasUsualSum({type, formula}: Pick<RegisterColumn, "type" | "formula">): boolean {
  const isScale = Number(type?.range?.[1]) <= SCALE_MAX;
  return type?.kind !== "int" && !isScale && !RATIO.test(formula);
}
