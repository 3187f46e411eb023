// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {ChangeOptions, FinalChange} from "./types.js" */
import {isTemporary, verify} from "./errors.js";
import {sleep} from "./time.js";

const POLL_SECONDS = 1;
const CHANGES_PER_PAGE = 1000;

/**
 * Yields the final changes of records, oldest first.  It ends after the last one, or with `follow`
 * when `signal` aborts.
 * @param {Client} client @param {ChangeOptions} options @returns {AsyncGenerator<FinalChange>}
 */
export async function* readChanges(client, {signal, follow, after, ...filter} = {}) {
  try {
    for (let isKnown = after !== "now"; ;) {
      const query = {limit: CHANGES_PER_PAGE, ...filter, after};
      const page = await client.requestShared("/v1/changes", {query, signal}).catch((error) => {
        // A later "now" would leave out the changes in between.
        if (!follow || !isKnown || !isTemporary(error)) throw error;
      });
      if (page) {
        verify(
          page.next !== after || (!page.more && page.changes.length === 0),
          "The node repeats its pages. Try again, or use another node.",
        );
        yield* page.changes;
        [after, isKnown] = [page.next, true];
        if (page.more) continue;
      }
      if (!follow) return;
      await sleep(POLL_SECONDS, signal);
    }
  } catch (error) {
    if (!follow || !signal?.aborted) throw error;
  }
}
