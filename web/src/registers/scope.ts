// SPDX-License-Identifier: Apache-2.0
// Finds what a contract says about a member or an argument: its label, its hint and its place.
import type {LedgerFunction} from "jotchain/types";
import {
  type Verb,
  contracts,
  describeAction,
  describeCollection,
  itemsOf,
  memberOf,
  singularOf,
  textOf,
} from "../state/descriptions";
import {givenLabels, inWords, labelOf} from "../texts/format";
import {type Colour, findColour} from "./choice_colours";
import {withoutNumber} from "./columns";
import {propertyOf, targetOf} from "./properties";
import {readTimeZone} from "./time_zone";

/** The members of a collection, or the arguments of an action. */
export type Scope = {
  /** The name of the collection or action, with which the keys of its labels begin. */
  name: string;
  order: string[];
  /** Without a description, the page concludes dates and references from names. */
  isDescribed: boolean;
  /** For a generated action.  Its argument `record` has the members of the collection. */
  verb?: Verb;
};

const LOOKUP_DEPTH_MAX = 16;

export const NO_SCOPE: Scope = {name: "", order: [], isDescribed: false};

export function scopeOfCollection(name: string): Scope {
  const {order, singular} = describeCollection(name);
  return {name, order, isDescribed: !!singular};
}

export function scopeOf({name}: LedgerFunction): Scope {
  const action = describeAction(name);
  if (action?.verb) return {...scopeOfCollection(action.collection), verb: action.verb};
  return {name, order: action?.order ?? [], isDescribed: !!action};
}

/** Returns the time zone that the contract of a collection or an action names, if it does. */
export function zoneOf(name: string): string | undefined {
  const owner = describeCollection(name).contract;
  return readTimeZone(
    contracts.value.find((one) =>
      owner ? one.name === owner : !one.retired && one.functions.includes(name),
    ),
  );
}

/** `path` has the names of the members from the top, without the indexes of lists. */
export function pathIn({verb}: Scope, path: string[]): string {
  const isWrapped = (verb === "create" || verb === "update") && path[0] === "record";
  return path.slice(isWrapped ? 1 : 0).join(".");
}

/** `target` is the collection that the member refers to. */
export function labelIn(scope: Scope, path: string[], target?: string): string {
  const name = path.at(-1) ?? "";
  const given = givenLabels.value.get(`${scope.name}.${pathIn(scope, path)}`);
  if (given) return given;
  if (!scope.isDescribed) return labelOf(name);
  if (target && describeCollection(target).singular === name) return singularOf(target);
  return name === target ? labelOf(target) : inWords(withoutNumber(scope.name, name));
}

const findDerived = (collection: string, name: string): unknown =>
  itemsOf(memberOf(describeCollection(collection).entry, "derived")).find(
    (one) => memberOf(one, "name") === name,
  );

/** Returns COLLECTION.COLUMN of the stored column that a lookup such as `meter.tariff` repeats. */
export function findLookedUp(collection: string, formula: string, depth = 0): string {
  const [first, ...rest] = formula.split(".");
  const {schema} = describeCollection(collection);
  if (rest.length > 0)
    return findLookedUp(targetOf(propertyOf(schema, first)) ?? "", rest.join("."), depth);
  const derived = findDerived(collection, first);
  return derived && depth < LOOKUP_DEPTH_MAX
    ? findLookedUp(collection, textOf(memberOf(derived, "formula")), depth + 1)
    : `${collection}.${first}`;
}

export function labelChoice(scope: Scope, path: string[], choice: string): string {
  const column = pathIn(scope, path);
  const labels = givenLabels.value;
  return (
    labels.get(`${scope.name}.${column}=${choice}`) ??
    labels.get(`${findLookedUp(scope.name, column)}=${choice}`) ??
    choice
  );
}

export function colourChoice(scope: Scope, path: string[], choice: string): Colour | undefined {
  const owner = describeCollection(scope.name).contract;
  const contract = contracts.value.find(({name}) => name === owner);
  return findColour(contract, findLookedUp(scope.name, pathIn(scope, path)), choice);
}

/** Returns the comment of the source, unless the labels have one for the user's language. */
const chooseComment = (name: string, written: unknown): string =>
  givenLabels.value.get(`comment:${name}`) ?? textOf(written);

export const commentOfCollection = (name: string): string =>
  chooseComment(name, describeCollection(name).text);
export const commentOfAction = ({name, description}: LedgerFunction): string =>
  chooseComment(name, description);

export function hintIn(scope: Scope, path: string[]): string {
  const column = pathIn(scope, path);
  const written =
    describeCollection(scope.name).hints.get(column) ??
    memberOf(findDerived(scope.name, column), "hint");
  return scope.isDescribed ? chooseComment(`${scope.name}.${column}`, written) : "";
}

/** Names that the source does not list come last. */
export function rankIn(scope: Scope, path: string[]): number {
  const index = scope.order.indexOf(pathIn(scope, path));
  return index < 0 ? scope.order.length : index;
}
