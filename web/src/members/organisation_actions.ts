// SPDX-License-Identifier: Apache-2.0
// Says in words what the actions of admins for contracts and organisations do.  The rules of
// members/describe_actions.ts apply.
import {readJoinRequest} from "jotchain";
import type {Register} from "jotchain/api";
import type {ContractChange} from "jotchain/types";
import {ContractWords} from "../registers/contract_words";
import {findContract} from "../state/descriptions";
import {findOrganisation} from "../state/network";
import {parseContractToken, requestWholeContract} from "../state/proposed";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {showInvisible} from "../texts/names";
import {listChangedTables} from "./changed_tables";
import {findOwner, nameMember, showOrganisation} from "./common";
import type {ActionText, Line} from "./describe_actions";
import {describeAppointing} from "./organisations";
import {describeRoles, explainRoles, listRoles} from "./roles";

export type ContractAction =
  {action: "contract.register"; token: string} | {action: "contract.retire"; name: string};
export type OrganisationAction =
  | {action: "organisation.create"; id: string; name: string; roles: string[]; token: string}
  | {action: "organisation.grant"; organisation: string; give: string[]; take: string[]}
  | {action: "organisation.suspend" | "organisation.resume"; organisation: string}
  | {action: "organisation.appoint"; organisation: string; token: string};

/** Lists all tables unless the page has an earlier version with which it can compare them. */
async function describeTables(proposed: Register): Promise<Line[]> {
  const present = findContract(proposed.name);
  const before =
    present && present.version < proposed.version ? await requestWholeContract(present) : undefined;
  const words = new ContractWords([present, proposed]);
  const labels = listChangedTables(before, proposed).map((name) => words.table(name));
  // The actions that a developer has written can change without their tables.
  if (before && labels.length === 0) return [];
  const what = before ? t.members.changedTables : t.members.functionParts.collections;
  return [{what, after: labels.join(", ") || t.members.none}];
}

/** The node has an account of the difference only while the change is open. */
export async function describeContract(
  one: ContractAction,
  account?: ContractChange,
): Promise<ActionText> {
  const {coded_sentences: sentences, verified, source_keys: sourceKeys} = account ?? {};
  if (one.action === "contract.retire")
    return {
      title: t.contracts.retire(one.name),
      lines: [],
      sentences,
      effects: [t.contracts.retireEffect],
    };
  const proposed = await parseContractToken(one.token);
  const {name, version, tables} = proposed;
  const isRegister = tables.some(({declared}) => declared);
  return {
    title: isRegister ? t.plain.title(labelOf(name), version) : t.contracts.register(name, version),
    proposed,
    sentences,
    isVerified: verified,
    lines: await describeTables(proposed),
    effects: [isRegister ? t.plain.effect : t.contracts.registerEffect],
    sourceKeys,
    code: {lines: account?.changed_code ?? [], isCut: account?.more_changed_code ?? false},
  };
}

/** An existing wallet keeps its name, whatever its token says. */
async function describeManager(token: string) {
  const {code, wallet, name} = await readJoinRequest(token);
  const member = await findOwner(wallet);
  const shown = member ? nameMember(member.id) : showInvisible(name);
  return {
    shown,
    identity: {wallet: member?.id ?? wallet, chosenName: member ? undefined : name},
    lines: [
      {what: t.organisations.manager, after: shown},
      {what: t.members.code, after: code},
    ],
  };
}

function describeGrant(id: string, give: string[], take: string[]) {
  const now = findOrganisation(id)?.roles ?? [];
  const after = [...new Set([...now, ...give])].filter((role) => !take.includes(role));
  const given = give.filter((role) => after.includes(role));
  const lines = [
    {what: t.members.gets, after: describeRoles(given)},
    {what: t.members.loses, after: describeRoles(take)},
  ].filter((line) => line.after);
  return {
    lines: [...lines, {what: t.members.allRoles, now: listRoles(now), after: listRoles(after)}],
    effects: [...(take.length > 0 ? [t.organisations.effects.grant] : []), ...explainRoles(given)],
  };
}

export async function describeOrganisation(one: OrganisationAction): Promise<ActionText> {
  const {titles, effects} = t.organisations;
  const id = one.action === "organisation.create" ? one.id : one.organisation;
  const idLine = {what: t.organisations.id, after: id};
  const name = showOrganisation(id);
  switch (one.action) {
    case "organisation.create": {
      const {identity, lines} = await describeManager(one.token);
      return {
        title: titles.create(showInvisible(one.name)),
        ...identity,
        lines: [idLine, {what: t.organisations.grants, after: listRoles(one.roles)}, ...lines],
        effects: [
          t.members.effects.compare,
          effects.create,
          effects.getsEarlier,
          ...explainRoles(one.roles),
        ],
      };
    }
    case "organisation.appoint": {
      const {shown, identity, lines} = await describeManager(one.token);
      return {
        title: titles.appoint(shown, name),
        ...identity,
        lines: [idLine, ...lines],
        effects: [t.members.effects.compare, describeAppointing()],
      };
    }
    case "organisation.grant": {
      if (one.give.length > 0 && one.give.join() === one.take.join())
        return {
          title: titles.guard(one.give.join(", ")),
          lines: [],
          effects: [effects.guard(name)],
        };
      const text = describeGrant(id, one.give, one.take);
      return {title: titles.grant(name), ...text, lines: [idLine, ...text.lines]};
    }
    case "organisation.suspend":
      return {title: titles.suspend(name), lines: [idLine], effects: [effects.suspend]};
    case "organisation.resume":
      return {title: titles.resume(name), lines: [idLine], effects: [effects.resume]};
  }
}
