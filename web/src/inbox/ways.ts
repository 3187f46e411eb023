// SPDX-License-Identifier: Apache-2.0
// The ways in which a user can accept an entry.
import {findCreate, findUpdate} from "../forms/revisions";
import {singularOf} from "../state/labels";
import {t} from "../texts";
import type {Part, Parts} from "./parts";

/** `create` adds a record for each part.  `use_linked` adds one that refers to a present record. */
export type Way = "create" | "use_linked" | "correct_linked" | "correct_own";
/** `key` is that of the present record. */
export type Decision = {way: Way; key: string};

/** Returns those that the roles of the user allow, the usual one first. */
export function listWays({own, linked}: Parts): Way[] {
  const mayAdd = !!findCreate(own.collection);
  const allowed: [Way, unknown][] = [
    ["create", mayAdd && (!linked || findCreate(linked.collection))],
    ["use_linked", mayAdd && linked],
    ["correct_linked", linked && findUpdate(linked.collection)],
    ["correct_own", findUpdate(own.collection)],
  ];
  return allowed.filter(([, isAllowed]) => isAllowed).map(([way]) => way);
}

/** Returns the part for which the user picks a present record. */
export const findPickedPart = ({own, linked}: Parts, way: Way): Part | undefined =>
  ({create: undefined, use_linked: linked, correct_linked: linked, correct_own: own})[way];

export function labelWay({own, linked}: Parts, way: Way): string {
  const name = (part?: Part): string =>
    part ? t.common.inSentence(singularOf(part.collection)) : "";
  const words = t.inbox.ways;
  return {
    create: linked ? words.addBoth(name(own), name(linked)) : words.add(name(own)),
    use_linked: words.use(name(own), name(linked)),
    correct_linked: words.correct(name(linked)),
    correct_own: words.correct(name(own)),
  }[way];
}
