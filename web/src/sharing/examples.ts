// SPDX-License-Identifier: Apache-2.0
// The example record of a table, and a change to it.  A dry run tries it against the checks.
import type {RegisterType} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import {checkFirst} from "../bulk/check";
import {REASON, findReason} from "../forms/reason";
import {describeFailure} from "../forms/refusals";
import {REMOVE_FILES} from "../registers/arguments";
import {listColumns, withInnerReferences} from "../registers/columns";
import {hasSteps, listFirstStates} from "../registers/rights";
import {isGivenNumber, isReplaced, isRetiredChoice} from "../registers/served_columns";
import {partsOf, takesFiles, typeOfRecord} from "../registers/served_types";
import {
  type Verb,
  describeAction,
  describeCollection,
  memberOf,
  textOf,
} from "../state/descriptions";
import {functions, mayCall, me, organisations} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import {writeToday} from "../texts/format";
import {type Samples, makeExample, nameDomain} from "./example_values";

type Values = Record<string, unknown>;
export type Examples = {
  create?: Values;
  /** Why the register would refuse the new record. */
  refusal?: string;
  /** The key of the new record, if it is known beforehand and no record has it. */
  key?: string;
  change?: Values;
};

const findAction = (table: string, verb: Verb): LedgerFunction | undefined =>
  functions.value.find(({name}) => {
    const action = describeAction(name);
    return action?.verb === verb && action.collection === table;
  });

async function findSamples(table: string): Promise<Samples> {
  const targets = withInnerReferences(listColumns(table)).flatMap(({target}) => target ?? []);
  const existing = new Map([
    ["wallet", me.value?.id],
    ["organisation", me.value?.organisation ?? [...organisations.value.keys()].at(0)],
  ]);
  for (const target of new Set(targets))
    existing.set(`ref:${target}`, (await client.list(target, {limit: 1})).records.at(0)?.key);
  // The number keeps a key or a unique column apart from that of an earlier example.
  const text = `${t.programs.example}-${Date.now() % 1_000_000}`;
  return {text, number: 1, today: writeToday(), existing};
}

/** Returns the columns that an action takes, in the order of the table and without retired choices. */
function listWritable(table: string, called: LedgerFunction): [string, RegisterType][] {
  const {order} = describeCollection(table);
  return [...partsOf(typeOfRecord(called))]
    .filter(
      ([name, type]) => name !== REMOVE_FILES && !isReplaced(table, name) && !takesFiles(type),
    )
    .toSorted(([a], [b]) => order.indexOf(a) - order.indexOf(b))
    .map(([name, type]) => {
      const choices = type.choices?.filter((one) => !isRetiredChoice(table, name, one));
      return [name, Object.assign({}, type, {choices})];
    });
}

const makeReason = (called: LedgerFunction, name: string): Values =>
  findReason(called) ? {[name]: t.programs.exampleReason} : {};

function makeRecord(table: string, create: LedgerFunction, samples: Samples): Values {
  const {key} = describeCollection(table);
  const {required = []} = typeOfRecord(create);
  const isShown = ([name, type]: [string, RegisterType]): boolean =>
    required.includes(name) ||
    (!isGivenNumber(table, name) && !samples.existing.has(nameDomain(type)));
  return Object.fromEntries(
    listWritable(table, create)
      .filter(isShown)
      .map(([name, type]) => [
        name,
        listFirstStates(table).get(name) ??
          makeExample(type, key.includes(name) ? {...samples, number: Date.now() % 1e6} : samples),
      ]),
  );
}

/** Checks read only public columns, and a stored record has passed them. */
async function borrowPublicValues(table: string, create: LedgerFunction): Promise<Values> {
  const {columns} = describeCollection(table);
  const stored = (await client.list(table, {limit: 1, raw: true})).records.at(0)?.value;
  const distinct = columns.filter(({key, unique}) => key || unique).map(({name}) => name);
  return Object.fromEntries(
    listWritable(table, create)
      .filter(([name]) => stored && !distinct.includes(name) && !hasSteps(table, name))
      .filter(([, type]) => !type.private)
      .map(([name]) => [name, memberOf(stored, name)]),
  );
}

/** Only a user who may add records can try one. */
async function findRefusal(create: LedgerFunction, record: Values): Promise<string | undefined> {
  if (!mayCall(create.name)) return undefined;
  const action = {action: create.name, record, ...makeReason(create, REASON)};
  const [{error}] = await checkFirst([{actions: [action]}], functions.value).catch(
    (failure: Error) => [{error: failure}],
  );
  return error && describeFailure(error);
}

/** The example of a change must never name a real record. */
async function findUnusedKey(table: string, record: Values): Promise<string | undefined> {
  const columns = describeCollection(table).key;
  const key = columns.length === 1 && textOf(memberOf(record, columns[0]));
  return key && (await client.list(table, {key: [key]})).records.length === 0 ? key : undefined;
}

async function makeCreation(table: string, samples: Samples): Promise<Examples> {
  const create = findAction(table, "create");
  if (!create) return {};
  let record = makeRecord(table, create, samples);
  let refusal = await findRefusal(create, record);
  if (refusal) {
    record = {...record, ...(await borrowPublicValues(table, create))};
    refusal = await findRefusal(create, record);
  }
  const key = await findUnusedKey(table, record);
  return {create: {...record, ...makeReason(create, "_reason")}, refusal, key};
}

/** It prefers a column that no check names, and one that gets another value. */
function makeChange(table: string, samples: Samples): Values | undefined {
  const update = findAction(table, "update");
  if (!update) return undefined;
  const {columns, checks} = describeCollection(table);
  const fixed = columns
    .filter(({key, origin}) => key || origin === "initial")
    .map(({name}) => name);
  const checked = checks.flatMap((check) => check.named_columns);
  const others = {...samples, text: `${samples.text}-2`, number: 2};
  const [best] = listWritable(table, update)
    .filter(([name]) => !fixed.includes(name) && !hasSteps(table, name))
    .map(([name, type]) => {
      const value = type.choices?.at(-1) ?? makeExample(type, others);
      const differs = JSON.stringify(value) !== JSON.stringify(makeExample(type, samples));
      const rank = Number(differs) - 2 * Number(checked.includes(name));
      return {name, value, rank};
    })
    .toSorted((a, b) => b.rank - a.rank);
  return best && {[best.name]: best.value, ...makeReason(update, "_reason")};
}

export async function makeExamples(table: string): Promise<Examples> {
  const samples = await findSamples(table);
  return {...(await makeCreation(table, samples)), change: makeChange(table, samples)};
}
