// SPDX-License-Identifier: Apache-2.0
// The generated actions that rewrite records after their register has changed.
import type {LedgerFunction} from "jotchain/types";
import {
  type Verb,
  contracts,
  describeAction,
  describeCollection,
  memberOf,
} from "../state/descriptions";
import {functions, mayCall, me} from "../state/network";

export const findAction = (collection: string, verb: Verb): LedgerFunction | undefined =>
  functions.value.find(
    ({name}) =>
      describeAction(name)?.verb === verb && describeAction(name)?.collection === collection,
  );

/** Only its owner writes a record with values for the owner, so that they get the right readers. */
export function mayChange(collection: string, verb: Verb): (record: unknown) => boolean {
  const {contract, isOwned, isForOwners} = describeCollection(collection);
  const name = findAction(collection, verb)?.name ?? "";
  const description = contracts.value.find((one) => one.name === contract)?.description;
  const isForAny =
    !!["actions", name, "any_owner"].reduce<unknown>(memberOf, description) &&
    !(isForOwners && verb === "update");
  const isAllowed = mayCall(name);
  return (record) =>
    isAllowed && (!isOwned || isForAny || memberOf(record, "owner") === me.value?.organisation);
}
