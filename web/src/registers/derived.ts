// SPDX-License-Identifier: Apache-2.0
// The derived columns of a table.  Only the node computes them.  `listMembers` leaves them out, so
// forms, imports and histories never see one.
import {describeCollection, itemsOf, memberOf, textOf, textsOf} from "../state/descriptions";
import {type Topic, notify} from "../state/events";
import {mayRead} from "../state/network";
import {listReadRules} from "../state/rights";
import {writeToday} from "../texts/format";
import {labelExpression} from "./contract_words";
import {type Member, listMembers, readMember} from "./members";
import {listTestedTables} from "./paths";
import {scopeOfCollection} from "./scope";

const NEW_DAY: Topic = ":day";
const DAY_CHECK_MS = 60_000;
/** A text, the rest of an aggregate, a function with its bracket, or the path of a member. */
const FORMULA_WORD = /"(?:\\.|[^"\\])*"|\bby [^)]*|[\w.]+\(?/g;

// One long timer would stand still while the computer sleeps.
let today = writeToday();
setInterval(() => {
  if (today !== writeToday()) notify([NEW_DAY]);
  today = writeToday();
}, DAY_CHECK_MS);

const listEntries = (collection: string): unknown[] =>
  itemsOf(memberOf(describeCollection(collection).entry, "derived"));

/** Puts the derived columns at their places among the members. */
export function withDerived(collection: string, members: Member[]): Member[] {
  const all = [...members];
  for (const entry of listEntries(collection)) {
    const [name, after] = ["name", "after"].map((part) => textOf(memberOf(entry, part)));
    if (all.some((one) => one.name === name)) continue;
    all.splice(all.findIndex((one) => one.name === after) + 1, 0, {
      ...readMember(scopeOfCollection(collection), [name], memberOf(entry, "schema")),
      isPrivate: !!memberOf(entry, "private"),
      isDerived: true,
    });
  }
  return all;
}

export const listDerivedLabels = (collection: string): string[] =>
  withDerived(collection, []).map(({label}) => label);

/** Returns the formula of a computed or a derived column with labels, or else "". */
export function showFormula(collection: string, name: string): string {
  const derived = listEntries(collection).find((one) => memberOf(one, "name") === name);
  const source = describeCollection(collection).computed.get(name) ?? memberOf(derived, "formula");
  return labelExpression(collection, textOf(source));
}

/** `path` is `MEMBER`, `REFERENCE.MEMBER` or `COLLECTION.MEMBER`. */
function findInput(collection: string, [first, ...rest]: string[]): Member | undefined {
  const member = listMembers(collection).find(({name}) => name === first);
  return rest.length > 0 ? findInput(member?.target ?? first, rest) : member;
}

/** Returns the stored members that a formula names, also through derived columns of its table. */
export function listInputs({name, scope}: Member): Member[] {
  const words = new Set([name]);
  // The loop also visits the words that it adds.
  for (const used of words) {
    const entry = listEntries(scope.name).find((one) => memberOf(one, "name") === used);
    for (const [word] of textOf(memberOf(entry, "formula")).matchAll(FORMULA_WORD)) words.add(word);
  }
  return [...words].flatMap((word) => findInput(scope.name, word.split(".", 2)) ?? []);
}

/** Returns the derived column that is just the sum of a column of the records with this reference. */
export function findSumOf(column: Member, reference: Member): string | undefined {
  const sum = `sum(${column.scope.name}.${column.name} by ${reference.name})`;
  const entry = listEntries(reference.target ?? "").find((one) => memberOf(one, "formula") === sum);
  return textOf(memberOf(entry, "name")) || undefined;
}

export const readsOtherRecords = (collection: string, column: string): boolean =>
  listEntries(collection).some(
    (entry) => memberOf(entry, "name") === column && textsOf(memberOf(entry, "reads")).length > 0,
  );

/** Returns the events after which a result, or a condition on other records, can differ. */
export function listDerivedTopics(collection: string): Topic[] {
  const entries = listEntries(collection);
  const read = entries.flatMap((entry) => textsOf(memberOf(entry, "reads")));
  const tested = [collection, ...read].flatMap(listTestedTables);
  return [...(entries.length > 0 ? [NEW_DAY] : []), ...read, ...tested];
}

export const isStoredPrivately = ({isPrivate, isDerived}: Member): boolean =>
  isPrivate && !isDerived;

/** Whether the user can sort and filter by it.  The node marks each result that it withholds. */
export const isReadable = (member: Member): boolean =>
  !isStoredPrivately(member) ||
  mayRead(member.scope.name) ||
  listReadRules(member.scope.name).some(({columns}) => columns.includes(member.path[0]));
