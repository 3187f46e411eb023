// SPDX-License-Identifier: Apache-2.0
import {cleanText} from "../texts/unicode";
import {listRecords} from "./records";

/**
 * Returns the different texts of a member.  It reads the records in the order of the member,
 * and skips the rest of those that have the last text of a page.
 */
export async function listDistinct(
  collection: string,
  member: string,
  signal: AbortSignal,
  pagesMax = 40,
): Promise<{texts: Set<string>; isComplete: boolean}> {
  const PAGE_SIZE = 100;
  const texts = new Set<string>();
  let skipped: unknown;
  for (let pages = 0, offset = 0; pages < pagesMax; ++pages) {
    const {records, total = 0} = await listRecords(collection, {
      sort: member,
      offset,
      limit: PAGE_SIZE,
      signal,
    });
    const values: unknown[] = records.map(
      ({value, derived}) => ({...derived, ...Object(value)})[member],
    );
    const forms = values.map((value) => (typeof value === "string" ? cleanText(value) : value));
    for (const value of values) if (typeof value === "string") texts.add(value);
    if (offset + records.length >= total) return {texts, isComplete: true};
    // The forms of a text follow each other, and a filter counts them together.
    const last = forms.at(-1);
    const {total: count = 0} =
      last === skipped
        ? {}
        : await listRecords(collection, {where: {[member]: String(last)}, limit: 0, signal});
    offset += Math.max(records.length, forms.indexOf(last) + count);
    skipped = last;
  }
  return {texts, isComplete: false};
}
