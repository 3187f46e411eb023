// SPDX-License-Identifier: Apache-2.0
// Compares a plan with the ledger.  Its register can change before all sheets are imported.
import {useEffect} from "preact/hooks";
import {listFields} from "../../import/field";
import type {Options} from "../../import/preview";
import {parseAssignment} from "../../import/source";
import {readEndedChange} from "../../members/ended_changes";
import {findPresentName, isReplaced} from "../../registers/served_columns";
import {contracts} from "../../state/descriptions";
import {findFunction} from "../../state/network";
import {useQuery} from "../../state/query";
import {isClosed} from "../retiring/tables";
import type {Plan, PlannedSheet} from "./plan";

/** The name is not enough: another source with it could publish other columns. */
const isRegistered = (sourceId: string): boolean =>
  contracts.value.some((one) => one.source_id === sourceId && !one.retired);

/** A change that needs no further approval has no record. */
async function wasApplied(change: string): Promise<boolean> {
  const ended = await readEndedChange(change);
  return ended === null || ended?.end === "applied";
}

/** Returns whether the source of the plan is or was registered, and notes that in the plan. */
export function useRegistration(plan: Plan | undefined, onChange: (plan: Plan) => void): boolean {
  const isSuperseded = contracts.value.some(
    ({name, version, retired}) =>
      name === plan?.contract && (retired || version > (plan.version ?? 0)),
  );
  const change = isSuperseded ? plan?.change : undefined;
  const applied = useQuery(
    ["changes"],
    async () => (change && (await wasApplied(change)) ? change : ""),
    [change],
  ).data;
  const isDone =
    !!plan &&
    (!!plan.wasRegistered || (!!change && applied === change) || isRegistered(plan.sourceId));
  useEffect(() => {
    if (isDone && !plan.wasRegistered) onChange({...plan, wasRegistered: true});
  }, [isDone]);
  return isDone;
}

/** Returns the planned options with the present names of the columns. */
export function followRenames({collection, options}: PlannedSheet): Options {
  const follow = (texts?: string[]): string[] | undefined =>
    texts?.map((text) =>
      text.replace(
        /record\.(\w+)$/,
        (_, old: string) => `record.${findPresentName(collection, old)}`,
      ),
    );
  const {maps, round, empty_misfits} = options;
  return {
    ...options,
    maps: follow(maps),
    round: follow(round),
    empty_misfits: follow(empty_misfits),
  };
}

/** Says why the sheet can no longer be imported as planned.  New names and columns do no harm. */
export function findTableChange(sheet: PlannedSheet): "retired" | "changed" | undefined {
  const called = findFunction(sheet.action);
  if (!called || isClosed(sheet.collection)) return "retired";
  const fields = listFields(called);
  const fits = (followRenames(sheet).maps ?? []).map(parseAssignment).every(([[column], path]) => {
    const field = fields.find((one) => one.path === path);
    if (!field) return !path;
    const wouldPublish = !field.isPrivate && sheet.privateColumns?.includes(column);
    return !wouldPublish && !isReplaced(sheet.collection, field.steps[1]);
  });
  return fits ? undefined : "changed";
}
