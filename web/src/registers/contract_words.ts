// SPDX-License-Identifier: Apache-2.0
// Finds the labels for the names in a contract, also in one that is only proposed.
import type {
  Register,
  RegisterAction,
  RegisterColumn,
  RegisterTable,
  RegisterType,
} from "jotchain/api";
import {
  describeCollection,
  findContract,
  findTable,
  memberOf,
  nameSkipAction,
  textOf,
  textsOf,
} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/columns";
import {inWords} from "../texts/format";
import {findChoice, findColumnIn} from "./served_columns";
import {UNKNOWN_TYPE} from "./served_types";

const TOKENS = /"(?:[^"\\]|\\.)*"|!?exists\([\w.]+\)|[A-Za-z_][\w.]*|&&|\|\||[=!<>]=|[()]/g;
const SIGNS = {"==": "=", "!=": "≠", "<=": "≤", ">=": "≥"};

/** Returns the column with which a source compares the literal between these parts, or "". */
const findComparedPath = (before: string, after: string): string =>
  (/(?:^|[^\w.])([\w.]+) ?[=!]= ?$/.exec(before) ?? /^ ?[=!]= ?([\w.]+)/.exec(after))?.[1] ?? "";

export class ContractWords {
  /** The first of these versions that has a thing gives its label. */
  constructor(private readonly versions: (Register | undefined)[]) {}

  table(name: string): string {
    return this.#findTable(name)?.label || inWords(name);
  }

  /** `path` is, for example, `fee` or `lines[].price`. */
  column(table: string, path: string): string {
    const steps = path.replaceAll("[]", "").split(".");
    const version = this.#withColumn(table, steps[0]);
    return steps
      .map(
        (name, at) =>
          findColumnIn(version, steps.slice(0, at + 1).join("."))?.label || inWords(name),
      )
      .join(": ");
  }

  /** `path` can follow references, as `holder.name` does. */
  linkedColumn(table: string, path: string): string {
    return this.#labelSteps(table, path.split(".")).join(" → ");
  }

  choice(table: string, column: string, value: string): string {
    return findChoice(this.#findColumn(table, column), value)?.label || value;
  }

  action(name: string): string {
    return this.#findAction(name)?.label || (this.generatedAction(name) ?? inWords(name));
  }

  /** Returns undefined for an action that a developer has written. */
  generatedAction(name: string): string | undefined {
    const numbered = this.versions
      .flatMap((one) => one?.tables ?? [])
      .find((table) => table.number_pattern !== undefined && nameSkipAction(table.name) === name);
    if (numbered) return t.verbs.skip(this.table(numbered.name));
    const action = this.#findAction(name);
    if (action && action.verb !== "written") return t.verbs[action.verb](this.table(action.table));
  }

  type(table: string, column: string): RegisterType {
    return this.#findColumn(table, column)?.type ?? UNKNOWN_TYPE;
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
    return !!this.#findTable(name) && !this.#withColumn(scope, name);
  }

  #labelSteps(table: string, [name, ...rest]: string[]): string[] {
    if (name === undefined) return [];
    return [this.column(table, name), ...this.#labelSteps(this.#targetOf(table, name), rest)];
  }

  #labelLiteral(table: string, [name, ...rest]: string[], literal: string): string {
    if (rest.length > 0) return this.#labelLiteral(this.#targetOf(table, name), rest, literal);
    const value = textsOf(this.type(table, name).choices).find(
      (one) => JSON.stringify(one) === literal,
    );
    return value === undefined ? literal : JSON.stringify(this.choice(table, name, value));
  }

  #targetOf(table: string, column: string): string {
    return this.type(table, column).target ?? "";
  }

  #findTable(name: string): RegisterTable | undefined {
    return this.versions.map((one) => findTable(one, name)).find(Boolean);
  }

  #findAction(name: string): RegisterAction | undefined {
    return this.versions.flatMap((one) => one?.actions ?? []).find((one) => one.name === name);
  }

  /** Returns the first version of the table that has the column. */
  #withColumn(table: string, name: string): RegisterTable | undefined {
    return this.versions
      .map((one) => findTable(one, table))
      .find((one) => one?.columns.some((column) => column.name === name));
  }

  #findColumn(table: string, name: string): RegisterColumn | undefined {
    return findColumnIn(this.#withColumn(table, name), name);
  }
}

/** Writes a formula or a check of a registered table with labels. */
export const labelExpression = (table: string, source: string): string =>
  new ContractWords([findContract(describeCollection(table).contract)]).expression(table, source);
