// SPDX-License-Identifier: Apache-2.0
// The tables and views of the user's job.  This only arranges the menu and Home, and protects nothing.
import type {LedgerFunction} from "jotchain/types";
import {findCertificateKind} from "../state/certificates";
import {listCollections, listViews} from "../state/collections";
import {
  describeAction,
  describeCollection,
  isDeclared,
  listDescriptions,
  savedViews,
} from "../state/descriptions";
import {functions, hasRole, mayCall, mayReadAny} from "../state/network";
import {listOwnLinks} from "../state/own_views";
import {rights} from "../state/rights";
import {waitingViews} from "../state/waiting";
import {t} from "../texts";
import {findPublicTarget, partsOf} from "./served_types";

/** Only actions write its rows, and each row is on the page of the record that begins its key. */
function isDetail(table: string): boolean {
  const {key, columns} = describeCollection(table);
  return (
    columns.some(({path, target}) => path === key[0] && target) &&
    listViews(table).length === 0 &&
    !functions.value.some(({name}) => describeAction(name)?.collection === table)
  );
}

const listTaken = ({parameters}: LedgerFunction): string[] =>
  [...partsOf(parameters).values()].flatMap((one) => findPublicTarget(one) ?? []);

/** An action that takes records is about those, although it can use other tables too. */
const listSubjects = (one: LedgerFunction): string[] =>
  listTaken(one).length > 0 ? listTaken(one) : one.collections;

/** Beside declared tables, a collection that has only a type is the contract's bookkeeping. */
const isBesideDeclared = (table: string): boolean =>
  listDescriptions().some(
    (one) => one.singular && one.contract === describeCollection(table).contract,
  );

/** A written action that takes no record may add to any table that it uses. */
export const mayAddTo = (table: string): boolean =>
  functions.value.some((one) => {
    const {verb, collection} = describeAction(one.name) ?? {};
    const adds = verb
      ? verb === "create" && collection === table
      : one.collections.includes(table) && listTaken(one).length === 0;
    return adds && mayCall(one.name);
  });

const isUsable = (table: string): boolean =>
  hasRole("admin") ||
  mayReadAny(table) ||
  !!rights.value.get(table)?.steps?.length ||
  functions.value.some((one) => listSubjects(one).includes(table) && mayCall(one.name));

const isOwn = (table: string): boolean =>
  (describeCollection(table).prominence !== "technical" &&
    (isDeclared(table) ? isUsable(table) && !isDetail(table) : !isBesideDeclared(table))) ||
  listOwnLinks(table).length > 0 ||
  waitingViews.value.some(({collection}) => collection === table);

/** A user who has no job in any table gets all of them. */
export function listOwnTables(): ReturnType<typeof listCollections> {
  const own = listCollections().filter(({name}) => isOwn(name));
  return own.length > 0 ? own : listCollections();
}

const UNGROUPED_MAX = 20;

/** The first links without a group stay in sight.  The others get a group of their own. */
export function groupTables<T extends {group?: string}>(links: T[]): Map<string | undefined, T[]> {
  let ungrouped = 0;
  return Map.groupBy(
    links,
    ({group}) => group ?? (++ungrouped > UNGROUPED_MAX ? t.navigation.moreTables : undefined),
  );
}

/** A view of what waits for one person or role is in the menu only while something waits. */
export function isOwnView(table: string, view: string): boolean {
  const {attention, where, roles} =
    savedViews.value.find((one) => one.table === table && one.name === view) ?? {};
  return (
    !attention ||
    (!roles?.length && !JSON.stringify(where).includes('"caller"')) ||
    waitingViews.value.some(({collection, name}) => collection === table && name === view)
  );
}

export function handlesCertificates(table: string): boolean {
  const kind = findCertificateKind(table);
  return !!kind && (mayReadAny(kind.issued) || Object.values(kind.actions).some(mayCall));
}
