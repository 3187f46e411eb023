// SPDX-License-Identifier: Apache-2.0
import type {Action, LedgerFunction} from "jotchain/types";
import {findFunction} from "../state/network";
import type {Columns} from "./columns";
import {
  type Difference, compareRecords, describesRecord, isEqual, isUnreadable, valuesOf,
} from "./comparison";
import {type Effect, dryRun} from "./dry_run";
import {findRestoredValue, findUndoneCorrection} from "./old_files";
import type {Finding} from "./row";

/** Returns update_X for register_X and the like, if it has the same fields. */
function findCorrection({name, params}: LedgerFunction) {
  const other = name.replace(/^(add|create|generate|issue|register)_/, "update_");
  return other !== name && isEqual(findFunction(other)?.params, params) ? other : undefined;
}

/** Returns the change of the record that the row describes, and not that of a counter. */
const findOwnChange = ({action}: Finding, {changes}: Effect) =>
  changes.find(({key, after}) => describesRecord(valuesOf(action), key, after));

/** Decides with dry runs whether rows are new, corrected, unchanged or faulty. */
export class RowChecker {
  #correction?: string;
  #isCumulative?: boolean;

  constructor(private columns: Columns) {
    this.#correction = findCorrection(columns.target);
  }

  /** Checks about as many rows as fit into a transaction. */
  async check(rows: Finding[]) {
    const {name} = this.columns.target;
    let refused = await this.#tryFunction(rows, name);
    const hasApplied = refused.length < rows.length;
    if (this.#correction) refused = await this.#tryFunction(refused, this.#correction);
    for (const row of refused) row.action.action = name;
    if (hasApplied) await this.#findRecordsOfRefused(refused);
  }

  #run(rows: {action: Action}[]) {
    return dryRun(this.columns.target.params, rows.map(({action}) => action));
  }

  /** Returns the rows that the function refuses. */
  async #tryFunction(rows: Finding[], name: string) {
    for (const row of rows) row.action.action = name;
    let effects = await this.#run(rows);
    const completed = rows.filter((row, index) =>
      this.columns.keepOtherValues(findOwnChange(row, effects[index])?.before, row.action));
    if (completed.length > 0) effects = await this.#run(rows);
    for (const [index, row] of rows.entries()) {
      const {refusal} = effects[index];
      const reasons = new Set([row.fault?.text ?? refusal, refusal]);
      row.fault = refusal ? {text: [...reasons].join(" ")} : undefined;
      row.status = refusal ? "faulty" : await this.#classify(row, effects[index]);
    }
    return rows.filter(({fault}) => fault);
  }

  async #classify(row: Finding, effect: Effect) {
    row.cost = effect.cost;
    row.risk = findRestoredValue(effect.changes);
    // A function without collections is called for its events.
    if (this.columns.target.collections.length === 0) return "new";
    if (effect.changes.length === 0) return "unchanged";
    const isCorrection = row.action.action === this.#correction;
    if (!isCorrection && await this.#changesWithEachCall(row)) return "new";
    const own = row.record = findOwnChange(row, effect);
    const values = valuesOf(row.action);
    if (own?.before !== undefined) {
      const differences = compareRecords(own.before, own.after, values);
      row.onlyAssigns = differences.some(({before}) => !isUnreadable(before)) &&
        !describesRecord(values, own.key, own.before);
      row.risk ??= await findUndoneCorrection(own, differences.filter(this.#isOfField, this));
    }
    // A correction may also write a log, which is no reason to send it.
    const changes = isCorrection && own ? [own] : effect.changes;
    if (changes.some(({before}) => before === undefined)) return "new";
    row.differences = changes.flatMap(({before, after}) => compareRecords(before, after, values));
    return row.differences.length > 0 ? "corrected" : "unchanged";
  }

  /** Returns false for what the contract writes by itself, such as a counter or an erasure. */
  #isOfField({member, after}: Difference) {
    if (member === "value") return after !== undefined && !isEqual(after, []);
    return this.columns.fields.some(({steps}) => steps.includes(member));
  }

  /** A function that adds to a sum does so.  Several rows may then write the same record. */
  async #changesWithEachCall(row: Finding) {
    return this.#isCumulative ??=
      (await this.#run([row, row]))[1].changes.some(({before, after}) => !isEqual(before, after));
  }

  /**
   * A row may have been refused only because an earlier one creates the same record.  A dry run
   * without the earlier rows shows which record that is.
   */
  async #findRecordsOfRefused(rows: Finding[]) {
    const effects = await this.#run(rows);
    for (const [index, row] of rows.entries()) row.record = findOwnChange(row, effects[index]);
    const refused = rows.filter((_, index) => effects[index].refusal);
    if (refused.length < rows.length) await this.#findRecordsOfRefused(refused);
  }
}
