// SPDX-License-Identifier: Apache-2.0
// Finds the labels for the names in a contract, also in one that is only proposed.
import type {Contract, Schema} from "jotchain/types";
import {
  contracts,
  describeCollection,
  entriesOf,
  itemsOf,
  memberOf,
  nameSkipAction,
  textOf,
  textsOf,
} from "../state/descriptions";
import {language, t} from "../texts";
import "../texts/en_columns";
import {inWords} from "../texts/format";
import {findLabel, plainSchemaOf} from "./places";
import {propertiesOf} from "./properties";

const TOKENS = /"(?:[^"\\]|\\.)*"|!?exists\([\w.]+\)|[A-Za-z_][\w.]*|&&|\|\||[=!<>]=|[()]/g;
const SIGNS = {"==": "=", "!=": "≠", "<=": "≤", ">=": "≥"};

export const entryOf = (contract: unknown, table: string): unknown =>
  memberOf(memberOf(contract, "collections"), table);

/** Returns the schemas of the stored and the derived columns. */
export function listSchemas(contract: unknown, table: string): Map<string, Schema> {
  const entry = entryOf(contract, table);
  const schemas = propertiesOf(memberOf(entry, "schema"));
  for (const one of itemsOf(memberOf(entry, "derived")))
    schemas.set(textOf(memberOf(one, "name")), Object(memberOf(one, "schema")));
  return schemas;
}

const describedIn = (contract: unknown, action: string): unknown =>
  memberOf(memberOf(memberOf(contract, "description"), "actions"), action);

/** Returns the column with which a source compares the literal between these parts, or "". */
const findComparedPath = (before: string, after: string): string =>
  (/(?:^|[^\w.])([\w.]+) ?[=!]= ?$/.exec(before) ?? /^ ?[=!]= ?([\w.]+)/.exec(after))?.[1] ?? "";

export class ContractWords {
  /** The first of these versions that has a thing gives its label. */
  constructor(private readonly versions: unknown[]) {}

  table(name: string): string {
    return findLabel(this.#withTable(name), language.value, name) ?? inWords(name);
  }

  /** `path` is, for example, `fee` or `lines[].price`. */
  column(table: string, path: string): string {
    const steps = path.replaceAll("[]", "").split(".");
    const version = this.#withColumn(table, steps[0]);
    return steps
      .map((name, at) => {
        const key = [table, ...steps.slice(0, at + 1)].join(".");
        return findLabel(version, language.value, key) ?? inWords(name);
      })
      .join(": ");
  }

  choice(table: string, column: string, value: string): string {
    const key = `${table}.${column}=${value}`;
    return findLabel(this.#withColumn(table, column), language.value, key) ?? value;
  }

  action(name: string): string {
    const version = this.versions.find((one) => describedIn(one, name));
    return findLabel(version, language.value, name) ?? this.generatedAction(name) ?? inWords(name);
  }

  /** Returns undefined for an action that a developer has written. */
  generatedAction(name: string): string | undefined {
    const numbered = this.versions
      .flatMap((one) => entriesOf(memberOf(one, "collections")))
      .find(([table, entry]) => memberOf(entry, "number") && nameSkipAction(table) === name);
    if (numbered) return t.verbs.skip(this.table(numbered[0]));
    const action = this.versions.map((one) => describedIn(one, name)).find(Boolean);
    const verb = Object.entries(t.verbs).find(([one]) => one === memberOf(action, "verb"));
    return verb?.[1](this.table(textOf(memberOf(action, "collection"))));
  }

  /** Returns the schema of the plain value, which is empty if there is no such column. */
  schema(table: string, column: string): Schema {
    return Object(plainSchemaOf(listSchemas(this.#withColumn(table, column), table).get(column)));
  }

  /** Writes a formula or a condition of the source with labels and words. */
  expression(table: string, source: string): string {
    // After `sum(payments.amount`, names are those of payments up to the closing bracket.
    const scopes = [table];
    const words = t.plain;
    return source.replace(TOKENS, (token, at: number) => {
      if (token === "(") scopes.push(scopes.at(-1)!);
      if (token === ")" && scopes.length > 1) scopes.pop();
      if (token.startsWith('"')) {
        const path = findComparedPath(source.slice(0, at), source.slice(at + token.length));
        return this.#labelLiteral(scopes.at(-1)!, path.split("."), token);
      }
      const [, not, inner] = /^(!?)exists\((.*)\)$/.exec(token) ?? [];
      const steps = (inner ?? token).split(".");
      if (source[at - 1] === "(" && this.#isTable(scopes.at(-1)!, steps[0])) {
        const linked = steps.shift()!;
        scopes[scopes.length - 1] = linked;
        return [this.table(linked), ...this.#labelSteps(linked, steps)].join(".");
      }
      if (source[at + token.length] === "(" || !this.#withColumn(scopes.at(-1)!, steps[0]))
        return textOf(memberOf({...SIGNS, ...words.terms}, token)) || token;
      const label = this.#labelSteps(scopes.at(-1)!, steps).join(".");
      return inner ? (not ? words.isEmpty : words.isFilled)(label) : label;
    });
  }

  #isTable(scope: string, name: string): boolean {
    return !!this.#withTable(name) && !this.#withColumn(scope, name);
  }

  #labelSteps(table: string, [name, ...rest]: string[]): string[] {
    if (name === undefined) return [];
    return [this.column(table, name), ...this.#labelSteps(this.#targetOf(table, name), rest)];
  }

  #labelLiteral(table: string, [name, ...rest]: string[], literal: string): string {
    if (rest.length > 0) return this.#labelLiteral(this.#targetOf(table, name), rest, literal);
    const value = textsOf(this.schema(table, name).enum).find(
      (one) => JSON.stringify(one) === literal,
    );
    return value === undefined ? literal : JSON.stringify(this.choice(table, name, value));
  }

  #targetOf(table: string, column: string): string {
    return String(this.schema(table, column).format).split(":")[1] ?? "";
  }

  #withTable(name: string): unknown {
    return this.versions.find((one) => entryOf(one, name));
  }

  #withColumn(table: string, name: string): unknown {
    return this.versions.find((one) => listSchemas(one, table).has(name));
  }
}

export const findContract = (name: unknown): Contract | undefined =>
  contracts.value.find((one) => one.name === name);

/** Writes a formula or a check of a registered table with labels. */
export const labelExpression = (table: string, source: string): string =>
  new ContractWords([findContract(describeCollection(table).contract)]).expression(table, source);
