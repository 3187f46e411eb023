// SPDX-License-Identifier: Apache-2.0
// Totals count an erased cell as `missing`, like one that waits for a conversion or has no result.
// An erased one never comes back, so the page counts it apart, and calls no total incomplete for it.
import type {GroupTotals} from "jotchain/types";

type Counted = {missing?: number; erased?: number};

const subtractErased = <T extends Counted>(totals: T): T => ({
  ...totals,
  missing: (totals.missing ?? 0) - (totals.erased ?? 0) || undefined,
});

/** Returns the totals with the erased cells taken out of `missing`. */
export const separateErased = <T extends Counted & Pick<GroupTotals, "members">>(totals: T): T => ({
  ...subtractErased(totals),
  members: Object.fromEntries(
    Object.entries(totals.members).map(([name, one]) => [name, subtractErased(one)]),
  ),
});
