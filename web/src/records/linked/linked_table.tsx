// SPDX-License-Identifier: Apache-2.0
// A few rows of a table, each with the buttons of its steps and of the actions that take it.
import type {RecordName} from "jotchain/types";
import type {VNode} from "preact";
import {describeRefusal, isAboutOwner} from "../../forms/refusals";
import {makeTitle} from "../../registers/titles";
import {narrowToRecord} from "../../registers/topics";
import {me} from "../../state/network";
import {useQuery} from "../../state/query";
import {readRecords} from "../../state/records";
import {t} from "../../texts";
import "../../texts/en/register";
import {Button} from "../../ui/basics";
import {FittedTable} from "../../ui/fitted_table";
import {openActionOn} from "../action_sheets";
import type {GridColumn, TitledRow} from "../columns";
import {
  type Offer,
  type StoredRecord,
  findRefusal,
  identifyOffer,
  isRare,
  listOffers,
  listPickOffers,
  listStepOffers,
} from "../offers";

/** The rows refer to `parent`. */
type Props = {parent: RecordName; collection: string; rows: TitledRow[]; columns: GridColumn[]};
type RowOffer = Offer & {row: string; record: StoredRecord};

/** Corrections, sign-offs and deletions stay on the page of the row, which shows all its values. */
const listRowOffers = (collection: string, records?: unknown[]): Offer[] => [
  ...listStepOffers(collection, records),
  ...listOffers(collection).filter((offer) => !offer.verb && !isRare(offer)),
];

/** Returns what the user's roles allow with the rows of a table that refer to a record of `parent`. */
export const listLinkedOffers = (parent: string, collection: string): Offer[] => [
  ...listRowOffers(collection),
  ...listPickOffers(parent, collection),
];

/** The dry runs take turns, so that they leave the browser's connections to the rest of the page. */
async function readOffers(props: Props, signal: AbortSignal): Promise<RowOffer[]> {
  const {parent, collection, rows} = props;
  const stored = await readRecords(
    collection,
    rows.map(({key}) => key),
    {private: false, signal},
  );
  const offers: RowOffer[] = [];
  for (const {key, value} of stored.values()) {
    const picks = listPickOffers(parent.collection, collection, value);
    for (const offer of [...listRowOffers(collection, [value]), ...picks]) {
      const record = offer.picked ? {stored: {}, ...parent} : {collection, key, stored: value};
      const refusal = await findRefusal(offer, record, signal).catch(() => undefined);
      offers.push({...offer, row: key, record, refusal});
    }
  }
  return offers;
}

/** Says why no row has the button of an action.  Rows that can be picked exist only for that. */
function explainMissing(all: RowOffer[]): string[] {
  const offers = all.some(({picked}) => picked) ? all.filter(({picked}) => picked) : all;
  const usable = new Set(offers.filter(({refusal}) => !refusal).map(identifyOffer));
  const sentences = offers
    .filter((offer) => !usable.has(identifyOffer(offer)) && !isAboutOwner(offer.refusal))
    .map(({label, refusal}) => `${label}: ${describeRefusal(refusal!)}`);
  return [...new Set(sentences)];
}

export function LinkedTable(props: Props): VNode {
  const {collection, rows, columns} = props;
  const possible = listLinkedOffers(props.parent.collection, collection);
  const {data: offers = [], isLoading} = useQuery(
    narrowToRecord(
      possible.flatMap(({called}) => called.collections),
      props.parent.collection,
      props.parent.key,
    ),
    async (signal) => (possible.length > 0 ? readOffers(props, signal) : []),
    [
      rows.map(({key}) => key),
      possible.map((one) => [identifyOffer(one), one.called.version]),
      me.value?.roles,
    ],
  );
  const usable = offers.filter(({refusal}) => !refusal);
  const refusals = explainMissing(offers);
  function makeButtons({key, value, titles}: TitledRow): VNode[] {
    const title = makeTitle(collection, key, value, titles);
    return usable
      .filter(({row}) => row === key)
      .map((offer) => (
        <Button
          key={identifyOffer(offer)}
          label={`${offer.label}: ${title}`}
          onClick={() => openActionOn(offer, {...offer.record, title})}
        >
          {offer.label}
        </Button>
      ));
  }
  const buttons = {title: t.register.rowActions, class: "row-actions unprinted", cell: makeButtons};
  return (
    <div class="linked" aria-busy={isLoading}>
      <FittedTable rows={rows} columns={usable.length > 0 ? [...columns, buttons] : columns} />
      {refusals.length > 0 && (
        <details class="unprinted">
          <summary>{t.register.unavailable}</summary>
          {refusals.map((sentence) => (
            <p key={sentence} class="under after">
              <bdi>{sentence}</bdi>
            </p>
          ))}
        </details>
      )}
    </div>
  );
}
