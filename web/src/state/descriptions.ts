// SPDX-License-Identifier: Apache-2.0
// What the contracts say about their collections, actions and views.  No rule checks a description,
// so each of its parts can have any type.
import {computed, effect, signal} from "@preact/signals";
import {readCertificateKind} from "jotchain/certificate_kinds";
import {isObject} from "jotchain/encoding";
import {listSignOffs} from "jotchain/sign_offs";
import type {CertificateKind, Contract, Schema} from "jotchain/types";
import {language, t} from "../texts";
import {givenLabels, inWords} from "../texts/format";
import {template} from "./template";

export const entriesOf = (value: unknown): [string, unknown][] =>
  isObject(value) ? Object.entries(value) : [];
export const memberOf = (value: unknown, name: string): unknown =>
  isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
export const textOf = (value: unknown): string => (typeof value === "string" ? value : "");
export const itemsOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
export const textsOf = (value: unknown): string[] =>
  itemsOf(value).filter((item) => typeof item === "string");

export type SignOff = ReturnType<typeof listSignOffs>[number];

export type Description = {
  name: string;
  contract: string;
  text: string;
  schema: Schema;
  /** The members that each record has. */
  required: string[];
  isOwned: boolean;
  hasPrivate: boolean;
  isForOwners: boolean;
  /** The paths of the members, in the order of the source. */
  order: string[];
  /** Is empty unless the collection declares its members.  Only then is the rest known. */
  singular: string;
  key: string[];
  title: string;
  removed: string[];
  hints: Map<string, unknown>;
  defaults: Map<string, unknown>;
  /** What a new record gets.  A stored one that lacks the member shows `defaults`. */
  createDefaults: Map<string, unknown>;
  /** The members that get the present day if they are left out, at this offset in minutes. */
  today: string[];
  utcOffset: number;
  /** The former names of each member, the newest first. */
  was: Map<string, string[]>;
  /** Earlier private values stay for these years, or else until they are erased. */
  history?: {years?: number};
  signs: SignOff[];
  /** The contract gives the key, which is a running number.  The pattern can be empty. */
  number?: {pattern: string};
  /** The formula of each member that the contract computes. */
  computed: Map<string, string>;
  /** The members that name an organisation that reads the private values, besides the owner. */
  readers: string[];
  /** The successor of each member that can no longer be changed. */
  replaced: Map<string, string>;
  /** The choices of each member that forms no longer offer. */
  retired: Map<string, string[]>;
  /** Is undefined unless it declares rights for columns or rows, or steps. */
  rights: unknown;
  /** The description as the contract has it, for the functions of the library. */
  entry: unknown;
};

const VERBS = ["create", "update", "delete", "erase", "sign", "unsign", "recompute"] as const;
export type Verb = (typeof VERBS)[number];

export type ActionDescription = {
  /** Only a generated action has a verb and a collection. */
  verb?: Verb;
  collection: string;
  order: string[];
  /** The sign-off that it gives or withdraws. */
  sign?: SignOff;
  /** It also changes records of other owners, if they name the caller's organisation. */
  isForAddressee?: boolean;
};

export type SavedView = {
  name: string;
  collection: string;
  sort: string;
  where: unknown[];
  attention: boolean;
  columns: string[];
  /** The columns that a node may show to anybody. */
  published: string[];
  /** It is empty, `MEMBER`, `month:MEMBER` or `year:MEMBER`. */
  group: string;
};

/** The newest first, because a contract can take over the collection of a retired one. */
export const contracts = signal<Contract[]>([]);

/** The compiler keeps counts in this collection.  No other one can be hidden from users. */
export const isHidden = (contract: string, name: string, collection: unknown): boolean =>
  name === `${contract}_index` && memberOf(collection, "hidden") === true;

const partOf = (contract: unknown, name: string): unknown =>
  memberOf(memberOf(contract, "description"), name);

