// SPDX-License-Identifier: Apache-2.0
// Makes the action that gives a record its earlier values.  It is an ordinary `update`, or `create`
// for a deleted record, so it can restore only what these take.
import {findDigests} from "jotchain/disclosures";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import {listFurtherReaders} from "../forms/readers";
import {
  findCreate,
  findUpdate,
  makeUpdate,
  revisionOf,
  warnOfFormerReaders,
} from "../forms/revisions";
import {isEmptyList} from "../registers/arguments";
import {
  type Column,
  isRevision,
  isSignOff,
  listColumns,
  renameColumns,
  toCurrentForm,
} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {mayChange} from "../registers/rights";
import {
  columnOf,
  findColumn,
  isAlwaysStored,
  isComputed,
  isReplaced,
  listPredecessors,
} from "../registers/served_columns";
import {partsOf, typeOfRecord} from "../registers/served_types";
import {type Titles, readTitles, showValue} from "../registers/titles";
import {describeCollection, entriesOf, memberOf} from "../state/descriptions";
import {me} from "../state/network";
import {readRecord} from "../state/records";
import {t} from "../texts";
import "../texts/en/transfer";
import {inWords} from "../texts/format";
import {type Difference, isSame} from "./differences";
import {findErased, isRevisionOf, withoutPrivate} from "./erasure/fates";
import {readVersions} from "./history";
import {listGivenSignOffs} from "./offers";

export type Restoration = {
  called: LedgerFunction;
  /** It has the readers, but no reason. */
  action: Action;
  /** A sentence for each value that does not come back. */
  lost: string[];
  /** The columns for which the user can give a deleted record a value that it never had. */
  asked: string[];
  /** Says who keeps the private values although the record no longer names them, or is "". */
  warning: string;
  differences: Difference[];
  titles: Titles;
  revision: number;
  time: number;
};

/** A record in its current form: as the user reads it, and with digests. */
type Values = {shown: unknown; stored: unknown};
type Earlier = Values & {
  time: number;
  erased: Set<string>;
  /** The values of columns that were removed since, or are being replaced. */
  retired: Map<string, unknown>;
  /** The columns that had a value of an earlier type. */
  converted: string[];
};
type Task = {called: LedgerFunction; earlier: Earlier; present?: Values; titles: Titles};

const stemOf = (name: string): string => name.replace(/(_\d+)+$/, "");

/** Before generation 4, only its name tells that `room_2` has followed a removed `room`. */
function hadEarlierType(collection: string, name: string, stored: unknown): boolean {
  const known = listPredecessors(collection, name);
  const predecessors =
    known.length > 0
      ? known
      : describeCollection(collection).removed.filter((old) => stemOf(old) === stemOf(name));
  const has = (member: string): boolean => memberOf(stored, member) !== undefined;
  return !has(name) && predecessors.some(has);
}

async function readEarlier(collection: string, key: string, revision?: number): Promise<Earlier> {
  const isLast = isRevisionOf(revision);
  const find = async (options: object) =>
    (await readVersions(collection, key, Infinity, {...options, isLast})).find(isLast);
  const [shown, stored] = await Promise.all([find({}), find({private: false})]);
  if (!shown || !stored) throw new Error(t.restore.notFound);
  const erased =
    findDigests(stored.value).length === 0
      ? new Set<string>()
      : await findErased(collection, key, revisionOf(stored.value));
  return makeEarlier(collection, {shown: shown.value, stored: stored.value}, stored.iat, erased);
}

function makeEarlier(
  collection: string,
  {shown, stored}: Values,
  time: number,
  erased: Set<string>,
): Earlier {
  const {removed} = describeCollection(collection);
  return {
    shown: toCurrentForm(collection, shown),
    stored: toCurrentForm(collection, stored),
    time,
    erased,
    converted: listColumns(collection)
      .map(({name}) => name)
      .filter((name) => hadEarlierType(collection, name, renameColumns(collection, stored))),
    retired: new Map(
      entriesOf(renameColumns(collection, shown)).filter(
        ([name]) => removed.includes(name) || isReplaced(collection, name),
      ),
    ),
  };
}

async function readPresent(collection: string, key: string): Promise<Values | undefined> {
  const [shown, stored] = await Promise.all([
    readRecord(collection, key),
    readRecord(collection, key, {private: false}),
  ]);
  if (shown?.height !== stored?.height) return readPresent(collection, key);
  return shown && stored ? {shown: shown.value, stored: stored.value} : undefined;
}

/** A private column that was cleared is `[]`. */
function valueIn(record: unknown, {name, isPrivate, isList}: Column): unknown {
  const value = memberOf(record, name);
  return isPrivate && !isList && isEmptyList(value) ? undefined : value;
}

/** The user may want to enter the value of a removed column elsewhere. */
function describeRemoved(collection: string, name: string, value: unknown): string {
  const text = typeof value === "object" ? "" : String(value);
  const successor = listColumns(collection).find((one) => one.name === columnOf(collection, name));
  return successor
    ? t.restore.hadOtherType(successor.label, text)
    : t.restore.isRemoved(inWords(name), text);
}

