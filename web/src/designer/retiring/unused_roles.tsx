// SPDX-License-Identifier: Apache-2.0
// Offers to take away the roles that only retired tables needed.
import {setRoles} from "jotchain/actions";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {
  mayAdminister,
  mayManage,
  nameMember,
  neededApprovals,
  showOrganisation,
  sortedMembers,
} from "../../members/common";
import {saveForOrganisation} from "../../members/organisations";
import {isImportant, isReading, listUsedRoles} from "../../members/roles";
import {saveForWallet} from "../../members/sheets";
import {listDeclaredTables, readTableRights} from "../../members/table_rights";
import {
  type Participant,
  attention,
  collections,
  functions,
  organisations,
} from "../../state/network";
import {useQuery} from "../../state/query";
import {client} from "../../state/session";
import {t} from "../../texts";
import "../../texts/en/retiring";
import {formatList} from "../../texts/format";
import {Button, Note} from "../../ui/basics";
import {showDialog} from "../../widgets/dialog";
import {Sheet} from "../../widgets/sheet";
import {Tick} from "../controls";
import {streamUnerased} from "./unerased";

/** `take` is missing if only somebody else can take roles from this holder. */
type Holder = {name: string; roles: string[]; take?: (roles: string[]) => Promise<unknown>};

/** Returns the roles that open these tables, or that their functions and rights name. */
export function listRolesOf(tables: string[]): string[] {
  const users = [
    ...functions.value.filter((one) => one.collections.some((name) => tables.includes(name))),
    ...listDeclaredTables()
      .filter((table) => tables.includes(table))
      .flatMap((table) => Object.values(readTableRights(table)).flat()),
  ];
  const named = users.flatMap(({roles}) => roles).filter((role) => !isImportant(role));
  return [...new Set([...tables.map((table) => `reads_${table}`), ...named])].toSorted();
}

function describeWallet({id, organisation, listedRoles}: Participant): Holder {
  const take = (roles: string[]): Promise<unknown> =>
    saveForWallet(
      id,
      {...setRoles(id, {give: [], take: roles}), ...(organisation && {action: "staff.set_roles"})},
      t.members.titles.setRoles(nameMember(id)),
    );
  const isAllowed = organisation ? mayManage(organisation) : mayAdminister();
  return {name: nameMember(id), roles: listedRoles, take: isAllowed ? take : undefined};
}

function describeOrganisation({id, roles}: {id: string; roles: string[]}): Holder {
  const take = (taken: string[]): Promise<unknown> =>
    saveForOrganisation(
      id,
      {action: "organisation.grant", organisation: id, give: [], take: taken},
      t.organisations.titles.grant(showOrganisation(id)),
    );
  const proposed = attention.value.changes
    .flatMap(({actions}) => actions)
    .filter(({action, organisation}) => action === "organisation.grant" && organisation === id)
    .flatMap((action) => action.take);
  return {
    name: showOrganisation(id),
    roles: roles.filter((role) => !proposed.includes(role)),
    take: mayAdminister() ? take : undefined,
  };
}

/** Returns those who have any of the roles, each with only these roles. */
const listHolders = (roles: string[]): Holder[] =>
  [
    ...sortedMembers.value.filter(({revoked}) => !revoked).map(describeWallet),
    ...[...organisations.value.values()].map(describeOrganisation),
  ]
    .map((one) => Object.assign(one, {roles: roles.filter((role) => one.roles.includes(role))}))
    .filter((one) => one.roles.length > 0);

const nameHolders = (holders: Holder[]): string => formatList(holders.map(({name}) => name));

function TakeSheet({roles}: {roles: string[]}): JSX.Element {
  const words = t.retiring.roles;
  const [kept, setKept] = useState<string[]>([]);
  const holders = listHolders(roles.filter((role) => !kept.includes(role)));
  const foreign = holders.filter(({take}) => !take);
  async function submit(): Promise<void> {
    // oxlint-disable-next-line no-await-in-loop -- a refusal ends the work
    for (const holder of holders) await holder.take?.(holder.roles);
  }
  return (
    <Sheet
      title={words.take}
      action={words.take}
      isBlocked={foreign.length === holders.length}
      onSubmit={submit}
    >
      <p class="field">{words.advice}</p>
      {roles.map((role) => (
        <Tick
          key={role}
          label={role}
          advice={nameHolders(listHolders([role]))}
          value={!kept.includes(role)}
          onChange={(to) => setKept(to ? kept.filter((one) => one !== role) : [...kept, role])}
        />
      ))}
      {foreign.length > 0 && <Note kind="lock" title={words.byOthers(nameHolders(foreign))} />}
      {neededApprovals.value > 1 && organisations.value.size > 0 && mayAdminister() && (
        <p class="under after">{words.approval}</p>
      )}
    </Sheet>
  );
}

/** `roles` are those of retired tables.  It leaves out the ones that the others still need. */
export function UnusedRoles({roles}: {roles: string[]}): JSX.Element | null {
  const needed = new Set([
    ...listRolesOf(collections.value),
    ...functions.value.flatMap((one) => one.roles),
  ]);
  const holders = listHolders(roles.filter((role) => !needed.has(role)));
  if (!holders.some(({take}) => take)) return null;
  const held = roles.filter((role) => holders.some((one) => one.roles.includes(role)));
  const words = t.retiring.roles;
  const button = (
    <Button onClick={() => showDialog(<TakeSheet roles={held} />)}>{words.take}</Button>
  );
  return <Note kind="lock" title={words.unused(formatList(held))} buttons={button} />;
}

/** A contract that a command has retired can keep private values, which need their readers. */
async function listErasedTables(roles: string[], signal: AbortSignal): Promise<string[]> {
  if (roles.length === 0) return [];
  const erased = [];
  for (const {name} of await client.collections()) {
    if (!roles.includes(`reads_${name}`)) continue;
    // oxlint-disable-next-line no-await-in-loop -- the node limits the requests per second
    if ((await streamUnerased(name, signal).next()).done) erased.push(name);
  }
  return erased;
}

/** Finds the reading roles of all retired tables, also if another admin has ended the retirement. */
export function RetiredReaders(): JSX.Element | null {
  const current = new Set(collections.value.map((table) => `reads_${table}`));
  const roles = listUsedRoles().filter((role) => isReading(role) && !current.has(role));
  const {data = []} = useQuery([], (signal) => listErasedTables(roles, signal), roles);
  return <UnusedRoles roles={data.map((table) => `reads_${table}`).toSorted()} />;
}
