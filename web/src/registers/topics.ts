// SPDX-License-Identifier: Apache-2.0
// The topics after which a list, a count or a title can differ.  They name columns and records
// instead of whole tables, so that one person's change does not make all others read again.
import type {RegisterCondition} from "jotchain/api";
import {describeCollection, hasPrivate, isDeclared} from "../state/descriptions";
import type {Topic} from "../state/events";
import {listReadRules, readsSomeRows} from "../state/rights";
import {walletId} from "../state/session";
import {type Column, listColumns, withInnerReferences} from "./columns";
import {NEW_DAY, listDerivedTopics} from "./derived";
import {listPathSteps, listReadTables} from "./paths";
import {findColumn, listPredecessors} from "./served_columns";
import {listTitleColumns} from "./titles";

/**
 * Says which rows of a table are read: the record of a topic `TABLE/KEY`, rows that refer to such a
 * record, or any others.  Only the last kind needs further topics for its stored columns.
 */
type Reach = "record" | "referring" | "any";

/** Whether the node reports the changes of a row to those who follow the target of this column. */
function isReported({scope: {name: table}, path, target, isPrivate}: Column): boolean {
  const column = findColumn(table, path.join("."));
  return (
    !!column &&
    column.target === (target ?? "") &&
    column.origin !== "derived" &&
    !isPrivate &&
    listPredecessors(table, path[0]).length === 0
  );
}

const listLinks = (table: string): Column[] =>
  withInnerReferences(listColumns(table)).filter(({target}) => target);

function refersOnlyInPublic(table: string, target: string): boolean {
  const links = listLinks(table).filter((one) => one.target === target);
  return links.length > 0 && links.every(isReported);
}

const comparesWithCaller = ({op, variable, not}: RegisterCondition): boolean =>
  op === "eq" && variable === "caller" && !not;

class Topics {
  readonly #found = new Set<Topic>(["epochs"]);
  readonly #visited = new Set<string>();

  /** `own` has the user's own records as `TABLE/KEY`, if they are known. */
  constructor(readonly own?: Topic[]) {}

  get all(): Topic[] {
    return [...this.#found];
  }

  add(...topics: Topic[]): this {
    for (const topic of topics) this.#found.add(topic);
    return this;
  }

  #isFirstVisit(...what: string[]): boolean {
    return this.#visited.size < this.#visited.add(what.join()).size;
  }

