// SPDX-License-Identifier: Apache-2.0
// Reads the change log, and says what each of its changes means.
import {verify} from "jotchain/errors";
import type {ChangeLogOptions, LoggedChange} from "jotchain/types";
import {describeRoles, isServerRole} from "../members/roles";
import {nameActions} from "../records/authorship";
import {type Difference, findDifferences, isAbsent, isContent} from "../records/differences";
import {compareVersions} from "../records/history";
import {listColumns, toCurrentForm} from "../registers/columns";
import {joinColumns} from "../registers/served_columns";
import {type Titles, makeTitle, readTitles} from "../registers/titles";
import {entriesOf, memberOf, textOf} from "../state/descriptions";
import {isLoneOffice, nameOrganisation, showWalletName} from "../state/network";
import {listChangeLog} from "../state/records";
import {t} from "../texts";
import "../texts/en/audit";
import {capitalise, describeProtocolAction, labelOf} from "../texts/format";

export const RIGHTS = ["wallets", "roles"],
  CONTRACTS = ["epochs", "functions"];
/** The node sends hashes in place of these members of the protocol.  Their beginning is enough. */
const HASHED = new Set(["jwk", "collections", "description", "source"]);
/** The parts of a contract change only with its source. */
const UNLISTED = new Set(["token", "height", "parts"]);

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
  if (collection === "wallets")
    return [subjects.wallet, showWalletName(textOf(memberOf(value, "name")))];
  if (collection === "epochs") return [subjects.contract, labelOf(name)];
  if (collection === "functions") return [subjects.function, name];
  if (key.startsWith("organisation.")) return [subjects.organisation, nameOrganisation(name)];
  if (key === "organisations") return ["", subjects.organisations];
  return [subjects.role, describeRoles([name])];
}

export function nameLoggedActions(change: LoggedChange): string {
  const [first, ...others] = new Set(change.actions?.map(({name}) => name));
  const done = others.length === 0 && describeProtocolAction(first);
  return done ? capitalise(done) : nameActions(change);
}

function shortenPart(name: string, value: unknown): unknown {
  if (HASHED.has(name)) return `${textOf(value).slice(0, 8)}…`;
  if (name === "name") return showWalletName(textOf(value));
  return typeof value === "number" && Object.hasOwn(t.audit.states, name) ? true : value;
}

const shorten = (collection: string, record: unknown): unknown =>
  Object.fromEntries(
    entriesOf(record)
      .filter(([name]) => !UNLISTED.has(name) && !(collection === "epochs" && name === "name"))
      .map(([name, value]) => [name, shortenPart(name, value)]),
  );

const toRoles = (value: unknown): string[] => (Array.isArray(value) ? value.map(textOf) : []);

/** A lone office sees a role of its server only where that role has changed. */
function describeRoleChange({before, after}: Difference): Partial<Difference> {
  const [from, to] = [before, after].map(toRoles);
  const isShown = (role: string): boolean =>
    !isLoneOffice.value || !isServerRole(role) || from.includes(role) !== to.includes(role);
  return {before: describeRoles(from.filter(isShown)), after: describeRoles(to.filter(isShown))};
}

export function listDifferences(change: LoggedChange): Difference[] {
  const {collection, before, after} = change;
  if (isOfProtocol(change))
    return findDifferences(shorten(collection, before), shorten(collection, after)).map((one) =>
      Object.assign(one, one.name === "roles" && describeRoleChange(one), {
        column: {
          ...one.column,
          label: t.audit.states[one.name] ?? t.audit.parts[one.name] ?? one.column.label,
        },
      }),
    );
  if (kindOf(change) === "changed") return compareVersions(collection, before, after);
  const [from, to] = [before, after].map((value) => joinColumns(collection, value));
  return findDifferences(from, to, listColumns(collection)).filter(
    (one) => isContent(one) && !(isAbsent(one.before) && isAbsent(one.after)),
  );
}
