// SPDX-License-Identifier: Apache-2.0
// What an erasure of many records reaches, and why it leaves some.
import type {RecordName} from "jotchain/types";
import type {VNode} from "preact";
import {describeNeed} from "../../forms/missing_rights";
import {findFunction, mayCall} from "../../state/network";
import {t} from "../../texts";
import "../../texts/en/retiring";
import {formatList, formatNumber, labelOf} from "../../texts/format";
import {Note} from "../../ui/basics";
import {nameGenerated} from "../actions";

const NAMED_MAX = 20;

export type KeptRecord = RecordName & {refusal?: string};

export function RecordCounts({records}: {records: RecordName[]}): VNode {
  return (
    <ul class="sentences counts">
      {[...Map.groupBy(records, ({collection}) => collection)].map(([name, {length}]) => (
        <li key={name}>
          <bdi>{labelOf(name)}</bdi>: {t.erasing.records(length, formatNumber(length))}
        </li>
      ))}
    </ul>
  );
}

function explain({collection, refusal = ""}: KeptRecord): string {
  const erase = findFunction(nameGenerated(collection, "erase") ?? "");
  return erase?.roles.length && !mayCall(erase.name)
    ? describeNeed(t.erasing.task, erase.roles)
    : refusal;
}

export function nameRecords(records: RecordName[]): string {
  const names = records
    .slice(0, NAMED_MAX)
    .map(({collection, key}) => `${labelOf(collection)} ${key}`);
  const more = records.length - names.length;
  return formatList(more > 0 ? [...names, t.erasing.more(formatNumber(more))] : names);
}

/** There is one note for each cause. */
export const KeptRecords = ({title, records}: {title: string; records: KeptRecord[]}): VNode => (
  <>
    {[...Map.groupBy(records, explain)].map(([cause, group]) => (
      <Note key={cause} kind="warn" title={title}>
        {nameRecords(group)}
        {cause && `. ${cause}`}
      </Note>
    ))}
  </>
);
