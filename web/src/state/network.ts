// SPDX-License-Identifier: Apache-2.0
// What all pages need to know about the network.  These signals follow the events of the node.
import {batch, computed, effect, signal, untracked} from "@preact/signals";
import type * as Api from "jotchain/api";
import {NetworkError} from "jotchain/errors";
import type {
  Attention, JoinRequest, LedgerFunction, Organisation, Welcome,
} from "jotchain/types";
import {findLanguage, t} from "../texts";
import {isOfCertificate} from "./certificates";
import {
  contracts, describeAction, hasDividedUpdate, isHiddenCollection,
} from "./descriptions";
import {isOfEditor} from "./editors";
import {type Topic, keepRunning, markOffline, notify, notifyIf, offlineSince, watch} from "./events";
import "./labels";
import {sortTables} from "./registers";
import {listReadRules, loadRights, rights} from "./rights";
import {client, walletId} from "./session";

export type Participant = {
  id: string; name: string;
  /** For staff, only those that have an effect.  `listedRoles` has all that its record lists. */
  roles: string[]; listedRoles: string[];
  /** Staff also count as revoked while their organisation is suspended. */
  revoked?: number;
  organisation?: string; appointments?: number[];
  /** The node of the organisation holds the key. */
  held?: true;
};
export type Status = Api.Status;

export type NextStep = NonNullable<Api.Survival["next"]>;
export type Backup = NonNullable<Api.PrivateStatus["backup"]>;

export const NETWORK_ROLES = ["admin", "miner", "witness"];
const NO_ATTENTION: Attention =
  {height: 0, waiting: [], refused: [], other_results: [], changes: [], join_requests: []};

export const welcome = signal<Welcome | undefined>(undefined);
/** The network is closed, and nobody is signed in.  The node then answers almost nothing. */
export const isOutside = computed(() => !!welcome.value?.closed && !walletId.value);
/** Whether the signals below are set.  Until then, only the pages without navigation are shown. */
export const isLoaded = signal(false);
export const network = signal<Api.Network>(undefined!);
export const status = signal<Status>(undefined!);
export const functions = signal<LedgerFunction[]>([]);
export const members = signal(new Map<string, Participant>());
export const organisations = signal(new Map<string, Organisation>());
export const attention = signal(NO_ATTENTION);

/** Where the stream of events continues.  All that the page shows is at least that new. */
export const position = {id: "", timeMs: 0};
/** A list has lacked a private value that can still arrive. */
export const awaited = {hasValues: false};

let stopFollowingFinal = () => {};
/** It can be too low, except while something shows it. */
export const finalHeight = signal(0, {
  watched() {
    stopFollowingFinal = watch([":final"], () => {});
    notify([":status"]);
  },
  unwatched: () => stopFollowingFinal(),
});
export const noteFinal = (height = 0) => void (finalHeight.value = Math.max(finalHeight.peek(), height));
export const me = computed(() => members.value.get(walletId.value ?? ""));
export const admins = computed(() => [...members.value.values()]
  .filter(({roles, revoked}) => roles.includes("admin") && !revoked));
/** The collections that the functions of contracts use. */
export const collections = computed(() =>
  sortTables([...new Set(functions.value.flatMap((one) => one.collections))]));

/** `jotchain setup` gives the wallet of its server a name that a lone office would not understand. */
export const showWalletName = (name: string): string =>
  name === "Node 1" && isLoneOffice.value ? t.common.server : name;
export const nameOf = (wallet: string) => showWalletName(members.value.get(wallet)?.name ?? wallet);
export const hasRole = (role: string) => me.value?.roles.includes(role) ?? false;
export const findOrganisation = (id?: string) => organisations.value.get(id ?? "");
export const nameOrganisation = (id: string) => findOrganisation(id)?.name ?? id;
export const isManager = (organisation?: string, wallet = walletId.value ?? "") =>
  findOrganisation(organisation)?.managers.includes(wallet) ?? false;