function readDescription(contract: Contract | undefined, name: string): Description {
  const entry = memberOf(contract?.collections, name);
  const part = (member: string): unknown => memberOf(entry, member);
  const textsByName = (member: string): Map<string, string> =>
    new Map(entriesOf(part(member)).map(([key, text]) => [key, textOf(text)]));
  const listsByName = (member: string): Map<string, string[]> =>
    new Map(entriesOf(part(member)).map(([key, texts]) => [key, textsOf(texts)]));
  return {
    name,
    contract: contract?.name ?? "",
    text: textOf(part("description")),
    schema: Object(part("schema")),
    required: textsOf(memberOf(part("schema"), "required")),
    isOwned: !!part("owned"),
    hasPrivate: !!part("private"),
    isForOwners: part("private") === "owner",
    order: [...textsOf(part("order")), ...textsOf(part("members"))],
    singular: textOf(part("singular")),
    key: textsOf(part("key")),
    title: textOf(part("title")),
    removed: textsOf(part("removed")),
    hints: new Map(entriesOf(part("hints"))),
    defaults: new Map(entriesOf(part("defaults"))),
    createDefaults: new Map([
      ...entriesOf(part("defaults")),
      ...entriesOf(part("create_defaults")),
    ]),
    today: textsOf(part("today")),
    utcOffset: Number(partOf(contract, "utc_offset")) % 1440 || 0,
    was: listsByName("was"),
    retired: listsByName("retired"),
    history: isObject(part("history"))
      ? {years: Number(memberOf(part("history"), "years")) || undefined}
      : undefined,
    number: isObject(part("number"))
      ? {pattern: textOf(memberOf(part("number"), "pattern"))}
      : undefined,
    computed: textsByName("computed"),
    replaced: textsByName("replaced"),
    readers: textsOf(part("readers")),
    signs: listSignOffs(entry),
    rights: part("rights"),
    entry,
  };
}

const descriptions = computed(
  () =>
    new Map(
      contracts.value
        .toReversed()
        .flatMap((contract) =>
          entriesOf(contract.collections).map(([name]) => [name, readDescription(contract, name)]),
        ),
    ),
);

/** A collection without a contract gets an empty description. */
export const describeCollection = (name: string): Description =>
  descriptions.value.get(name) ?? readDescription(undefined, name);
export const listDescriptions = (): Description[] => [...descriptions.value.values()];
export const isDeclared = (name: string): boolean => !!descriptions.value.get(name)?.singular;
/** Whether its `update` has several rights, rights for columns, or steps. */
export const hasDividedUpdate = (name: string): boolean =>
  ["update", "steps"].some((part) => memberOf(descriptions.value.get(name)?.rights, part));
export const hasDeclaredRights = (): boolean => listDescriptions().some(({rights}) => rights);
/** Answers for contracts that are loaded, but not yet in `contracts`. */
export const isDeclaredIn = (all: Contract[], name: string): boolean =>
  all.some((contract) => readDescription(contract, name).singular);

export const isHiddenCollection = (name: string): boolean =>
  contracts.value.some((one) => isHidden(one.name, name, memberOf(one.collections, name)));

const current = computed(() => contracts.value.filter(({retired}) => retired === undefined));
const owns = (contract: Contract, name: string): boolean => !!memberOf(contract.collections, name);

/** Whether the compiler that made the contract has recorded its generation. */
export const namesCompiler = (contract: Contract): boolean => !!partOf(contract, "compiler");

/** The action that lets the running numbers of a collection skip ahead. */
export const nameSkipAction = (collection: string): string => `skip_${collection}_numbers`;

/** Describes an action of a contract that declares collections.  Others have no description. */
export function describeAction(name: string): ActionDescription | undefined {
  const contract = current.value.find(({functions}) => functions.includes(name));
  if (!contract || !Object.keys(contract.collections).some(isDeclared)) return;
  const action = memberOf(partOf(contract, "actions"), name);
  const collection = textOf(memberOf(action, "collection"));
  const verb = VERBS.find((one) => one === memberOf(action, "verb"));
  const sign = describeCollection(collection).signs.find(
    (one) => one.name === memberOf(action, "sign"),
  );
  return verb && owns(contract, collection)
    ? {verb, collection, order: [], sign}
    : {
        collection: "",
        order: textsOf(memberOf(action, "order")),
        isForAddressee: textsOf(memberOf(action, "for")).length > 0,
      };
}

