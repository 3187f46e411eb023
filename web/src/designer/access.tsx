// SPDX-License-Identifier: Apache-2.0
// Who may write a register, and read its private values.  The admins give roles to organisations
// and to members outside them.  Only its managers give them to the staff of an organisation.
import {setRoles} from "jotchain/actions";
import type {RegisterTable} from "jotchain/api";
import type {Action} from "jotchain/types";
import type {ComponentChildren as Children, JSX} from "preact";
import {nameMember, showOrganisation, sortedMembers} from "../members/common";
import {opensBallots} from "../members/roles";
import {listDeclaredCertificates} from "../state/certificates";
import {hasPrivate, listTableNames} from "../state/descriptions";
import {isManager, me, members, organisations, status} from "../state/network";
import {listParts} from "../state/registers";
import {t} from "../texts";
import {type Compiled, type Grant, checkGrants} from "./requests";

/** A list is empty if the register needs no such role.  `hold` has new roles with rights. */
export type Roles = {
  write: string[];
  read: string[];
  sign?: string[];
  erase?: string[];
  hold?: string[];
  /** Only this node gets these, and no tick gives them to a person. */
  node?: string[];
};
/** The user's ticks, by the right and the id of the party. */
export type Ticks = Record<string, boolean>;

type Kind = Exclude<keyof Roles, "node">;
/** A column of the form.  Each writing role has its own. */
type Right = {kind: Kind; id: string; title: string; roles: string[]};
type Party = {id: string; name: string; hint: string; roles: string[]; isOrganisation?: boolean};

const listRights = (all: Roles): Right[] =>
  (["write", "hold", "sign", "erase", "read"] as const).flatMap((kind): Right[] => {
    const [roles = [], title] = [all[kind], t.designer.rights[kind]];
    if (kind === "write" && roles.length > 1)
      return roles.map((role) => ({
        kind,
        id: `write ${role}`,
        title: `${title} (${role})`,
        roles: [role],
      }));
    return roles.length > 0 ? [{kind, id: kind, title, roles}] : [];
  });

function listParties(): Party[] {
  const describe = (id: string): string =>
    [id === me.value?.id && t.designer.you, id === status.value.wallet && t.designer.thisNode]
      .filter(Boolean)
      .join(", ");
  return [
    ...sortedMembers.value
      .filter(({organisation, revoked}) => !organisation && !revoked)
      .map(({id, roles}) => ({id, roles, name: nameMember(id), hint: describe(id)})),
    ...[...organisations.value.values()]
      .filter(({suspended}) => !suspended)
      .map(({id, roles}) => ({
        id,
        roles,
        name: showOrganisation(id),
        hint: t.designer.organisation,
        isOrganisation: true,
      })),
  ];
}

function listOtherParties(): Party[] {
  const own = new Set([me.value?.id, me.value?.organisation, status.value.wallet]);
  return listParties().filter(({id}) => !own.has(id));
}

const hasAll = (party: Party, roles: string[]): boolean =>
  roles.every((role) => party.roles.includes(role));

/**
 * Without a tick, the user writes, organisations write and sign, and nobody erases.  Those who
 * write all tables read, and so do signers and this node.  The user's organisation gets a new role.
 */
function gets(party: Party, right: Right, roles: Roles, ticks: Ticks): boolean {
  const hasEach = (kind: Kind): boolean =>
    listRights(roles)
      .filter((one) => one.kind === kind)
      .every((one) => gets(party, one, roles, ticks));
  const isUsualWriter = !!party.isOrganisation || party.id === me.value?.id;
  const usual = {
    write: () => isUsualWriter,
    hold: () => party.id === (me.value?.organisation ?? status.value.organisation),
    sign: () => !!party.isOrganisation,
    erase: () => false,
    read: () =>
      party.id === status.value.wallet ||
      (roles.write.length > 0 ? hasEach("write") : isUsualWriter) ||
      (!!roles.sign?.length && hasEach("sign")),
  };
  return hasAll(party, right.roles) || (ticks[`${right.id} ${party.id}`] ?? usual[right.kind]());
}

const listNewRoles = (party: Party, roles: Roles, ticks: Ticks): string[] =>
  [
    ...new Set(
      listRights(roles)
        .filter((right) => gets(party, right, roles, ticks))
        .flatMap((right) => right.roles)
        .concat(
          (party.id === (status.value.organisation ?? status.value.wallet) && roles.node) || [],
        ),
    ),
  ]
    .filter((role) => !party.roles.includes(role))
    .toSorted();

export const nameReceivers = (role: string, roles: Roles, ticks: Ticks): string[] =>
  listParties()
    .filter((party) => listNewRoles(party, roles, ticks).includes(role))
    .map(({name}) => name);

/** Names those who will have a right in any of the tables. */
export const nameHolders = (kind: Kind, roles: Roles, ticks: Ticks): string[] =>
  listParties()
    .filter((party) =>
      listRights(roles).some((one) => one.kind === kind && gets(party, one, roles, ticks)),
    )
    .map(({name}) => name);

/**
 * Returns the first ticks for further tables of a register.  Its roles also open its other tables,
 * so others get none of them.  They read the new private columns if they read all present ones.
 */