/** One server is the whole network, and no other site has asked to join.  The page then omits its words. */
export const isLoneOffice = computed(() => !!welcome.value?.closed && !status.value?.connected_nodes &&
  [...members.value.values()].every(({id, roles, revoked}) =>
    revoked || id === status.value?.wallet || !roles.some((role) => role === "miner" || role === "witness")) &&
  organisations.value.size < 2 &&
  [...organisations.value.keys()].every((id) => admins.value.some((one) => isManager(id, one.id))) &&
  !attention.value.join_requests.some(({post}) => post === "first_manager"));
/** Whether the user can do something about backups, copies and nodes. */
export const looksAfterNode = (): boolean => !!me.value &&
  (hasRole("admin") || isManager(me.value.organisation) || me.value.id === status.value?.wallet);
export function maySeeReads(): boolean {
  const node = members.value.get(status.value?.wallet ?? "");
  if (!node) return looksAfterNode();
  return node.organisation ? isManager(node.organisation) : hasRole("admin");
}
/** Managers answer the requests to join their staff, and admins all others. */
export const isForMe = ({organisation, post}: JoinRequest) =>
  post === "staff" ? isManager(organisation) : hasRole("admin");
/** A revoked manager needs no confirmation, unless other wallets rest on the appointment. */
export const listUnconfirmed = (id?: string) => findOrganisation(id)?.appointments
  .filter(({confirmed, number}) => !confirmed && [...members.value.values()].some((one) =>
    one.organisation === id && !one.revoked && one.appointments?.includes(number))) ?? [];
/** The appointments whose managers have not taken office. */
export const listWaiting = (id?: string) =>
  findOrganisation(id)?.appointments.filter((one) => one.not_before !== undefined) ?? [];
/** The appointments that the organisation has not answered. */
export const listUnanswered = (id?: string) =>
  [...listUnconfirmed(id), ...listWaiting(id).filter(({confirmed}) => !confirmed)];
export const findFunction = (name: string) => functions.value.find((one) => one.name === name);
/** Whether the network has the contract for the transcripts of the template university. */
export const hasTranscripts = () =>
  !!findFunction("continue_certificate")?.collections.includes("certificates") &&
  collections.value.includes("students");
export const isTranscriptTable = (name: string) => name === "certificates" && hasTranscripts();
/** These tables and functions of that template only serve other ones, so the page offers none. */
export const isUniversityHelper = (name: string) => hasTranscripts() &&
  ["certificate_logo", "certificate_site", "continue_certificate", "correct_enrolment_count",
    "enrolled", "enrolment_counts", "record_publication", "set_certificate_logo"].includes(name);
/** Programs call these functions as a part of other work. */
export const isInternal = (name: string) =>
  isUniversityHelper(name) || isOfCertificate(name) || isOfEditor(name);
export const isContractProposed = (contract: string) =>
  attention.value.changes.some((change) => change.contracts?.some(({name}) => name === contract));

/** Someone who may only take steps is not offered the `update` that they use. */
export function mayCall(name: string) {
  const {verb, collection = ""} = describeAction(name) ?? {};
  if (verb === "update" && hasDividedUpdate(collection))
    return !!rights.value.get(collection)?.update?.length;
  const roles = me.value && findFunction(name)?.roles;
  return !!roles && (roles.length === 0 || roles.some(hasRole));
}

/** Whether this node accepts all appointments on which the user's rights rest. */
export const isConfirmedHere = () => listUnconfirmed(me.value?.organisation).every((one) =>
  !me.value!.appointments?.includes(one.number) || one.nodes.includes(status.value.wallet));

/** Without a grant, the role opens only the values of the node's organisation, to its staff. */
function opensValues(role: string) {
  const both = [me.value?.organisation, status.value.organisation];
  return hasRole(role) && ((both[0] === both[1] && isConfirmedHere()) ||
    both.every((id) => !id || findOrganisation(id)?.roles.includes(role)));
}

