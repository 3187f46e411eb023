// SPDX-License-Identifier: Apache-2.0
// Totals count an erased cell as `missing`, like one that waits for a conversion or has no result.
// An erased one never comes back, so the page counts it apart, and calls no total incomplete for it.
import {hasStatus} from "jotchain/errors";
import type {GroupTotals, MemberTotals} from "jotchain/types";
import {isComputed} from "../registers/columns";
import {listRecords} from "../state/records";
import type {WithErased} from "./chart/points";

type Counted = Pick<GroupTotals, "members" | "missing">;

/** A filter on the column is undecided for each missing cell, and the node says how many are erased. */
async function lacksOnlyErased(
  collection: string,
  name: string,
  signal?: AbortSignal,
): Promise<boolean> {
  try {
    const page = await listRecords(collection, {where: {[name]: {empty: true}}, limit: 0, signal});
    const isOutdated = !!page.outdated && isComputed(collection, name);
    return !isOutdated && page.undecided === page.undecided_erased;
  } catch (error) {
    // The user may not filter by this column, or the table is too large for its formula.
    if (hasStatus(error, 400) || hasStatus(error, 403)) return false;
    throw error;
  }
}

const asErased = <T extends {missing?: number}>(totals: T): WithErased<T> => ({
  ...totals,
  missing: undefined,
  erased: totals.missing,
});

/**
 * Returns the totals with `erased` in place of `missing`, for each column in which nothing else is
 * missing.  `grouped` is the column that has made them groups.
 */
export async function separateErased<T extends Counted>(
  collection: string,
  all: T[],
  {grouped, signal}: {grouped?: string; signal?: AbortSignal},
): Promise<T[]> {
  const names = new Set(
    all.flatMap(({members, missing}) => [
      ...Object.keys(members).filter((name) => members[name].missing),
      ...(missing && grouped ? [grouped] : []),
    ]),
  );
  await Promise.all(
    [...names].map(
      async (name) => (await lacksOnlyErased(collection, name, signal)) || names.delete(name),
    ),
  );
  const separate = ([name, totals]: [string, MemberTotals]): [string, MemberTotals] => [
    name,
    names.has(name) ? asErased(totals) : totals,
  ];
  return all.map((one) =>
    Object.assign({}, grouped && names.has(grouped) ? asErased(one) : one, {
      members: Object.fromEntries(Object.entries(one.members).map(separate)),
    }),
  );
}
