// SPDX-License-Identifier: Apache-2.0
// Reads all pages of a list of records.
/** @import {ListOptions, Page, Row} from "./types.js" */
import {verify} from "./errors.js";

/**
 * @template V
 * @typedef {(options: ListOptions) => Promise<Page & {records: Row<V>[], total?: number}>} ReadPage
 */

// An honest node sends an empty page only after it has searched 10,000 records.
const IDLE_PAGES_MAX = 1000;

/**
 * Yields the records that are not in `keys`, and adds them.  Returns whether the list has changed.
 * @template V
 * @param {ReadPage<V>} readPage @param {ListOptions} options @param {Set<string>} keys
 * @returns {AsyncGenerator<Row<V>, boolean>}
 */
async function* readPages(readPage, options, keys) {
  const cursors = new Set(),
    heights = new Set(),
    listed = new Set();
  for (let idlePages = 1; ; idlePages++) {
    const page = await readPage(options);
    heights.add(page.height);
    for (const record of page.records) {
      const key = String(record.key);
      if (!listed.has(key)) idlePages = 0;
      listed.add(key);
      if (keys.has(key)) continue;
      keys.add(key);
      yield record;
    }
    if (page.next === undefined) return heights.size > 1 || keys.size < (page.total ?? 0);
    verify(
      !cursors.has(page.next) && idlePages < IDLE_PAGES_MAX,
      "The node repeats its pages, so the list would never end. Try again, or use another node.",
    );
    cursors.add(page.next);
    options = {...options, offset: undefined, after: page.next};
    if (page.today) options.today = page.today;
    // Today's last block can change between two pages.  A view needs the day.
    if (page.as_of && !options.view) options.at = page.height;
  }
}

/**
 * Yields each record once.  A change can move a record to a page that was read already.  The order
 * of the keys then finds it, because keys never move.
 * @template V
 * @param {ReadPage<V>} readPage @param {ListOptions} options @returns {AsyncGenerator<Row<V>>}
 */
export async function* iterateRecords(readPage, options) {
  const keys = new Set();
  const hasChanged = yield* readPages(readPage, options, keys);
  const canMove = options.sort?.replace(/^-/, "") ?? options.view;
  if (hasChanged && canMove && !options.offset && !options.after)
    yield* readPages(readPage, {...options, sort: options.view && ""}, keys);
}
