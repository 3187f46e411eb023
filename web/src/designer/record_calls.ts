// SPDX-License-Identifier: Apache-2.0
// The generated actions that rewrite records after their register has changed.
import type {LedgerFunction} from "jotchain/types";
import {
  type Verb,
  describeAction,
  describeCollection,
  findRegisterAction,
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
  const {owned, privacy} = describeCollection(collection);
  const name = findAction(collection, verb)?.name ?? "";
  const isForAny =
    !!findRegisterAction(name)?.for_any_owner && !(privacy === "owner" && verb === "update");
  const isAllowed = mayCall(name);
  return (record) =>
    isAllowed && (!owned || isForAny || memberOf(record, "owner") === me.value?.organisation);
}
