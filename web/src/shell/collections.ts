// SPDX-License-Identifier: Apache-2.0
import {collections} from "../state/network";
import {labelOf} from "../texts/format";

/** The collections that have their own pages, with their icons. */
const OWN_PAGES = new Map([["students", "student"], ["certificates", "paper"],
  ["courses", "course"], ["proposals", "vote"], ["nfts", "token"]]);
/** The collections that those pages show too. */
const SHOWN_ELSEWHERE =
  ["certificate_site", "enrolled", "enrolments", "former_enrolments", "grades", "votes"];

/** The collections that the navigation offers.  `to` is the address of a list. */
export const listCollections = () => [...new Set([...OWN_PAGES.keys(), ...collections.value])]
  .filter((name) => collections.value.includes(name) && !SHOWN_ELSEWHERE.includes(name))
  .map((name) => ({name, label: labelOf(name), icon: OWN_PAGES.get(name) ?? "table",
    to: OWN_PAGES.has(name) ? [name] : ["records", name]}));
