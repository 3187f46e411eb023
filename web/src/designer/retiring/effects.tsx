// SPDX-License-Identifier: Apache-2.0
// What a retirement erases, and what it cannot take out of the ledger.
import type {JSX} from "preact";
import {RecordCounts} from "../../records/erasure_summary";
import {deletionDay} from "../../records/history";
import {t} from "../../texts";
import {formatList, labelOf} from "../../texts/format";
import {listColumns} from "../columns";
import type {Unerased} from "./steps";

const listPublicLabels = (table: string): string[] =>
  listColumns(table)
    .filter(({isPrivate, isDerived}) => !isPrivate && !isDerived)
    .map(({label}) => label);

export function Effects({tables, records}: {tables: string[]; records: Unerased[]}): JSX.Element {
  const words = t.retiring;
  return (
    <>
      <section>
        <h2>{words.whatGoes}</h2>
        <p>
          {records.length > 0
            ? words.valuesGo(deletionDay(Date.now() / 1000))
            : t.erasing.nothingLeft}
        </p>
        <RecordCounts records={records} />
      </section>
      <section>
        <h2>{words.whatStays}</h2>
        <ul class="sentences">
          {tables.map((table) => (
            <li key={table} dir="auto">
              {words.publicStay(labelOf(table), formatList(listPublicLabels(table)))}
            </li>
          ))}
          {words.othersStay.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
        <p class="under">{t.records.copiesStay}</p>
      </section>
    </>
  );
}
