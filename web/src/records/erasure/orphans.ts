// SPDX-License-Identifier: Apache-2.0
// An orphan is a record with private values to which only erased records refer, such as the holder
// of an erased licence.  No view of the licences leads to it any more, so an erasure offers it.
import {findDigests} from "jotchain/disclosures";
import type {RecordName, Row} from "jotchain/types";
import {isOfCertificate} from "../../state/certificates";
import {hasPrivate, isDeclared} from "../../state/descriptions";
import {readRecords} from "../../state/records";
import {type ReferenceSearch, idOf} from "../references";
import {hasValues} from "../person_data/related";

type Stored = RecordName & {stored: unknown; doubt?: string};
/** `needs` has the ids of the records that must be erased before it is an orphan. */
export type Orphan = Stored & {needs: string[]};

/** A record that never had a private value is not erased.  A certificate has some until it is withdrawn. */
const isErased = ({collection, value, missing = {}}: RecordName & Row<unknown>): boolean =>
  findDigests(value).length === 0 &&
  (isOfCertificate(collection) || Object.values(missing).includes("erased"));

/* oxlint-disable no-await-in-loop -- each step needs the last one, or would flood the node */
async function readTargets(
  search: ReferenceSearch,
  sources: Stored[],
  known: Map<string, Stored>,
): Promise<Stored[]> {
  const names = sources
    .flatMap(({collection, stored}) => search.listTargets(collection, stored))
    .filter((one) => !known.has(idOf(one)));
  const targets: Stored[] = [];
  for (const [table, same] of Map.groupBy(names, ({collection}) => collection)) {
    if (!isDeclared(table) || !hasPrivate(table)) continue;
    const keys = same.map(({key}) => key);
    const rows = await readRecords(table, keys, {private: false, signal: search.signal});
    for (const {key, value: stored} of rows.values()) {
      const target = {collection: table, key, stored};
      if (await hasValues(target)) targets.push(target);
    }
  }
  return targets;
}

/**
 * Returns the orphans that the erasure of these records can leave, each after those that it needs.
 * It reads no private value.
 */
export async function findOrphans(search: ReferenceSearch, records: Stored[]): Promise<Orphan[]> {
  const known = new Map(records.map((one) => [idOf(one), one]));
  const orphans: Orphan[] = [];
  for (let sources = records.filter(({doubt}) => !doubt); sources.length > 0;) {
    const targets = await readTargets(search, sources, known);
    const referrers = new Map(targets.map((one) => [idOf(one), [] as string[]]));
    for (const row of await search.readReferrers(targets)) {
      const isOwn = known.has(idOf(row)) && !known.get(idOf(row))!.doubt;
      // A record of the erasure that has only public values does not keep its targets.
      if (isErased(row) || (isOwn && findDigests(row.value).length === 0)) continue;
      for (const target of search.listTargets(row.collection, row.value))
        if (idOf(target) !== idOf(row)) referrers.get(idOf(target))?.push(idOf(row));
    }
    const found = targets
      .map((one) => Object.assign(one, {needs: referrers.get(idOf(one))!}))
      .filter(({needs}) => needs.every((id) => known.has(id)));
    for (const one of found) known.set(idOf(one), one);
    orphans.push(...found);
    sources = found;
  }
  return orphans;
}
