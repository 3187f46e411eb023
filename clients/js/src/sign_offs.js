// SPDX-License-Identifier: Apache-2.0
// Which sign-offs of a record count (docs/SPEC.md, "What a statement shows").  A contract can write
// any member, so only the history of a record shows who has signed it.
import {partOf, textsIn} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";
import {isSameValue} from "./private_value.js";

/**
 * @param {unknown} entry the description of a collection, which can be any JSON
 * @returns {{name: string, meaning: string, locks: boolean}[]}
 */
export function listSignOffs(entry) {
  const signs = partOf(entry, "signs");
  return (Array.isArray(signs) ? signs : []).flatMap((sign) => {
    const [name, meaning] = [partOf(sign, "name"), partOf(sign, "meaning")];
    return typeof name !== "string"
      ? []
      : {name, meaning: textsIn([meaning])[0] ?? name, locks: partOf(sign, "locks") === true};
  });
}

/** Whether a sign-off covers this member. @param {unknown} entry @param {string} name */
export const isSignedMember = (entry, name) =>
  name !== "revision" &&
  name !== "owner" &&
  !textsIn(partOf(entry, "initial")).includes(name) &&
  !listSignOffs(entry).some((sign) => sign.name === name);

/**
 * Returns the names of the sign-offs that count after one change of a record.
 * @param {unknown} entry the description of its collection
 * @param {string[]} signed the names of those that counted before
 * @param {{before?: unknown, after?: unknown, wallet?: string}} change The records have their
 *   current form, and digests in place of private values.
 * @returns {string[]}
 */
export function advanceSignOffs(entry, signed, {before, after, wallet}) {
  const signs = listSignOffs(entry);
  if (signs.length === 0 || !isObject(before) || !isObject(after)) return [];
  const changed = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (name) => !isSameValue(partOf(before, name), partOf(after, name)),
  );
  if (changed.some((name) => isSignedMember(entry, name))) return [];
  return signs
    .map(({name}) => name)
    .filter((name) =>
      changed.includes(name)
        ? wallet !== undefined && partOf(after, name, "by") === wallet
        : signed.includes(name),
    );
}
