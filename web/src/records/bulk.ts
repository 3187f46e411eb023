// SPDX-License-Identifier: Apache-2.0
import type {ListOptions} from "jotchain/types";
import {findTitles} from "../registers/titles";
import {VALUES_ONLY} from "../state/records";
import {t} from "../texts";
import {type OnDone, type TitledRecord, openAction} from "./action_sheets";
import {reportFailure} from "./failure";
import {readMatches} from "./matches";
import type {Offer} from "./offers";

/** Returns the records that the options select, with all that an action on them needs. */
export async function readTitledRecords(
  collection: string,
  options: ListOptions,
): Promise<TitledRecord[]> {
  const rows = await readMatches(collection, {...options, ...VALUES_ONLY});
  const [stored, titles] = await Promise.all([
    readMatches(collection, {...VALUES_ONLY, key: rows.map(({key}) => key), private: false}),
    findTitles(collection, rows),
  ]);
  const byKey = new Map(stored.map((row) => [row.key, row]));
  // Both forms must be of one revision.
  if (rows.some(({key, height}) => (byKey.get(key)?.height ?? height) !== height))
    return readTitledRecords(collection, options);
  return rows.flatMap(({key, value}, index) =>
    !byKey.has(key)
      ? []
      : {collection, key, shown: value, stored: byKey.get(key)!.value, title: titles[index]},
  );
}

/** Opens the form of an action for the records that the options select. */
export const openBulkAction = (
  offer: Offer,
  collection: string,
  options: ListOptions,
  onDone?: OnDone,
): Promise<void> =>
  readTitledRecords(collection, options)
    .then((records) => {
      if (!records.length) throw new Error(t.forms.deletedMeanwhile);
      openAction({offer, records, onDone});
    })
    .catch(reportFailure(offer.label));