/** A text, so that it changes only with its content. */
const wholeCollections = computed(() => {
  const values = status.value?.private;
  return values?.is_current
    ? values.reads.filter((name) => opensValues(`reads_${name}`)).join() : "";
});
/** Whether both the user and the node may read all private values of a collection. */
export const mayRead = (collection: string) =>
  wholeCollections.value.split(",").includes(collection);
export const mayReadAny = (collection: string) =>
  mayRead(collection) || listReadRules(collection).length > 0;
/** A text that changes with what the user may read.  It is empty if that is nothing private. */
export const readableCollections = computed(() => wholeCollections.value + [...rights.value]
  .map(([name, {read}]) => read.rules?.length ? JSON.stringify([name, read]) : "").join(""));

/** The language in which the page asks for labels, and that in which it has them. */
export const labelLanguage = {wanted: findLanguage().code, loaded: signal("")};

const RETRY_MS = 3000;
/** No event says that a site has gone, or that a backup is late. */
const UPKEEP_MS = 10_000;

/** The promise is fulfilled after the first success. */
function follow(topics: Topic[], until: AbortSignal | undefined, load: () => Promise<unknown>) {
  return new Promise<unknown>((resolve) => {
    const stop = keepRunning(topics, () => load()
      .then(resolve, (error) => error instanceof NetworkError && markOffline()));
    until?.addEventListener("abort", stop);
  });
}

function compareSummaries(before: Api.StatusSummary, now: Api.StatusSummary) {
  if (before.state !== now.state) notify([":rights"]);
  // If one of these counts falls, private values have arrived or were deleted.
  const hasFallen =
    (["missing", "cleared", "values"] as const).some((count) => now[count] < before[count]);
  // A value can arrive after a page has asked for it, and before any status counts it as missing.
  if (!hasFallen && !(now.values > before.values && status.peek().connected_nodes)) return;
  const topics = [":values", ...awaited.hasValues ? [":delivered"] : [], ...status.peek().private?.reads ?? []];
  awaited.hasValues = false;
  notifyIf((own) => own.some((topic) => topics.includes(topic) || (hasFallen && topic === ":block")) ||
    (hasFallen && own.length === 0));
}

/** An event can be older than the last status, so it is compared with the event before it. */
let streamedSummary: Api.StatusSummary;

export function noteSummary(summary: Api.StatusSummary) {
  if (summary.state !== streamedSummary.state) notify([":status"]);
  compareSummaries(streamedSummary, streamedSummary = summary);
}

async function loadStatus() {
  const loaded: Status = await client.requestShared("/v1/status");
  const [before, wasOffline] = [status.peek(), offlineSince.peek()];
  offlineSince.value = undefined;
  status.value = loaded;
  noteFinal(loaded.finality.final.height);
  if (wasOffline) notify();
  if (!isLoaded.peek()) return;
  compareSummaries(before.summary, loaded.summary);
  if (before.private?.only_here !== loaded.private?.only_here ||
    before.attachments?.only_here !== loaded.attachments?.only_here) notify([":transaction"]);
}

/** Applies the rules of docs/SPEC.md, "Organisations", to the record of a wallet. */
function readParticipant(id: string, record: Participant): Participant {
  const own = findOrganisation(record.organisation);
  const roles = record.roles.filter((role) =>
    !own || [...NETWORK_ROLES, ...own.roles].includes(role) || role.startsWith("reads_"));
  return {...record, id, roles, listedRoles: record.roles,
    revoked: record.revoked ?? own?.suspended};
}

let isLoadingMembers = false;

export function applyWallet({key: id, value}: Api.RecordEvent) {
  if (isLoadingMembers || !value) notify([":members"]);
  else members.value = new Map(members.value).set(id, readParticipant(id, value as Participant));
  if (id === walletId.value) notify([":wallet"]);
}

