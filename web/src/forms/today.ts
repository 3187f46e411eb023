// SPDX-License-Identifier: Apache-2.0
import {contracts, describeCollection, itemsOf, memberOf} from "../state/descriptions";
import {writeToday} from "../texts/format";

/** Returns the day that the contract saves if this member of a new record is left out. */
export function findDefaultDay(collection: string, member: string): string | undefined {
  const owner = describeCollection(collection).contract;
  const contract = contracts.value.find(({name}) => name === owner);
  if (!itemsOf(memberOf(memberOf(contract?.collections, collection), "today")).includes(member))
    return undefined;
  return writeToday(Number(memberOf(contract?.description, "utc_offset")) % 1440 || 0);
}