export function followRegister(contract: string, roles: Roles): Ticks {
  const reading = listParts(contract)
    .flatMap(listTableNames)
    .filter(hasPrivate)
    .map((name) => `reads_${name}`)
    .filter((role) => !opensBallots(role));
  const needed = reading.length > 0 ? reading : roles.write;
  const ticks: Ticks = {};
  for (const party of listOtherParties())
    for (const {id, kind} of listRights(roles))
      ticks[`${id} ${party.id}`] = kind === "read" && needed.length > 0 && hasAll(party, needed);
  return ticks;
}

/** A certificate opens what it shows, so others read it only if they issue it and read that. */
export function followIssuers(issuers: string[], shownTables: string[]): Ticks {
  const reading = shownTables.map((name) => `reads_${name}`);
  return Object.fromEntries(
    listOtherParties().map((party) => [
      `read ${party.id}`,
      issuers.some((role) => hasAll(party, [role, ...reading])),
    ]),
  );
}

/** A tick in a form must not make anybody an admin. */
export const listGivenRole = (role?: string): string[] => (role && role !== "admin" ? [role] : []);

/** A collection that gets its first private member has no readers yet. */
export const listNewReadingRoles = (compiled?: Compiled): string[] =>
  (compiled?.parsed?.tables ?? [])
    .filter(({name, privacy}) => privacy !== "none" && !hasPrivate(name))
    .map(({name}) => `reads_${name}`);

/**
 * Returns the new tables whose rights say who reads them.  A person with the reading role of such
 * a table would read past these rights.  Only certificates need that role, for their issuers.
 */
export function listGuardedTables(compiled?: Compiled): RegisterTable[] {
  const tables = compiled?.parsed?.tables ?? [];
  const issued = listDeclaredCertificates(tables).map((kind) => kind.issued);
  return tables.filter(
    ({name, rights}) => !!rights?.read.length && !hasPrivate(name) && !issued.includes(name),
  );
}

/** A manager takes the roles, and lets this node of theirs read. */
function listStaffGrants({write, read, node = []}: Roles, granted: string[]): Grant[] {
  const wanted = new Map([[me.value!.id, [...write, ...read]]]);
  wanted.set(status.value.wallet, [...(wanted.get(status.value.wallet) ?? read), ...node]);
  return [...wanted].flatMap(([wallet, roles]) => {
    const member = members.value.get(wallet);
    const give = roles.filter((role) => granted.includes(role) && !member?.roles.includes(role));
    return member?.organisation === me.value!.organisation && give.length > 0
      ? [{wallet, give: give.toSorted()}]
      : [];
  });
}

/**
 * Returns the actions that belong into the same change as the contract.  Throws if they, or the
 * user's own grants after them, would give a wallet too many roles.
 */
export async function planGrants(
  {source}: Compiled,
  roles: Roles,
  ticks: Ticks,
): Promise<Action[]> {
  const actions: Action[] = [];
  const grants: Grant[] = [];
  for (const party of listParties()) {
    const {id, isOrganisation} = party;
    const give = listNewRoles(party, roles, ticks);
    if (isManager(id)) grants.push(...listStaffGrants(roles, [...party.roles, ...give]));
    if (give.length === 0) continue;
    if (isOrganisation) {
      actions.push({action: "organisation.grant", organisation: id, give, take: []});
    } else {
      actions.push(setRoles(id, {give, take: []}));
      grants.push({wallet: id, give});
    }
  }
  if (grants.length > 0) await checkGrants(source, grants);
  return actions;
}

/** Returns the actions of a manager whose organisation has been granted the roles. */
export function listOwnGrants(roles: Roles): Action[] {
  const own = me.value?.organisation;
  if (!isManager(own)) return [];
  return listStaffGrants(roles, organisations.value.get(own!)!.roles).map(({wallet, give}) => ({
    action: "staff.set_roles",
    wallet,
    give,
    take: [],
  }));
}

type Props = {roles: Roles; ticks: Ticks; onChange: (ticks: Ticks) => void; children?: Children};

export function Access({roles, ticks, onChange, children}: Props): JSX.Element {
  const rights = listRights(roles);
  const isNewRole = !!roles.hold?.length;
  return (
    <section>
      <h2>{t.designer.access}</h2>
      {children}
      <table class="grid access">
        <thead>
          <tr>
            <th>{t.designer.who}</th>
            {rights.map((right) => (
              <th>{right.title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {listParties().map((party) => (
            <tr key={party.id}>
              <th scope="row">
                <bdi>{party.name}</bdi> <small class="under">{party.hint}</small>
              </th>
              {rights.map((right) => (
                <td>
                  <input
                    type="checkbox"
                    aria-label={`${right.title}: ${party.name}`}
                    checked={gets(party, right, roles, ticks)}
                    disabled={hasAll(party, right.roles)}
                    onChange={({currentTarget}) =>
                      onChange({...ticks, [`${right.id} ${party.id}`]: currentTarget.checked})
                    }
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {organisations.value.size > 0 && (
        <p class="under after">{isNewRole ? t.designer.staffLater : t.designer.managersGive}</p>
      )}
    </section>
  );
}
