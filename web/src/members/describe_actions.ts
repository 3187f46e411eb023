// SPDX-License-Identifier: Apache-2.0
// Says in words what the actions of a change do.  An admin approves what this shows, so it has
// all arguments of every action, and no description that the proposer has written.
import {readJoinRequest, readOrganisationRequest, readToken} from "jotchain";
import type {NetworkParams, Register} from "jotchain/api";
import {fromBase64url, sha256, toHex} from "jotchain/encoding.js";
import type {Action, CodedText, ContractChange, LedgerFunction} from "jotchain/types";
import {findFunction, members, network} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber, labelOf} from "../texts/format";
import {showInvisible} from "../texts/names";
import type {CodeChange} from "./changed_code";
import {nameMember} from "./common";
import {
  type ContractAction, type OrganisationAction, describeContract, describeOrganisation,
} from "./organisation_actions";
import {describeRoles, explainRoles, listRoles} from "./roles";
import {listArguments} from "./signed_arguments";

export const NEWEST_PROTOCOL = 4;

export type Line = {what: string; now?: string; after: string};
export type ActionText = {
  title: string; lines: Line[]; effects: string[];
  /** The wallet that the action concerns.  Names can look alike. */
  wallet?: string;
  /** The name of a wallet that the action registers. */
  chosenName?: string;
  /** The action registers a program, which only a command can compare with its source. */
  hasProgram?: boolean;
  /** The node's account of a contract, and whether its source gives the proposed functions. */
  sentences?: CodedText[]; isVerified?: boolean;
  /** The contract that the action registers. */
  proposed?: Register;
  details?: [title: string, text: string][];
  /** The keys of the records in `epochs` that have the source of the contract. */
  sourceKeys?: string[];
  code?: CodeChange;
};

type ProtocolAction =
  | ContractAction | OrganisationAction
  | {action: "register_wallet"; token: string; roles: string[]}
  | {action: "set_roles"; wallet: string; give: string[]; take: string[]}
  | {action: "revoke_wallet" | "restore_wallet"; wallet: string}
  | {action: "set_key"; wallet: string; token: string}
  | {action: "register_function"; token: string}
  | {action: "retire_function"; name: string}
  | {action: "set_params"; after: number; changes: Record<string, number>};
type FunctionRecord =
  LedgerFunction & {gas_max: number; cells: number; image: string; source?: string};
type Person = {name: string; roles: string[]};
/** The wallets that earlier actions of the same change have registered or changed. */
type Changed = Map<string, Person>;

export const formatJson = (value: unknown) => JSON.stringify(value, null, 2);
const findPerson = (wallet: string, changed: Changed) => changed.get(wallet) ??
  {name: nameMember(wallet), roles: members.value.get(wallet)?.roles ?? []};

async function describeAdmission(token: string, roles: string[], changed: Changed) {
  const {code, wallet, name: chosenName} = await readJoinRequest(token);
  const name = showInvisible(chosenName);
  changed.set(wallet, {name: `${name} (${t.members.newMember})`, roles});
  return {
    title: t.members.titles.admit(name), wallet, chosenName,
    lines: [{what: t.members.roles, after: listRoles(roles)}, {what: t.members.code, after: code}],
    effects: [t.members.effects.compare, ...explainRoles(roles)],
  };
}

function describeRoleChange(wallet: string, give: string[], take: string[], changed: Changed) {
  const {name, roles} = findPerson(wallet, changed);
  const after = [...new Set([...roles, ...give])].filter((role) => !take.includes(role));
  changed.set(wallet, {name, roles: after});
  const lines = [
    {what: t.members.gets, after: describeRoles(give.filter((role) => after.includes(role)))},
    {what: t.members.loses, after: describeRoles(take)},
  ].filter(({after}) => after);
  const all = {what: t.members.allRoles, now: listRoles(roles), after: listRoles(after)};
  return {title: t.members.titles.setRoles(name), wallet, lines: [...lines, all],
    effects: explainRoles(give)};
}

function describeAccess(
  kind: "revoke" | "restore" | "setKey", wallet: string, changed: Changed, ...lines: Line[]
) {
  const {name, roles} = findPerson(wallet, changed);
  const all = {what: t.members.allRoles,
    now: kind === "restore" ? t.members.revoked : listRoles(roles),
    after: kind === "revoke" ? t.members.revoked : listRoles(roles)};
  return {title: t.members.titles[kind](name), wallet, lines: [...lines, all],
    effects: [t.members.effects[kind]]};
}

async function summariseFunction(record: FunctionRecord): Promise<typeof t.members.functionParts> {
  const list = (names: string[]) => names.join(", ") || t.members.none;
  const listPaths = (isPrivate: boolean) => list(listArguments(record.params)
    .filter((one) => one.isPrivate === isPrivate).map(({path}) => path));
  return {
    version: String(record.version),
    roles: describeRoles(record.roles) || t.members.everyMember,
    collections: list(record.collections),
    publicFields: listPaths(false),
    privateFields: listPaths(true),
    gas: formatNumber(record.gas_max),
    cells: formatNumber(record.cells),
    image: toHex(await sha256(fromBase64url(record.image))),
  };
}

