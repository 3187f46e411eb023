// SPDX-License-Identifier: Apache-2.0
// The contracts as the node has parsed them, with their tables, actions and views.  The first
// functions read JSON that has no fixed type, such as a record.
import {computed, signal} from "@preact/signals";
import type {Register, RegisterAction, RegisterSignOff, RegisterTable} from "jotchain/api";
import {isObject} from "jotchain/encoding";

export const entriesOf = (value: unknown): [string, unknown][] =>
  isObject(value) ? Object.entries(value) : [];
export const memberOf = (value: unknown, name: string): unknown =>
  isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
export const textOf = (value: unknown): string => (typeof value === "string" ? value : "");
export const itemsOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
export const textsOf = (value: unknown): string[] =>
  itemsOf(value).filter((item) => typeof item === "string");

export type Description = RegisterTable & {contract: string};
export type Verb = Exclude<RegisterAction["verb"], "written">;

export type ActionDescription = {
  /** Only a generated action has a verb and a collection. */
  verb?: Verb;
  collection: string;
  order: string[];
  /** The sign-off that the action gives or withdraws. */
  sign?: RegisterSignOff;
  /** The action also changes records of other owners, if they name the caller's organisation. */
  isForAddressee?: boolean;
};

const UNDESCRIBED: Omit<Description, "name"> = {
  contract: "",
  label: "",
  comment: "",
  singular: "",
  singular_label: "",
  prominence: "usual",
  declared: false,
  hidden: false,
  owned: false,
  shared: false,
  closed: false,
  privacy: "none",
  schema: {},
  columns: [],
  order: [],
  key: [],
  title: "",
  checks: [],
  sign_offs: [],
  removed: [],
  lineages: [],
};

/** The newest first, because a contract can take over the collection of a retired one. */
export const contracts = signal<Register[]>([]);

/** Returns the tables by name.  Each one comes from the newest contract that has it. */
export const indexTables = (all: Register[]): Map<string, Description> =>
  new Map(
    all
      .toReversed()
      .flatMap(({name, tables}) => tables.map((table) => [table.name, {...table, contract: name}])),
  );

const descriptions = computed(() => indexTables(contracts.value));
export const currentContracts = computed(() => contracts.value.filter(({retired}) => !retired));

export const findContract = (name: string): Register | undefined =>
  contracts.value.find((one) => one.name === name);
export const findTable = (
  contract: Register | undefined,
  name: string,
): RegisterTable | undefined => contract?.tables.find((one) => one.name === name);
export const listTableNames = ({tables}: Register): string[] => tables.map(({name}) => name);

/** A collection without a contract gets an empty description. */
export const describeCollection = (name: string): Description =>
  descriptions.value.get(name) ?? {...UNDESCRIBED, name};
export const listDescriptions = (): Description[] => [...descriptions.value.values()];
export const isDeclared = (name: string): boolean => !!descriptions.value.get(name)?.declared;
export const hasPrivate = (name: string): boolean => describeCollection(name).privacy !== "none";
/** Whether earlier private values of the table are kept. */
export const hasHistory = (name: string): boolean =>
  describeCollection(name).history_years !== undefined;
/** Whether the contract gives the key of the table, as a running number. */
export const isNumbered = (name: string): boolean =>
  describeCollection(name).number_pattern !== undefined;

/** Whether the `update` of the table has several rights, rights for columns, or steps. */
export function hasDividedUpdate(name: string): boolean {
  const {rights} = describeCollection(name);
  return !!rights && rights.update.length + rights.steps.length > 0;
}
export const hasDeclaredRights = (): boolean => listDescriptions().some(({rights}) => rights);

export const isHiddenCollection = (name: string): boolean =>
  contracts.value.some((one) => findTable(one, name)?.hidden);

/** The action that lets the running numbers of a collection skip ahead. */
export const nameSkipAction = (collection: string): string => `skip_${collection}_numbers`;

/** The page of a record asks about each action once for each linked table. */
const actionsByName = computed(
  () =>
    new Map(
      currentContracts.value
        .toReversed()
        .flatMap((contract) =>
          contract.functions.map((name) => [
            name,
            {contract, action: contract.actions.find((one) => one.name === name)},
          ]),
        ),
    ),
);

export const findContractOfAction = (name: string): Register | undefined =>
  actionsByName.value.get(name)?.contract;
export const findRegisterAction = (name: string): RegisterAction | undefined =>
  actionsByName.value.get(name)?.action;

/** An action for programs has no button, and one that picks a row has its buttons in the rows. */
export function hasOwnButton(name: string): boolean {
  const action = findRegisterAction(name);
  return action?.prominence !== "programs" && !action?.arguments.some((one) => one.offered_column);
}

/** Describes an action of a contract that declares collections.  Others have no description. */
export function describeAction(name: string): ActionDescription | undefined {
  const contract = findContractOfAction(name);
  if (!contract || !contract.tables.some((table) => isDeclared(table.name))) return;
  const action = findRegisterAction(name);
  if (!action || action.verb === "written" || !findTable(contract, action.table))
    return {collection: "", order: action?.order ?? [], isForAddressee: !!action?.parties.length};
  const sign = describeCollection(action.table).sign_offs.find(
    (one) => one.name === action.sign_off,
  );
  return {verb: action.verb, collection: action.table, order: [], sign};
}

/** A contract can declare a view only for one of its own tables. */
export const savedViews = computed(() =>
  currentContracts.value.flatMap((contract) =>
    contract.views.filter(({name, table}) => name && findTable(contract, table)),
  ),
);

/** A list of changes leaves these out, because the registration that follows has a line. */
export const isUpload = (action: string): boolean => /^contract\.(upload|discard)$/.test(action);
