// SPDX-License-Identifier: Apache-2.0
// Reads the change log, and says what each of its changes means.
import {verify} from "jotchain/errors";
import type {ChangeLogOptions, LoggedChange} from "jotchain/types";
import {type Difference, findDifferences, isContent} from "../records/differences";
import {compareVersions} from "../records/history";
import {listColumns, toCurrentForm} from "../registers/columns";
import {joinColumns} from "../registers/served_columns";
import {type Titles, makeTitle, readTitles} from "../registers/titles";
import {entriesOf, memberOf, textOf} from "../state/descriptions";
import {nameOrganisation} from "../state/network";
import {listChangeLog} from "../state/records";
import {t} from "../texts";
import "../texts/en/audit";
import {labelOf} from "../texts/format";

export const RIGHTS = ["wallets", "roles"],
  CONTRACTS = ["epochs", "functions"];
/** The node sends hashes in place of these members of the protocol.  Their beginning is enough. */
const HASHED = new Set(["jwk", "collections", "description", "parts", "source"]);

export type Log = {changes: LoggedChange[]; hasMore: boolean; offset: number; beginsAt?: number};

/** Returns the newest `count` changes. */
export async function readLog(options: ChangeLogOptions, count: number): Promise<Log> {
  const changes: LoggedChange[] = [];
  const cursors = new Set<string>();
  for (let after: string | undefined; ;) {
    const limit = Math.min(count + 1 - changes.length, 1000);
    // oxlint-disable-next-line no-await-in-loop -- each page names the next one
    const page = await listChangeLog({...options, after, limit});
    changes.push(...page.changes);
    after = page.next;
    if (after === undefined || changes.length > count)
      return {
        changes: changes.slice(0, count),
        hasMore: changes.length > count,
        offset: page.utc_offset,
        beginsAt: page.begins_at,
      };
    verify(!cursors.has(after), "The node repeats its pages. Try again, or use another node.");
    cursors.add(after);
  }
}

export const isOfProtocol = ({collection}: LoggedChange): boolean =>
  RIGHTS.includes(collection) || CONTRACTS.includes(collection);

/** Returns the titles of the records to which the changes refer. */
export async function readLogTitles(
  changes: LoggedChange[],
  signal?: AbortSignal,
): Promise<Titles> {
  const own = changes.filter((change) => !isOfProtocol(change));
  const found = await Promise.all(
    [...new Set(own.map((one) => one.collection))].map((name) =>
      readTitles(
        listColumns(name),
        own
          .filter((one) => one.collection === name)
          .flatMap(({before, after}) => [before, after].map((value) => joinColumns(name, value))),
        {signal},
      ),
    ),
  );
  return new Map(found.flatMap((titles) => Array.from(titles)));
}

export const kindOf = ({erased, before, after}: LoggedChange): keyof typeof t.audit.kinds =>
  erased
    ? "erased"
    : after === undefined
      ? "deleted"
      : before === undefined
        ? "created"
        : "changed";

/** Returns the list or the kind of the record, and its title. */
export function nameSubject(change: LoggedChange, titles: Titles): [string, string] {
  const {collection, key} = change;
  const value = change.after ?? change.before;
  const {subjects} = t.audit;
  const name = key.slice(key.indexOf(".") + 1);
  if (!isOfProtocol(change))
    return [
      labelOf(collection),
      makeTitle(collection, key, toCurrentForm(collection, joinColumns(collection, value)), titles),
    ];
  if (collection === "wallets") return [subjects.wallet, textOf(memberOf(value, "name"))];
  if (collection === "epochs") return [subjects.contract, name];
  if (collection === "functions") return [subjects.function, name];
  if (key.startsWith("organisation.")) return [subjects.organisation, nameOrganisation(name)];
  return key === "organisations" ? ["", subjects.organisations] : [subjects.role, name];
}

const shorten = (record: unknown): unknown =>
  Object.fromEntries(
    entriesOf(record)
      .filter(([name]) => name !== "token" && name !== "height")
      .map(([name, value]) => [name, HASHED.has(name) ? `${textOf(value).slice(0, 8)}…` : value]),
  );

export function listDifferences(change: LoggedChange): Difference[] {
  const {collection, before, after} = change;
  if (isOfProtocol(change))
    return findDifferences(shorten(before), shorten(after)).map((one) =>
      Object.assign(one, {
        column: {...one.column, label: t.audit.parts[one.name] ?? one.column.label},
      }),
    );
  if (kindOf(change) === "changed") return compareVersions(collection, before, after);
  const [from, to] = [before, after].map((value) => joinColumns(collection, value));
  return findDifferences(from, to, listColumns(collection)).filter(isContent);
}
