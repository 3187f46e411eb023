// SPDX-License-Identifier: Apache-2.0
/** The API takes no longer parameter. */
const FILTER_BYTES_MAX = 1024;

/** Divides keys into lists, of which each fits into a filter `in`. */
export function divideForFilters(keys: Iterable<string>): string[][] {
  const batches: string[][] = [];
  let free = 0;
  for (const key of keys) {
    const bytes = new TextEncoder().encode(`${JSON.stringify(key)},`).length;
    if (bytes >= free) {
      batches.push([]);
      free = FILTER_BYTES_MAX;
    }
    batches.at(-1)!.push(key);
    free -= bytes;
  }
  return batches;
}
