// SPDX-License-Identifier: Apache-2.0
// Shows the plan of a run: the old and the new values, the new records with the ones before
// them, and what is left out.
import type {DesignValue} from "jotchain/api";
import type {VNode} from "preact";
import {ValueOrEmpty, isSame} from "../records/differences";
import {type Member, findMember, listMembers} from "../registers/members";
import {scopeOfCollection} from "../registers/scope";
import {memberOf} from "../state/descriptions";
import {singularOf} from "../state/labels";
import {t} from "../texts";
import {listAllMembers} from "./condition";
import {describeCause} from "./formulas";
import type {LastRow} from "./last_rows";
import type {Job, LeftOut, Plan, Planned} from "./plan";

const describeColumn = (table: string, column: string): Member =>
  findMember(listMembers(table), scopeOfCollection(table), [column]);

const Replacement = ({before, after}: {before: VNode; after: VNode}): VNode => (
  <>
    <del>{before}</del>
    {" → "}
    <ins>{after}</ins>
  </>
);

function Edit({member, planned}: {member: Member; planned: Planned}): VNode {
  const [before, after] = [memberOf(planned.shown, member.name), planned.edits.get(member.name)];
  if (isSame(before, after)) return <ValueOrEmpty member={member} value={after} />;
  const show = (value: unknown): VNode => <ValueOrEmpty {...{member, value}} />;
  return <Replacement before={show(before)} after={show(after)} />;
}

function DerivedEdit({member, planned}: {member: Member; planned: Planned}): VNode | null {
  const change = planned.derived?.[member.name];
  const show = ({value, cause}: DesignValue): VNode =>
    cause ? (
      <i>{describeCause(cause)}</i>
    ) : (
      <ValueOrEmpty member={member} value={value ?? undefined} />
    );
  return change ? <Replacement before={show(change.before)} after={show(change.after)} /> : null;
}

const NewestRow = ({row}: {row?: LastRow}): VNode | null =>
  row ? (
    <div class="under">
      {t.buttons.newest} <bdi>{row.title}</bdi>, {row.label ?? t.buttons.savedOn} {row.day}
    </div>
  ) : null;

const NewRecord = ({members, cells}: {members: Member[]; cells: Map<string, unknown>}): VNode => (
  <>
    {cells.size === 0 && t.common.yes}
    {members
      .filter(({name}) => cells.has(name))
      .map((member) => (
        <div>
          {member.label}: <ValueOrEmpty member={member} value={cells.get(member.name)} />
        </div>
      ))}
  </>
);

export function Changes({job: {table, steps}, plan}: {job: Job; plan: Plan}): VNode {
  const all = plan.planned;
  const derived = listAllMembers(table).filter(({name}) =>
    all.some((one) => one.derived && Object.hasOwn(one.derived, name)),
  );
  const edited = steps.set.map(({column}) => describeColumn(table, column));
  const linked = steps.add.map((one) => listMembers(one.table));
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
              {edited.map((member) => (
                <td>
                  <Edit {...{member, planned}} />
                </td>
              ))}
              {derived.map((member) => (
                <td>
                  <DerivedEdit {...{member, planned}} />
                </td>
              ))}
              {linked.map((members, at) => (
                <td>
                  <NewRecord members={members} cells={planned.added[at]} />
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