/** Also those of retired contracts, whose certificates stay valid. */
export const certificateKinds = computed(() =>
  listDescriptions().flatMap(
    (one) =>
      readCertificateKind(
        contracts.value.find(({name}) => name === one.contract),
        one.name,
      ) ?? [],
  ),
);
export const findCertificateKind = (collection: string): CertificateKind | undefined =>
  certificateKinds.value.find((kind) => kind.collection === collection);
export const titleOfKind = ({issued, title}: CertificateKind): string =>
  givenLabels.value.get(`singular:${issued}`) ?? title;
/** Whether a certificate has generated this collection or action.  It has its own pages. */
export const isOfCertificate = (name: string): boolean =>
  certificateKinds.value.some((kind) =>
    [kind.issued, kind.sites, kind.logos, ...Object.values(kind.actions)].includes(name),
  );

export const savedViews = computed(() =>
  current.value.flatMap((contract) =>
    itemsOf(partOf(contract, "views"))
      .map((view): SavedView => ({
        name: textOf(memberOf(view, "name")),
        collection: textOf(memberOf(view, "collection")),
        sort: textOf(memberOf(view, "sort")),
        where: itemsOf(memberOf(view, "where")),
        attention: memberOf(view, "attention") === true,
        columns: textsOf(memberOf(view, "columns")),
        published: textsOf(memberOf(view, "published")),
        group: textOf(memberOf(view, "group")),
      }))
      .filter(({name, collection}) => name && owns(contract, collection)),
  ),
);

/** The label of one record of a collection. */
export function singularOf(collection: string, labels = givenLabels.value): string {
  const name = describeCollection(collection).singular || collection;
  return (
    labels.get(`singular:${collection}`) ??
    (name === collection ? labels.get(name) : undefined) ??
    // The successor of a retired table has a number in its names, but not in its label.
    inWords(/\D$/.test(labels.get(collection) ?? "") ? name.replace(/_\d+$/, "") : name)
  );
}

/** The keys of labels are ASCII, with other characters written as in a URL. */
function decodeKey(key: string): string {
  try {
    return decodeURIComponent(key);
  } catch {
    return key;
  }
}

/** A table can have the heading of a column as its name, such as "Taken by". */
const asNoun = (label: string): string =>
  / (by|to|for|with|from|von|durch|an|für)$/i.test(label)
    ? t.common.entryIn(label)
    : t.common.inSentence(label);

/** A contract can label only what belongs to it.  Generated actions get the words of the page. */
function listLabels(contract: Contract): Map<string, string> {
  const isOwn = (
    key: string,
    [name] = key.replace(/^(singular|comment):/, "").split("."),
  ): boolean =>
    /^(view|step|message):/.test(key) || owns(contract, name) || contract.functions.includes(name);
  const labels = new Map(
    ["", language.value]
      .flatMap((code) => entriesOf(memberOf(partOf(contract, "labels"), code)))
      .map(([key, label]) => [decodeKey(key), textOf(label).trim()] as const)
      .filter(([key, label]) => label && isOwn(key)),
  );
  for (const name of Object.keys(contract.collections))
    if (!labels.has(nameSkipAction(name)) && contract.functions.includes(nameSkipAction(name)))
      labels.set(nameSkipAction(name), t.verbs.skip(labels.get(name) ?? inWords(name)));
  for (const name of contract.functions) {
    const {verb, collection = "", sign} = describeAction(name) ?? {};
    if (!verb || labels.has(name)) continue;
    const label = t.verbs[verb](asNoun(singularOf(collection, labels)));
    labels.set(name, sign ? `${label} (${sign.meaning})` : label);
  }
  return labels;
}

effect(() => {
  void language.value; // The labels of the template depend on it too.
  givenLabels.value = new Map([
    ...Object.entries(template.value.words?.().labels ?? {}),
    ...contracts.value.toReversed().flatMap((contract) => [...listLabels(contract)]),
  ]);
});