  #addTable(table: string): void {
    this.add(table, ...listDerivedTopics(table));
  }

  /** A column of the key changes exactly when a row comes or goes. */
  addRows(table: string, reach: Reach): void {
    if (hasPrivate(table)) this.add(":delivered");
    if (!isDeclared(table)) this.add(table);
    else if (reach === "any") this.add(`${table}.${describeCollection(table).key[0]}`);
  }

  #addColumn(table: string, name: string, reach: Reach): void {
    if (!this.#isFirstVisit(table, name, reach)) return;
    const column = findColumn(table, name);
    if (!column) return void this.add(table);
    if (column.origin === "derived") return this.#addFormula(table, name, reach);
    if (reach !== "any") return;
    for (const stored of [name, ...listPredecessors(table, name)]) this.add(`${table}.${stored}`);
  }

  /** It takes each word of the formula as a column of each table that the formula reads. */
  #addFormula(table: string, name: string, reach: Reach): void {
    const {formula, linked_tables: linked} = findColumn(table, name)!;
    const words = new Set(formula.match(/\w+/g));
    const listNamed = (one: string): {name: string; target: string}[] =>
      describeCollection(one).columns.filter((column) => words.has(column.name));
    const followed = [table, ...linked].flatMap(listNamed).map(({target}) => target);
    this.add(NEW_DAY);
    for (const column of listNamed(table)) this.#addColumn(table, column.name, reach);
    for (const other of linked) {
      const refers =
        reach === "record" && !followed.includes(other) && refersOnlyInPublic(other, table);
      const otherReach = refers ? "referring" : "any";
      this.addRows(other, otherReach);
      for (const column of listNamed(other)) this.#addColumn(other, column.name, otherReach);
    }
  }

  /** Returns the topics that report all rows which meet the condition, if there are such. */
  #findOwners(table: string, condition: RegisterCondition): Topic[] | undefined {
    if (!comparesWithCaller(condition) || !condition.member) return undefined;
    const steps = listPathSteps(table, condition.member);
    if (!steps.every(isReported)) return undefined;
    if (steps.length === 1) return [`wallets/${walletId.value}`];
    const isOwn =
      steps.length === 2 && this.own?.some((one) => one.startsWith(`${steps[0].target}/`));
    return isOwn && steps[1].name === "account" ? this.own : undefined;
  }

  #addCondition(table: string, condition: RegisterCondition, reach: Reach): void {
    if (condition.op === "revoked") this.add("wallets", "roles");
    if (condition.variable === "organisation") this.add(":wallet");
    if (condition.collection || condition.other || !condition.member) {
      for (const one of [table, ...listReadTables(table, condition)]) this.#addTable(one);
      return;
    }
    const steps = listPathSteps(table, condition.member);
    if (comparesWithCaller(condition) && isReported(steps.at(-1)!)) {
      this.add(`wallets/${walletId.value}`);
      steps.pop();
    }
    for (const [at, {scope, name}] of steps.entries())
      this.#addColumn(scope.name, name, at === 0 ? reach : "any");
  }

  /** Adds what decides whether a row meets `where`, and what the user may read of it. */
  addSelection(table: string, where: RegisterCondition[], given: Reach): this {
    const findOwners = (all: RegisterCondition[]): Topic[] | undefined =>
      all.map((one) => this.#findOwners(table, one)).find(Boolean);
    const rules = listReadRules(table).map((rule) => rule.where);
    const ofRules = readsSomeRows(table) && rules.every(findOwners) ? rules : undefined;
    const owners = findOwners(where) ?? ofRules?.flatMap((one) => findOwners(one)!);
    const reach = given === "any" && owners ? "referring" : given;
    if (reach !== given) this.add(...owners!);
    this.addRows(table, reach);
    for (const condition of [...where, ...rules.flat()])
      this.#addCondition(table, condition, reach);
    return this;
  }

  addTitles(columns: Column[]): this {
    for (const {target: table} of withInnerReferences(columns)) {
      if (!table || !this.#isFirstVisit(table)) continue;
      this.addSelection(table, [], "any");
      for (const {name} of listTitleColumns(table)) this.#addColumn(table, name, "any");
      this.addTitles(listTitleColumns(table));
    }
    return this;
  }

  addShown(table: string, reach: Reach): this {
    for (const {name} of describeCollection(table).columns) this.#addColumn(table, name, reach);
    return this.addSelection(table, [], reach).addTitles(listColumns(table));
  }
}

export const listTitleTopics = (columns: Column[]): Topic[] => new Topics().addTitles(columns).all;

/** `own` has the user's own records as `TABLE/KEY`. */
export const listCountTopics = (
  table: string,
  where: RegisterCondition[],
  own?: Topic[],
): Topic[] => new Topics(own).addSelection(table, where, "any").all;

/** Is for a record with its derived columns and the titles of its references. */
export const listRecordTopics = (table: string, key: string): Topic[] =>
  new Topics().add(`${table}/${key}`).addShown(table, "record").all;

/** Is for the rows whose reference `link` has this key. */
export const listReferringTopics = (link: Column, key: string): Topic[] =>
  new Topics()
    .add(`${link.target}/${key}`)
    .addShown(link.scope.name, isReported(link) ? "referring" : "any").all;

/** Of the tables that refer to a record, only its own rows and those of the user matter on its page. */
export const narrowToRecord = (tables: string[], table: string, key: string): Topic[] => [
  `${table}/${key}`,
  ":transaction",
  ...new Set(tables.filter((one) => one === table || !refersOnlyInPublic(one, table))),
];
