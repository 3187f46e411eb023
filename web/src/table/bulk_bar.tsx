// SPDX-License-Identifier: Apache-2.0
// The actions for the ticked rows.
import type {VNode} from "preact";
import type {ListAdditions} from "../records/additions";
import {openBulkAction} from "../records/bulk";
import {reportFailure} from "../records/failure";
import {readMatches} from "../records/matches";
import {type Offer, listOffers, listStepOffers} from "../records/offers";
import {isDeclared} from "../state/descriptions";
import {hasDocuments, openDocuments} from "../state/documents";
import {me} from "../state/network";
import {VALUES_ONLY} from "../state/records";
import {t} from "../texts";
import "../texts/en_grid";
import "../texts/en_retiring";
import {formatNumber} from "../texts/format";
import {Button} from "../ui/basics";
import {Menu} from "../ui/menu";
import {showDialog} from "../widgets/sheet";
import {IssueTickedButton} from "./issue_button";
import {ListOutput} from "./list_output";
import {showWork} from "./work_status";
import type {Worksheet} from "./worksheet";

export const isOffered = ({offered}: ListAdditions, name: string): boolean =>
  offered?.includes(name) ?? true;

export function isAllTicked({rows, ticked: {value: ticked}}: Worksheet): boolean {
  const {total = 0, chunks} = rows.loaded.value ?? {};
  return (
    total > 0 &&
    ticked.size >= total &&
    [...chunks!.values()].every((chunk) => chunk.rows.every(({key}) => ticked.has(key)))
  );
}

/** It ticks the records that match now, so one that is added later is not changed unseen. */
export async function tickAll(sheet: Worksheet): Promise<void> {
  await showWork(sheet.collection, t.batches.reading, () =>
    readMatches(sheet.collection, {...sheet.list.options, ...VALUES_ONLY}),
  ).then(
    (rows) => (sheet.ticked.value = new Set(rows.map(({key}) => key))),
    reportFailure(t.grid.selectMatches),
  );
}

/** Returns nothing if some of the ticked records are not loaded. */
function listTicked({rows, ticked: {value: ticked}}: Worksheet): unknown[] | undefined {
  const loaded = [...(rows.loaded.value?.chunks.values() ?? [])]
    .flatMap((chunk) => chunk.rows)
    .filter(({key}) => ticked.has(key));
  return loaded.length < ticked.size ? undefined : loaded.map(({value}) => value);
}

const isDangerous = ({verb}: Offer): boolean => verb === "delete" || verb === "erase";

async function openErasure({collection, ticked}: Worksheet): Promise<void> {
  const keys = [...ticked.value];
  const {EraseTickedSheet} = await import("../records/erase_ticked");
  showDialog(
    <EraseTickedSheet {...{collection, keys}} onErased={() => (ticked.value = new Set())} />,
  );
}

export function BulkBar({sheet, added}: {sheet: Worksheet; added: ListAdditions}): VNode | null {
  const keys = [...sheet.ticked.value];
  if (!keys.length) return null;
  // A signer must see each record.
  const offers = listOffers(sheet.collection).filter(
    ({called, sign}) => !sign && isOffered(added, called.name),
  );
  const show = (offer: Offer): VNode => (
    <Button
      class={isDangerous(offer) ? "danger" : undefined}
      onClick={() =>
        showWork(sheet.collection, t.batches.reading, () =>
          openBulkAction(
            offer,
            sheet.collection,
            {key: keys},
            (refused) => (sheet.ticked.value = new Set(refused)),
          ),
        )
      }
    >
      {offer.label}
    </Button>
  );
  const total = sheet.rows.loaded.value?.total ?? 0;
  return (
    <div class="bulk">
      <p role="status">{t.table.selected(keys.length)}</p>
      {total > 0 && !isAllTicked(sheet) && (
        <Button class="quiet wide" onClick={() => tickAll(sheet)}>
          {t.grid.selectAll(formatNumber(total))}
        </Button>
      )}
      {added.bulk?.(keys)}
      {listStepOffers(sheet.collection, listTicked(sheet)).map(show)}
      {offers.filter((offer) => !isDangerous(offer)).map(show)}
      {hasDocuments(sheet.collection) && (
        <Button icon="print" onClick={() => openDocuments(sheet.collection, keys)}>
          {t.navigation.documents}
        </Button>
      )}
      <Menu label={t.grid.moreActions} icon="dots">
        <ListOutput list={{...sheet.list, options: {key: keys, sort: sheet.list.options.sort}}} />
        <IssueTickedButton table={sheet.collection} keys={keys} />
        {offers.filter(isDangerous).map(show)}
        {me.value && isDeclared(sheet.collection) && !added.offered && (
          <Button
            class="danger"
            onClick={() => openErasure(sheet).catch(reportFailure(t.erasing.withLinked))}
          >
            {t.erasing.withLinked}
          </Button>
        )}
      </Menu>
      <Button
        class="quiet"
        icon="close"
        label={t.table.selectNone}
        onClick={() => (sheet.ticked.value = new Set())}
      />
    </div>
  );
}
