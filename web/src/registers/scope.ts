// SPDX-License-Identifier: Apache-2.0
// Finds what a contract says about a member or an argument: its label, its hint and its place.
import {computed} from "@preact/signals";
import type {RegisterArgument, RegisterColumn} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import {
  type Verb,
  contracts,
  describeAction,
  describeCollection,
  findContract,
  findContractOfAction,
  findRegisterAction,
} from "../state/descriptions";
import {singularOf} from "../state/labels";
import {givenLabels, inWords, labelOf} from "../texts/format";
import {type Colour, colourOf} from "./choice_colours";
import {findChoice, findColumn, withoutNumber} from "./served_columns";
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
  return readTimeZone((owner ? findContract(owner) : findContractOfAction(name))?.time_zone);
}

/** `path` has the names of the members from the top, without the indexes of lists. */
export function pathIn({verb}: Scope, path: string[]): string {
  const isWrapped = (verb === "create" || verb === "update") && path[0] === "record";
  return path.slice(isWrapped ? 1 : 0).join(".");
}

const withParts = (column: RegisterColumn): RegisterColumn[] => [
  column,
  ...column.parts.flatMap(withParts),
];

type Labelled = RegisterColumn | RegisterArgument;

/** The columns and the arguments by `SCOPE.PATH`.  That of the newest contract comes first. */
const labelled = computed(() => {
  const found = new Map<string, Labelled[]>();
  function add(scope: string, parts: Labelled[]): void {
    for (const part of parts) {
      const key = `${scope}.${part.path}`;
      found.set(key, [...(found.get(key) ?? []), part]);
    }
  }
  for (const {tables, actions, functions} of contracts.value) {
    for (const {name, columns} of tables) add(name, columns.flatMap(withParts));
    for (const one of actions) if (functions.includes(one.name)) add(one.name, one.arguments);
  }
  return found;
});

const listVersions = (scope: Scope, path: string[]): Labelled[] =>
  labelled.value.get(`${scope.name}.${pathIn(scope, path)}`) ?? [];

/** A table that a contract has taken over keeps the labels that the new contract lacks. */
const chooseLabel = (versions: ({label: string} | undefined)[]): string | undefined =>
  versions.map((one) => one?.label.trim()).find(Boolean);

/** Returns the label that a contract gives. */
export const findGivenLabel = (scope: Scope, path: string[]): string | undefined =>
  chooseLabel(listVersions(scope, path)) ??
  givenLabels.value.get(`${scope.name}.${pathIn(scope, path)}`);

/** `target` is the collection that the member refers to. */
export function labelIn(scope: Scope, path: string[], target?: string): string {
  const name = path.at(-1) ?? "";
  const given = findGivenLabel(scope, path);
  if (given) return given;
  if (!scope.isDescribed) return labelOf(name);
  if (target && describeCollection(target).singular === name) return singularOf(target);
  return name === target ? labelOf(target) : inWords(withoutNumber(scope.name, name));
}

export const labelChoice = (scope: Scope, path: string[], choice: string): string =>
  chooseLabel(listVersions(scope, path).map((one) => findChoice(one, choice))) ?? choice;

export const colourChoice = (scope: Scope, path: string[], choice: string): Colour | undefined =>
  colourOf(findChoice(findColumn(scope.name, pathIn(scope, path)), choice));

export const commentOfCollection = (name: string): string =>
  describeCollection(name).comment.trim();
export const commentOfAction = ({name, description = ""}: LedgerFunction): string =>
  findRegisterAction(name)?.comment.trim() || description;

export const hintIn = (scope: Scope, path: string[]): string =>
  (scope.isDescribed && listVersions(scope, path).at(0)?.comment.trim()) || "";

/** Names that the source does not list come last. */
export function rankIn(scope: Scope, path: string[]): number {
  const index = scope.order.indexOf(pathIn(scope, path));
  return index < 0 ? scope.order.length : index;
}
