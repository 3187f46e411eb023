// SPDX-License-Identifier: Apache-2.0
// The sign-offs that a collection declares (docs/SPEC.md, section 15, Sign-offs).
import {partOf, textsIn} from "./certificate_kinds.js";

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
