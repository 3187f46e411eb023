// SPDX-License-Identifier: Apache-2.0
// Roles in words.
import {hasPrivatePart} from "../registers/served_types";
import {certificateKinds, titleOfKind} from "../state/certificates";
import {
  contracts,
  describeCollection,
  hasPrivate,
  isDeclared,
  memberOf,
  textOf,
} from "../state/descriptions";
import {
  NETWORK_ROLES,
  functions,
  isInternal,
  isLoneOffice,
  members,
  organisations,
} from "../state/network";
import {t} from "../texts";
import "../texts/en/members";
import {capitalise, formatList, labelOf, spellRole} from "../texts/format";
import {describeRights, listDeclaredTables, readTableRights, selectRights} from "./table_rights";

const READS = "reads_";
const IMPORTANT = NETWORK_ROLES;
/** A line names that many tables or actions, and a list of people that many tables. */
const [NAMED_MAX, LISTED_MAX] = [3, 6];

export const isReading = (role: string) => role.startsWith(READS);
/** The page proposes such a role only for nodes. */
export const opensBallots = (role: string): boolean =>
  isReading(role) && !!describeCollection(role.slice(READS.length)).secret_choices;
/** To take such a role needs approval (docs/SPEC.md, section 5). */
export const isImportant = (role: string) => IMPORTANT.includes(role);
export const isServerRole = (role: string): boolean =>
  ["miner", "witness", "publisher"].includes(role);
/** To give such a role needs approval. */
export const isPowerful = (role: string) => isImportant(role) || isReading(role);

/** Whether the role is one that people get for the work with records. */
export const isForWork = (role: string): boolean =>
  !isPowerful(role) && !isServerRole(role) && !Object.hasOwn(t.members.editors, role);

/** An admin can invent roles.  They get no label, because that of `admin_` would be "Admin". */
export function labelRole(role: string) {
  const name = isReading(role) ? role.slice(READS.length) : role;
  const kind = certificateKinds.value.find(({issued}) => READS + issued === role);
  if (kind) return titleOfKind(kind);
  const hasLabel =
    isImportant(role) ||
    (isReading(role) && isDeclared(name));
  if (hasLabel) return labelOf(name);
  return textOf(memberOf(t.members.editors, role)) || spellRole(name);
}
export const describeDuties = (roles: string[]) =>
  roles
    .filter((role) => !isReading(role) && !(isLoneOffice.value && isServerRole(role)))
    .map(labelRole)
    .join(", ") || (roles.some(isServerRole) ? t.common.server : t.members.member);
export function describeReading(roles: string[]): string {
  const parts = listDeclaredTables()
    .filter((table) => !roles.includes(READS + table))
    .filter((table) => selectRights(readTableRights(table), roles).read.length > 0)
    .map((table) => t.members.readsPart(labelOf(table)));
  const whole = roles.filter(isReading);
  return (
    [
      ...(whole.length > LISTED_MAX ? [t.members.tableCount(whole.length)] : whole.map(labelRole)),
      ...parts,
    ].join(", ") || t.members.nothingPrivate
  );
}
export const describeRoles = (roles: string[]) =>
  roles
    .map((role) => (isReading(role) ? t.members.reads(labelRole(role)) : labelRole(role)))
    .join(", ");

export const listRoles = (roles: string[]) => describeRoles(roles) || t.members.none;
const hasOwnRights = (table: string): boolean => !!describeCollection(table).rights;

/** Is empty unless a table divides its rights, because the names of actions say enough otherwise. */
function explainRights(role: string): string[] {
  const tables = listDeclaredTables();
  return !tables.some(hasOwnRights)
    ? []
    : tables.flatMap((table) => {
        const lines = describeRights(table, selectRights(readTableRights(table), [role]), [role]);
        return lines.length > 0 ? `${labelOf(table)}: ${lines.join(". ")}.` : [];
      });
}
export const explainRoles = (roles: string[]) => [
  ...new Set(
    roles.filter(isPowerful).map((role) => t.members.roleEffects[isReading(role) ? "reads" : role]),
  ),
  ...roles.flatMap(explainRights),
];

/** A contract has made these roles need approval. */
export const listGuardedRoles = (): string[] =>
  contracts.value.flatMap((one) => one.powerful_roles);

/** The roles that somebody has, or that a function or a right names. */
export const listUsedRoles = () =>
  [
    ...new Set(
      [
        ...members.value.values(),
        ...functions.value,
        ...listDeclaredTables().flatMap((table) => Object.values(readTableRights(table)).flat()),
        ...organisations.value.values(),
      ].flatMap(({roles}) => roles),
    ),
  ].sort();

export const listPrivateWriters = () =>
  functions.value.filter(({parameters}) => hasPrivatePart(parameters));

export const listReadingRolesOf = ({collections}: {collections: string[]}) =>
  collections.filter((name) => !isDeclared(name) || hasPrivate(name)).map((name) => READS + name);

/** Includes the collections of a new contract, which have no reader yet. */
export function listReadingRoles() {
  const used = listUsedRoles().filter(isReading);
  const unused = listPrivateWriters()
    .map(listReadingRolesOf)
    .filter((roles) => !roles.some((role) => used.includes(role)));
  return [...new Set([...used, ...unused.flat()])];
}

/** Names a few tables or actions, and counts the others. */
const nameFew = (names: string[]): string =>
  names.length > NAMED_MAX
    ? t.members.andMore(names.slice(0, NAMED_MAX).map(labelOf).join(", "), names.length - NAMED_MAX)
    : names.map(labelOf).join(", ");

/** Says in one line what a role is for.  The page Rights has all its rules. */
export function summariseRole(role: string): string {
  const hint = textOf(memberOf(t.members.roleHints, role));
  if (hint || isReading(role) || memberOf(t.members.editors, role)) return hint;
  const held = listDeclaredTables().map((table) => ({
    table,
    ...selectRights(readTableRights(table), [role]),
  }));
  const verbs = Object.keys(t.members.duties) as (keyof typeof t.members.duties)[];
  const duties = verbs.filter((verb) => held.some((one) => one[verb].length > 0));
  const tables = held
    .filter((one) => duties.some((verb) => one[verb].length > 0))
    .map(({table}) => table);
  if (tables.length > 0)
    return capitalise(
      `${formatList(duties.map((verb) => t.members.duties[verb]))}: ` +
        (tables.length > NAMED_MAX ? t.members.tableCount(tables.length) : nameFew(tables)),
    );
  return nameFew(
    functions.value
      .filter(({name, roles}) => roles.includes(role) && !isInternal(name))
      .map(({name}) => name),
  );
}
