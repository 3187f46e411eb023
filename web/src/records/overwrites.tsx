// SPDX-License-Identifier: Apache-2.0
// A transaction cannot say which version of a record it is meant for.  So it can replace a change
// that the user has never seen, and only the history shows this afterwards.
import {isTemporary} from "jotchain/errors";
import {sleep} from "jotchain/time";
import type {RecordName} from "jotchain/types";
import {isFromThisTab} from "../state/change_list";
import type {Change} from "../state/changes";
import {waitUntil} from "../state/wait_until";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/forms";
import {DifferencesInWords, findDifferences, isContent, isSame, membersOf} from "./differences";
import {readVersions} from "./history";

/** `value` is what the user has seen.  It is undefined if the record did not exist. */
export type SeenRecord = RecordName & {value: unknown};

const RETRY_SECONDS = 3;

async function describeOverwrites(change: Change, {collection, key, value}: SeenRecord) {
  const versions = await readVersions(collection, key, 100);
  const index = versions.findIndex(({transaction}) => transaction === change.accepted.value?.id);
  const [own, ...older] = versions.slice(index);
  if (index < 0 || !older.length) return [];
  const seen = membersOf(value);
  return findDifferences(older[0].value, own.value).filter(isContent).flatMap((difference) => {
    const {name, before} = difference;
    const author = older.find(({changed}) => changed.includes(name)) ?? older[0];
    if (isSame(seen.get(name), before) || isFromThisTab(author)) return [];
    return {
      title: t.records.overwritten(author.name ?? t.records.theNetwork, key),
      details: <>{t.records.yourSaving} <DifferencesInWords differences={[difference]}/>.</>,
      link: linkToRecord(collection, key),
    };
  });
}

async function checkHistory(change: Change, records: SeenRecord[]): Promise<void> {
  try {
    const warnings = [];
    for (const record of records) warnings.push(...await describeOverwrites(change, record));
    change.warnings.value = warnings;
  } catch (error) {
    if (isTemporary(error)) await sleep(RETRY_SECONDS).then(() => checkHistory(change, records));
  }
}

/** Warns the user if the change has replaced what somebody else saved just before. */
export async function watchOverwrites(change: Change, records: SeenRecord[]) {
  if (!await change.waitUntilSaved()) return;
  const block = change.transaction?.block;
  await checkHistory(change, records);
  await waitUntil(() => !change.isOpen);
  // Another chain can have put the transactions in another order.
  if (change.transaction?.block !== block) await checkHistory(change, records);
}
