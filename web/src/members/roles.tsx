// SPDX-License-Identifier: Apache-2.0
// Roles in words, and the fields that choose them.
import {useState} from "preact/hooks";
import {listArguments} from "../registers/schema";
import {certificateKinds, titleOfKind} from "../state/certificates";
import {contracts, describeCollection, hasPrivate, isDeclared} from "../state/descriptions";
import {NETWORK_ROLES, functions, isInternal, members, organisations} from "../state/network";
import {findWords, template} from "../state/template";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {neededApprovals} from "./common";
import {toRoleName} from "./role_name";
import {SecondAdminNote} from "./second_admin";
import {describeRights, listDeclaredTables, readTableRights, selectRights} from "./table_rights";

const READS = "reads_";
const IMPORTANT = NETWORK_ROLES;

export const isReading = (role: string) => role.startsWith(READS);
/** The page proposes such a role only for nodes. */
export const opensBallots = (role: string): boolean =>
  isReading(role) && !!describeCollection(role.slice(READS.length)).secret_choices;
/** To take such a role needs approval (docs/SPEC.md, section 5). */
export const isImportant = (role: string) => IMPORTANT.includes(role);
/** To give such a role needs approval. */
export const isPowerful = (role: string) => isImportant(role) || isReading(role);

/** An admin can invent roles.  They get no label, because that of `admin_` would be "Admin". */
export function labelRole(role: string) {
  const name = isReading(role) ? role.slice(READS.length) : role;
  const kind = certificateKinds.value.find(({issued}) => READS + issued === role);
  if (kind) return titleOfKind(kind);
  const hasLabel = isImportant(role) || template.value.roles.includes(role) ||
    (isReading(role) && isDeclared(name));
  return hasLabel ? labelOf(name) : name;
}
export const describeDuties = (roles: string[]) =>
  roles.filter((role) => !isReading(role)).map(labelRole).join(", ") || t.members.member;
export function describeReading(roles: string[]): string {
  const parts = listDeclaredTables()
    .filter((table) => !roles.includes(READS + table))
    .filter((table) => selectRights(readTableRights(table), roles).read.length > 0)
    .map((table) => t.members.readsPart(labelOf(table)));
  return [...roles.filter(isReading).map(labelRole), ...parts].join(", ") ||
    t.members.nothingPrivate;
}
export const describeRoles = (roles: string[]) => roles
  .map((role) => isReading(role) ? t.members.reads(labelRole(role)) : labelRole(role)).join(", ");

export const listRoles = (roles: string[]) => describeRoles(roles) || t.members.none;
const hasOwnRights = (table: string): boolean => !!describeCollection(table).rights;

/** Is empty unless a table divides its rights, because the names of actions say enough otherwise. */
function explainRights(role: string): string[] {
  const tables = listDeclaredTables();
  return !tables.some(hasOwnRights) ? [] : tables.flatMap((table) => {
    const lines = describeRights(table, selectRights(readTableRights(table), [role]), [role]);
    return lines.length > 0 ? `${labelOf(table)}: ${lines.join(". ")}.` : [];
  });
}
export const explainRoles = (roles: string[]) => [...new Set(roles.filter(isPowerful)
  .map((role) => t.members.roleEffects[isReading(role) ? "reads" : role])),
  ...roles.flatMap(explainRights)];

/** A contract has made these roles need approval. */
export const listGuardedRoles = (): string[] =>
  contracts.value.flatMap((one) => one.powerful_roles);

/** The roles that somebody has, or that a function or a right names. */
export const listUsedRoles = () => [...new Set([...members.value.values(), ...functions.value,
  ...listDeclaredTables().flatMap((table) => Object.values(readTableRights(table)).flat()),
  ...organisations.value.values()].flatMap(({roles}) => roles))].sort();

const listPrivateWriters = () =>
  functions.value.filter(({params}) => listArguments(params).some((one) => one.isPrivate));

const listReadingRolesOf = ({collections}: {collections: string[]}) => collections
  .filter((name) => !isDeclared(name) || hasPrivate(name))
  .map((name) => READS + name);

