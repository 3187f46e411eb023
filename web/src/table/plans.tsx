// SPDX-License-Identifier: Apache-2.0
// Writes to several records that the grid makes itself: for a range of cells, and for an undo.
import type {Action} from "jotchain/types";
import type {VNode} from "preact";
import {awaitRefusals, saveEach} from "../bulk/save_each";
import {explainFixedColumn} from "../forms/missing_rights";
import {describeFailure} from "../forms/refusals";
import {findUpdate, makeUpdate, warnOfFormerReaders} from "../forms/revisions";
import {mayChange} from "../registers/rights";
import {showKey} from "../registers/titles";
import {findFunction} from "../state/network";
import {linkToList} from "../state/router";
import {t} from "../texts";
import "../texts/en/grid";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {confirmWrite, warnOfSignOffs} from "./confirm";
import type {GridWork} from "./work_status";

export type Plan = {actions: Action[]; warnings: string[]};
/** A record with digests, and the same with the private values that the user may read. */
export type BothForms = {stored: unknown; shown: unknown};

const REPORTED_MAX = 100;

export function planUpdate(
  collection: string,
  {stored, shown}: BothForms,
  edits: Map<string, unknown>,
): Plan {
  const called = findUpdate(collection);
  const fixed = [...edits.keys()].find((name) => !mayChange(collection, name));
  if (!called)
    throw new Error(fixed ? explainFixedColumn(collection, fixed) : t.grid.readOnly.roles);
  return {
    actions: [makeUpdate(called, stored, edits, {shown})],
    warnings: [warnOfSignOffs(collection, stored), warnOfFormerReaders(collection, stored, edits)],
  };
}

function reportRefusals(
  collection: string,
  title: string,
  refusals: Map<string, string>,
  advice?: VNode,
): void {
  showDialog(
    <Sheet title={title}>
      <Note kind="warn" title={t.grid.notChanged(refusals.size)} />
      {advice}
      <dl class="reasons after" tabIndex={0}>
        {[...refusals].slice(0, REPORTED_MAX).map(([key, refusal]) => (
          <>
            <dt>
              <bdi>{showKey(collection, key)}</bdi>
            </dt>
            <dd>{refusal}</dd>
          </>
        ))}
      </dl>
      {refusals.size > REPORTED_MAX && <p>{t.register.andMore(refusals.size - REPORTED_MAX)}</p>}
    </Sheet>,
  );
}

/**
 * Makes a plan for each key, and saves them.  It reports those that throw or are refused, with
 * `advice`.  Returns nothing if the user has cancelled.
 */
export async function savePlans(
  {collection, title, monitor}: GridWork,
  keys: string[],
  makePlan: (key: string) => Promise<Plan>,
  advice?: VNode,
): Promise<{saved: string[]; refused: string[]} | undefined> {
  const plans = new Map<string, Plan>();
  const refusals = new Map<string, string>();
  for (const key of keys) {
    await makePlan(key).then(
      (plan) => plan.actions.length > 0 && plans.set(key, plan),
      (error: unknown) => refusals.set(key, describeFailure(error)),
    );
  }
  const all = [...plans.values()];
  const functions = [
    ...new Set(all.flatMap(({actions}) => actions.map(({action}) => action))),
  ].flatMap((name) => findFunction(name) ?? []);
  const addReason = await confirmWrite({
    title,
    functions,
    warnings: all.flatMap(({warnings}) => warnings),
  });
  if (!addReason) return undefined;
  const outcomes = await saveEach(
    collection,
    new Map([...plans].map(([key, {actions}]) => [key, actions.map(addReason)])),
    () => ({title, link: linkToList(collection)}),
    {seen: functions, monitor},
  );
  for (const [key, refusal] of await awaitRefusals(outcomes)) refusals.set(key, refusal);
  if (refusals.size > 0) reportRefusals(collection, title, refusals, advice);
  return {
    saved: [...plans.keys()].filter((key) => !refusals.has(key)),
    refused: [...refusals.keys()],
  };
}
