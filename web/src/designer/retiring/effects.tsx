// SPDX-License-Identifier: Apache-2.0
// What a retirement erases, and what it cannot take out of the ledger.
import type {JSX} from "preact";
import {useEffect} from "preact/hooks";
import {RecordCounts} from "../../records/erasure/erasure_summary";
import {deletionDay} from "../../records/history";
import {describeCollection, findContract, savedViews} from "../../state/descriptions";
import {notify} from "../../state/events";
import {waitingForms} from "../../state/inbox";
import {linkTo} from "../../state/router";
import {t} from "../../texts";
import {formatList, formatNumber, labelOf, labelOfView} from "../../texts/format";
import {Note} from "../../ui/basics";
import {listDeclaredColumns} from "../columns";
import type {Unerased} from "./unerased";

const listPublicLabels = (table: string): string[] =>
  listDeclaredColumns(table)
    .filter(({isPrivate, isDerived}) => !isPrivate && !isDerived)
    .map(({label}) => label);

/** Returns the titles of the published views and the forms of a table. */
function listOffers(table: string): string[] {
  const {forms = []} = findContract(describeCollection(table).contract) ?? {};
  const views = savedViews.value.filter(({published}) => published.length > 0);
  return [...views, ...forms]
    .filter((one) => one.table === table)
    .map(({name}) => labelOfView(name));
}

/** The answers of an entry are in no record, so no retirement erases them. */
export function WaitingEntries({tables}: {tables: string[]}): JSX.Element | null {
  useEffect(() => notify([":inbox-count"]), []);
  const forms = waitingForms.value.filter(({collection}) => tables.includes(collection));
  const count = forms.reduce((sum, form) => sum + form.count, 0);
  if (count === 0) return null;
  return (
    <Note kind="warn" title={t.retiring.entriesWait(count, formatNumber(count))}>
      {t.retiring.rejectEntries}{" "}
      <a href={tables.length === 1 ? linkTo("inbox", tables[0]) : "#inbox"}>{t.navigation.inbox}</a>
    </Note>
  );
}

export function Effects({tables, records}: {tables: string[]; records: Unerased[]}): JSX.Element {
  const words = t.retiring;
  const offers = tables.flatMap(listOffers);
  return (
    <>
      {offers.length > 0 && <Note kind="warn" title={words.offersEnd(formatList(offers))} />}
      <WaitingEntries tables={tables} />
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