async function loadMembers() {
  isLoadingMembers = true;
  const [records, all]: [Record<string, Participant>, Organisation[]] =
    await Promise.all([client.request("/v1/state/wallets?keys=false"), client.organisations()])
      .finally(() => isLoadingMembers = false);
  batch(() => {
    organisations.value = new Map(all.map((one) => [one.id, one]));
    members.value = new Map(Object.entries(records).map(([id, one]) => [id, readParticipant(id, one)]));
  });
}

/** Returns the contracts in the order of `contracts`, with the labels of this language. */
export async function requestContracts(language: string, signal?: AbortSignal) {
  const query = {language, table_schemas: false};
  const list: Api.RegisterList = await client.request("/v1/registers", {query, signal});
  return list.registers.toSorted((a, b) => b.height - a.height);
}

async function loadFunctions(): Promise<void> {
  const code = labelLanguage.wanted;
  // A page that sees a new version of a contract must also have its functions, so it asks in turn.
  const renewed = isLoaded.peek() ? await requestContracts(code) : undefined;
  const [all, listed] = await Promise.all([client.functions(), renewed ?? requestContracts(code)]);
  // A function has the version of its contract, unless the next one came between the two requests.
  if (listed.some(({name, version}) => all.some((one) => one.contract?.name === name && one.version > version)))
    return loadFunctions();
  batch(() => {
    contracts.value = listed;
    labelLanguage.loaded.value = code;
    functions.value = all.map((one) =>
      ({...one, collections: one.collections.filter((name) => !isHiddenCollection(name))}));
  });
}

/** Loads everything that the pages need, and keeps it current until the result is called. */
function followNetwork() {
  const controller = new AbortController();
  const {signal} = controller;
  // The status comes first, so that its position is older than all else.
  follow([":status"], signal, loadStatus).then(() => {
    if (signal.aborted) return;
    Object.assign(position, {id: status.value.event_position, timeMs: Date.now()});
    streamedSummary = status.value.summary;
    follow([":requests", ":transaction", ":wallet", "changes"], signal,
      async () => attention.value = await client.attention());
    return Promise.all([
      follow(["params", "functions", "epochs"], signal,
        async () => network.value = await client.request("/v1/network")),
      follow([":language", "functions", "epochs"], signal, loadFunctions),
      follow([":members", "roles"], signal, loadMembers),
      follow([":rights", ":wallet", "roles", "functions", "epochs"], signal, loadRights),
    ]);
  }).then(() => isLoaded.value = !signal.aborted);
  return () => {
    controller.abort();
    // The next visitor of a closed network must not find the names of its members.
    isLoaded.value = false;
    members.value = new Map();
    organisations.value = new Map();
    attention.value = NO_ATTENTION;
  };
}

/** Outside a closed network, only this request shows that the node answers again. */
async function loadWelcome() {
  if (welcome.peek() && !isOutside.peek()) return;
  welcome.value = await client.welcome();
  offlineSince.value = undefined;
}

/** Returns when the node has said whether its network is closed. */
export async function loadNetwork() {
  // No event says that private values were copied, or have lost a copy.
  setInterval(() => {
    const isAlone = status.value?.attachments?.only_here || status.value?.private?.only_here;
    if (offlineSince.value || (looksAfterNode() && isAlone)) notify([":status"]);
  }, RETRY_MS);
  setInterval(() => looksAfterNode() && !document.hidden && notify([":status"]), UPKEEP_MS);
  // Only a few people need each block, and the requests to join.
  const needsAll = computed(looksAfterNode);
  effect(() => needsAll.value ? watch([":block", ":final"], () => notify([":status"])) : undefined);
  effect(() => needsAll.value ? watch([":attention", "wallets"], () => notify([":requests"])) : undefined);
  effect(() => void (walletId.value && isLoaded.peek() && queueMicrotask(notify)));
  await follow([":status"], undefined, loadWelcome);
  effect(() => isOutside.value ? undefined : untracked(followNetwork));
}
