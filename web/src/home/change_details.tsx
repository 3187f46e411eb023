// SPDX-License-Identifier: Apache-2.0
// Says which record a recent change was about, and what it has changed there.
import type {RecordName} from "jotchain/types";
import type {VNode} from "preact";
import type {Difference} from "../records/differences";
import {compareVersions} from "../records/history";
import {isSignOff, listColumns} from "../registers/columns";
import {findTitles, showKey, showValue} from "../registers/titles";
import {describeAction} from "../state/descriptions";
import {mayReadAny} from "../state/network";
import {VALUES_ONLY, listVersions, readRecord} from "../state/records";
import {t} from "../texts";
import "../texts/en/forms";
import {showDirections} from "../texts/format";

const VERSIONS_MAX = 10;

/** Passers-by see Home, so of a private column it shows only a choice. */
function describeDifference({column, before, after}: Difference): string {
  const isShown = !column.target && (!column.isPrivate || column.choices);
  const [from, to] = [before, after].map((value) => (isShown ? showValue(column, value) : ""));
  const label = t.common.inSentence(column.label);
  if (!to) return t.records.changed(label);
  return from
    ? `${t.records.changed(label)} ${t.records.from} ${from} ${t.records.to} ${to}`
    : `${t.records.set(label)} ${to}`;
}

export async function describeChange(
  {collection, key}: RecordName,
  transaction: string,
  signal: AbortSignal,
): Promise<VNode> {
  // The node logs each read of a private history, so it is read only if something of it is shown.
  const hasPrivateChoice = listColumns(collection).some((one) => one.isPrivate && one.choices);
  const [row, {versions}] = await Promise.all([
    readRecord(collection, key, {...VALUES_ONLY, signal}),
    listVersions(collection, key, {
      limit: VERSIONS_MAX,
      signal,
      private: hasPrivateChoice && mayReadAny(collection),
    }),
  ]);
  const [title] = row ? await findTitles(collection, [row], signal) : [showKey(collection, key)];
  const index = versions.findIndex((version) => version.transaction === transaction);
  const [after, before] = [versions[index]?.value, versions[index + 1]?.value];
  const isErasure = versions[index]?.actions?.some(
    ({name}) => describeAction(name)?.verb === "erase",
  );
  const changes = (before && after && !isErasure ? compareVersions(collection, before, after) : [])
    .filter(({column}) => !isSignOff(column))
    .map(describeDifference);
  return (
    <>
      <bdi>{showDirections(title)}</bdi>
      {changes.length > 0 && `: ${showDirections(changes.join(", "))}`}
    </>
  );
}