async function describeFunction(token: string): Promise<ActionText> {
  const record = readToken(token, "function+jwt").payload as FunctionRecord;
  const after = await summariseFunction(record);
  const now = findFunction(record.name) &&
    await summariseFunction(await client.request(`/v1/functions/${record.name}`));
  const parts = Object.keys(after) as (keyof typeof after)[];
  return {
    title: t.members.titles.registerFunction(record.name), hasProgram: true,
    lines: parts.map((part) =>
      ({what: t.members.functionParts[part], now: now?.[part], after: after[part]})),
    effects: [t.members.effects.registerFunction],
    details: [[t.members.schema, formatJson(record.params)],
      [t.members.source, record.source ?? t.members.none]],
  };
}

function formatParameter(name: string, value?: number) {
  const DAY_SECONDS = 86_400;
  if (value === undefined) return "";
  if (!name.includes("seconds")) return formatNumber(value);
  const isDays = value > 0 && value % DAY_SECONDS === 0;
  return (isDays ? value / DAY_SECONDS : value).toLocaleString(t.locale,
    {style: "unit", unit: isDays ? "day" : "second", unitDisplay: "long"});
}

/** From version 2 on, new rules also wait for a time. */
export function describeNotice(after: number): string {
  const {params, protocol_version: version} = network.value;
  const seconds = after * params.interval_seconds + params.future_seconds_max;
  return t.members.effects
    .setParams(formatNumber(after), version < 2 ? "" : formatParameter("seconds", seconds));
}

function describeSwitch(version?: number): string[] {
  const {gains, needsRelease} = t.protocolSwitch;
  return version === NEWEST_PROTOCOL ? [gains, needsRelease] : [];
}

const describeParameters = (changes: Record<string, number>, after: number) => ({
  title: t.members.titles.setParams,
  lines: Object.entries(changes).map(([name, value]) => ({
    what: t.members.parameters[name] ?? labelOf(name),
    now: formatParameter(name, name === "protocol_version" ? network.value.protocol_version
      : network.value.params[name as keyof NetworkParams]),
    after: formatParameter(name, value),
  })),
  effects: [...describeSwitch(changes.protocol_version), describeNotice(after)],
});

async function describeAction(
  one: ProtocolAction, changed: Changed, contract?: ContractChange,
): Promise<ActionText> {
  switch (one.action) {
    case "register_wallet": return describeAdmission(one.token, one.roles, changed);
    case "set_roles": return describeRoleChange(one.wallet, one.give, one.take, changed);
    case "revoke_wallet": return describeAccess("revoke", one.wallet, changed);
    case "restore_wallet": return describeAccess("restore", one.wallet, changed);
    case "set_key": return describeAccess("setKey", one.wallet, changed,
      {what: t.members.code, after: (await readJoinRequest(one.token)).code});
    case "register_function": return describeFunction(one.token);
    case "retire_function": return {title: t.members.titles.retireFunction(one.name), lines: [],
      effects: [t.members.effects.retireFunction]};
    case "set_params": return describeParameters(one.changes, one.after);
    case "contract.register": case "contract.retire": return describeContract(one, contract);
    case "organisation.create": case "organisation.grant": case "organisation.suspend":
    case "organisation.resume": case "organisation.appoint": return describeOrganisation(one);
  }
  throw new Error(t.members.unknownAction);
}

/** An organisation that asks with its node has told the admins one code for both wallets. */
async function showCommonCode([first, second]: ProtocolAction[], texts: ActionText[]) {
  if (first?.action !== "organisation.create" || second?.action !== "register_wallet") return;
  const {code} =
    await readOrganisationRequest({name: first.name, manager: first.token, node: second.token});
  for (const line of texts.slice(0, 2).flatMap(({lines}) => lines))
    if (line.what === t.members.code) line.after = code;
}

/** Throws if it cannot describe one of the actions.  The page then offers no approval. */
export async function describeActions(actions: Action[], contracts: ContractChange[] = []) {
  const changed: Changed = new Map();
  const texts: ActionText[] = [];
  for (const [index, action] of actions.entries()) {
    const contract = contracts.find((one) => one.action === index);
    texts.push(await describeAction(action as ProtocolAction, changed, contract));
  }
  await showCommonCode(actions as ProtocolAction[], texts);
  return texts;
}

/** Returns the index of the action that names a change.  Taking roles prepares a suspension. */
export const findLeading = (actions: Action[]) =>
  Math.max(0, actions.findIndex(({action}) => action === "organisation.suspend"));

export const titleChange = (first: ActionText, count: number) =>
  count > 1 ? t.members.andMore(first.title, count - 1) : first.title;
