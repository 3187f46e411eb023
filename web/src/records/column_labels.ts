// SPDX-License-Identifier: Apache-2.0
import {columnOf} from "../registers/columns";
import {findMember, listMembers} from "../registers/members";
import {scopeOfCollection} from "../registers/scope";

/** Former names of a member give its label only once. */
export function labelColumns(collection: string, names: string[] = []): string[] {
  return [...new Set(names.map((name) => columnOf(collection, name)))].map(
    (name) =>
      findMember(listMembers(collection), scopeOfCollection(collection), [name || "value"]).label,
  );
}
