// SPDX-License-Identifier: Apache-2.0
// Which orphans an erasure offers.  That depends on what the user has ticked so far.

export type Candidate = {id: string; needs: string[]};

/**
 * Returns the candidates whose referrers are all erased.  `erased` has the ids of the ticked
 * records of the erasure, and `ticked` those of the candidates, which count only while offered.
 */
export function listOffered<T extends Candidate>(
  candidates: T[],
  erased: string[],
  ticked: Set<string>,
): T[] {
  const gone = new Set(erased);
  return candidates.filter(({id, needs}) => {
    const isOffered = needs.every((one) => gone.has(one));
    if (isOffered && ticked.has(id)) gone.add(id);
    return isOffered;
  });
}