/** Includes the collections of a new contract, which have no reader yet. */
export function listReadingRoles() {
  const used = listUsedRoles().filter(isReading);
  const unused = listPrivateWriters()
    .map(listReadingRolesOf)
    .filter((roles) => !roles.some((role) => used.includes(role)));
  return [...new Set([...used, ...unused.flat()])];
}

function explainRole(role: string) {
  if (isImportant(role)) return t.members.roleHints[role];
  const rights = explainRights(role).join(" ");
  if (rights) return rights;
  return findWords("roleHints", role) ?? functions.value
    .filter(({name, roles}) => roles.includes(role) && !isInternal(name))
    .map(({name}) => labelOf(name)).join(", ");
}

type GroupProps = {title: string; hint?: string | false; roles: string[]; chosen: string[]};

export function RoleGroup({title, hint, roles, chosen}: GroupProps) {
  const [shown] = useState(roles);  // A box that disappeared would count as a role to take.
  return <fieldset class="roles" hidden={!shown.length}>
    <legend>{title}</legend>
    {hint && <p class="hint">{hint}</p>}
    {shown.map((role) => <label class="tickbox">
      <input type="checkbox" name="role" value={role} defaultChecked={chosen.includes(role)}/>
      <span>{labelRole(role)} <small>{explainRole(role)}</small></span>
    </label>)}
  </fieldset>;
}

/** Points out choices that are allowed, but are often a mistake. */
function RoleAdvice({ticked, reading}: {ticked: string[]; reading: string[]}) {
  if (ticked.length === 0) return <Note kind="warn" title={t.members.noRole}/>;
  // A role with a reading right is meant to see only that part.
  const partial = listDeclaredTables().flatMap((table) => readTableRights(table).read);
  const whole = ticked.filter((role) => !partial.some(({roles}) => roles.includes(role)));
  const used = listPrivateWriters().filter(({roles}) => roles.some((role) => whole.includes(role)))
    .flatMap(listReadingRolesOf);
  if (ticked.some(opensBallots)) return <Note kind="warn" title={t.members.opensBallots}/>;
  const lacking = reading
    .filter((one) => used.includes(one) && !ticked.includes(one) && !opensBallots(one));
  if (lacking.length === 0) return null;
  return <Note kind="warn" title={t.members.cannotRead}>
    {t.members.tickReading(describeReading(lacking))}
  </Note>;
}

type FieldsProps = {
  chosen: string[];
  /** For staff: the only roles that the user may change. */
  offered?: string[];
};

export function RoleFields({chosen, offered}: FieldsProps) {
  const [ticked, setTicked] = useState(chosen);
  const approval = neededApprovals.value > 1 && t.members.othersApprove(neededApprovals.value - 1);
  const everyday = (offered ?? listUsedRoles()).filter((role) => !isPowerful(role));
  const reading = offered?.filter(isReading) ?? listReadingRoles();
  const update = ({target}: Event) =>
    setTicked(readChosenRoles((target as HTMLInputElement).form!));
  return <div onChange={update}>
    <RoleGroup title={t.members.everyday} roles={everyday} chosen={chosen}/>
    {!offered && <Field label={t.members.furtherRole} hint={t.members.furtherRoleHint}>
      {(control) => <input {...control} name="further_role" maxLength={64} autocomplete="off"/>}
    </Field>}
    <RoleGroup title={t.members.mayRead} roles={reading} chosen={chosen}
      hint={!offered && approval && `${approval} ${t.members.takeAlone}`}/>
    <div role="status">{everyday.length + reading.length > 0 &&
      <RoleAdvice ticked={ticked} reading={reading}/>}</div>
    <RoleGroup title={t.members.important} roles={offered?.filter(isImportant) ?? IMPORTANT}
      chosen={chosen} hint={approval}/>
    <div role="status">
      <SecondAdminNote added={Number(ticked.includes("admin") && !chosen.includes("admin"))}/>
    </div>
  </div>;
}

export function readChosenRoles(form: HTMLFormElement): string[] {
  const data = new FormData(form);
  const typed = data.getAll("further_role").flatMap((text) => toRoleName(String(text)) || []);
  return [...new Set([...data.getAll("role").map(String), ...typed])];
}
