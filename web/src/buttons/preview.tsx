// SPDX-License-Identifier: Apache-2.0
// Shows the plan of a run: the old and the new values, the new records with the ones before
// them, and what is left out.
import type {DesignValue} from "jotchain/api";
import type {VNode} from "preact";
import {ValueOrEmpty, isSame} from "../records/differences";
import {type Column, findOrMakeColumn, listColumns} from "../registers/columns";
import {scopeOfCollection} from "../registers/scope";
import {memberOf} from "../state/descriptions";
import {singularOf} from "../state/labels";
import {t} from "../texts";
import {listAllColumns} from "./condition";
import {describeCause} from "./formulas";
import type {LastRow} from "./last_rows";
import type {Job, LeftOut, Plan, Planned} from "./plan";

const describeColumn = (table: string, column: string): Column =>
  findOrMakeColumn(listColumns(table), scopeOfCollection(table), [column]);

const Replacement = ({before, after}: {before: VNode; after: VNode}): VNode => (
  <>
    <del>{before}</del>
    {" → "}
    <ins>{after}</ins>
  </>
);

function Edit({column, planned}: {column: Column; planned: Planned}): VNode {
  const [before, after] = [memberOf(planned.shown, column.name), planned.edits.get(column.name)];
  if (isSame(before, after)) return <ValueOrEmpty column={column} value={after} />;
  const show = (value: unknown): VNode => <ValueOrEmpty {...{column, value}} />;
  return <Replacement before={show(before)} after={show(after)} />;
}

function DerivedEdit({column, planned}: {column: Column; planned: Planned}): VNode | null {
  const change = planned.derived?.[column.name];
  const show = ({value, cause}: DesignValue): VNode =>
    cause ? (
      <i>{describeCause(cause)}</i>
    ) : (
      <ValueOrEmpty column={column} value={value ?? undefined} />
    );
  return change ? <Replacement before={show(change.before)} after={show(change.after)} /> : null;
}

const NewestRow = ({row}: {row?: LastRow}): VNode | null =>
  row ? (
    <div class="under">
      {t.buttons.newest} <bdi>{row.title}</bdi>, {row.label ?? t.buttons.savedOn} {row.day}
    </div>
  ) : null;

const NewRecord = ({columns, cells}: {columns: Column[]; cells: Map<string, unknown>}): VNode => (
  <>
    {cells.size === 0 && t.common.yes}
    {columns
      .filter(({name}) => cells.has(name))
      .map((column) => (
        <div>
          {column.label}: <ValueOrEmpty column={column} value={cells.get(column.name)} />
        </div>
      ))}
  </>
);

export function Changes({job: {table, steps}, plan}: {job: Job; plan: Plan}): VNode {
  const all = plan.planned;
  const derived = listAllColumns(table).filter(({name}) =>
    all.some((one) => one.derived && Object.hasOwn(one.derived, name)),
  );
  const edited = steps.set.map(({column: columnName}) => describeColumn(table, columnName));
  const linked = steps.add.map((one) => listColumns(one.table));
  return (
    <div class="scroller" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th>{singularOf(table)}</th>
            {[...edited, ...derived].map(({label}) => (
              <th>{label}</th>
            ))}
            {steps.add.map((one) => (
              <th>{t.buttons.newRecord(singularOf(one.table))}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {all.map((planned) => (
            <tr key={planned.key}>
              <td>
                <bdi>{planned.title}</bdi>
              </td>
              {edited.map((column) => (
                <td>
                  <Edit {...{column, planned}} />
                </td>
              ))}
              {derived.map((column) => (
                <td>
                  <DerivedEdit {...{column, planned}} />
                </td>
              ))}
              {linked.map((columns, at) => (
                <td>
                  <NewRecord columns={columns} cells={planned.added[at]} />
                  <NewestRow row={plan.lastRows[at].get(planned.key)} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export const Reasons = ({title, all}: {title: string; all: LeftOut[]}): VNode | null =>
  all.length === 0 ? null : (
    <section>
      <h2>{title}</h2>
      <dl class="reasons scroller" tabIndex={0}>
        {all.map((one) => (
          <>
            <dt>
              <bdi>{one.title}</bdi>
            </dt>
            <dd>{one.why}</dd>
          </>
        ))}
      </dl>
    </section>
  );