/** Returns why the earlier value of a column cannot come back, or "". */
function findLoss(column: Column, {called, earlier, present, titles}: Task): string {
  const {name, label, isOwner, scope} = column;
  const value = valueIn(earlier.shown, column);
  const isTaken = partsOf(typeOfRecord(called)).has(name);
  const isRequired = isAlwaysStored(scope.name, name) && !column.isPrivate;
  if (
    present &&
    (!isTaken ||
      !mayChange(scope.name, name) ||
      isConcealed(column) ||
      isReplaced(scope.name, name) ||
      (value === undefined && isRequired) ||
      earlier.converted.includes(name))
  )
    return t.restore.stays(label);
  if (!isTaken)
    return isSame(
      value,
      isOwner ? me.value?.organisation : findColumn(scope.name, name)?.stored_default,
    )
      ? ""
      : t.restore.isReset(label, showValue(column, value, titles));
  if (earlier.erased.has(name) && findDigests(memberOf(earlier.stored, name)).length > 0)
    return t.restore.isErased(label);
  return findDigests(value).length > 0 ? t.restore.isUnreadable(label) : "";
}

function makeAction({called, earlier, present}: Task, edits: Map<string, unknown>): Action {
  const readers = isRestricted(called.params) && {[READERS]: listFurtherReaders(earlier.stored)};
  // Like any correction, it keeps the present readers.  A record without private values has none.
  if (present)
    return {
      ...makeUpdate(called, present.stored, edits, {shown: present.shown}),
      ...(findDigests(present.stored).length === 0 && readers),
    };
  const type = typeOfRecord(called);
  const record = [...partsOf(type).keys()].map((name) => [
    name,
    edits.get(name) ??
      (type.required?.includes(name) ? withoutPrivate(memberOf(earlier.stored, name)) : undefined),
  ]);
  return {
    action: called.name,
    ...readers,
    record: Object.fromEntries(record.filter(([, value]) => value !== undefined)),
  };
}

/** Without a revision, it brings back a deleted record with its last values and its number. */
export async function planRestore(
  collection: string,
  key: string,
  revision?: number,
): Promise<Restoration> {
  const [earlier, present] = await Promise.all([
    readEarlier(collection, key, revision),
    readPresent(collection, key),
  ]);
  if (present && revision === undefined) throw new Error(t.restore.exists);
  const titles = await readTitles(listColumns(collection), [earlier.shown, present?.shown]);
  return makeRestoration(collection, titles, earlier, present);
}

/** Brings back a deleted record without a request.  None of its last values may be erased. */
export const planRecreation = (
  collection: string,
  last: Values,
  titles: Titles,
): Pick<Restoration, "action" | "lost"> =>
  makeRestoration(collection, titles, makeEarlier(collection, last, 0, new Set()));

function makeRestoration(
  collection: string,
  titles: Titles,
  earlier: Earlier,
  present?: Values,
): Restoration {
  const called = present ? findUpdate(collection) : findCreate(collection);
  if (!called) throw new Error(t.restore.notAllowed);
  const {removed} = describeCollection(collection);
  const columns = listColumns(collection).filter(
    (one) =>
      !isRevision(one) &&
      !isSignOff(one) &&
      !isComputed(collection, one.name) &&
      !isSame(valueIn(earlier.shown, one), valueIn(present?.shown, one)),
  );
  const task = {called, earlier, present, titles};
  const taken = partsOf(typeOfRecord(called));
  const differences = columns
    .filter((one) => taken.has(one.name) && !findLoss(one, task))
    .map((column) => ({
      name: column.name,
      column,
      before: valueIn(present?.shown, column),
      after: valueIn(earlier.shown, column),
    }));
  const signOffs = describeCollection(collection).sign_offs.filter((one) =>
    listGivenSignOffs(collection, present?.stored).includes(one)
      ? differences.length > 0
      : listGivenSignOffs(collection, earlier.stored).includes(one),
  );
  const lost = [
    ...columns.map((one) => findLoss(one, task)).filter(Boolean),
    ...[...earlier.retired]
      .filter(([name, value]) => removed.includes(name) && !isEmptyList(value))
      .map(([name, value]) =>
        describeRemoved(collection, name, earlier.erased.has(name) ? [] : value),
      ),
    ...signOffs.map(({meaning}) => t.restore.signOff(meaning)),
  ];
  const edits = new Map(differences.map(({name, after}) => [name, after]));
  return {
    called,
    action: makeAction(task, edits),
    lost,
    differences,
    titles,
    asked: present ? [] : [...taken.keys()].filter((name) => earlier.converted.includes(name)),
    warning: warnOfFormerReaders(collection, present?.stored, edits),
    revision: revisionOf(earlier.stored),
    time: earlier.time,
  };
}
