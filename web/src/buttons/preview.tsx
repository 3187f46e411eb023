// SPDX-License-Identifier: Apache-2.0
// Shows the plan of a run: the old and the new values, the new records, and what is left out.
import type {VNode} from "preact";
import {ValueOrEmpty, isSame} from "../records/differences";
import {type Member, findMember, listMembers} from "../registers/members";
import {scopeOfCollection} from "../registers/scope";
import {memberOf} from "../state/descriptions";
import {singularOf} from "../state/labels";
import {t} from "../texts";
import type {Job, LeftOut, Planned} from "./plan";

const describeColumn = (table: string, column: string): Member =>
  findMember(listMembers(table), scopeOfCollection(table), [column]);

function Edit({member, planned}: {member: Member; planned: Planned}): VNode {
  const [before, after] = [memberOf(planned.shown, member.name), planned.edits.get(member.name)];
  if (isSame(before, after)) return <ValueOrEmpty member={member} value={after} />;
  return (
    <>
      <del>
        <ValueOrEmpty member={member} value={before} />
      </del>
      {" → "}
      <ins>
        <ValueOrEmpty member={member} value={after} />
      </ins>
    </>
  );
}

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

export function Changes({job: {table, steps}, all}: {job: Job; all: Planned[]}): VNode {
  const edited = steps.set.map(({column}) => describeColumn(table, column));
  const linked = steps.add.map((one) => listMembers(one.table));
  return (
    <div class="scroller" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th>{singularOf(table)}</th>
            {edited.map(({label}) => (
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
              {linked.map((members, at) => (
                <td>
                  <NewRecord members={members} cells={planned.added[at]} />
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
