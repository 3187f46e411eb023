// SPDX-License-Identifier: Apache-2.0
// The actions for the ticked rows.
import type {VNode} from "preact";
import {TickedButtons} from "../buttons/offers";
import {openBulkAction} from "../records/bulk";
import {reportFailure} from "../records/failure";
import {readMatches} from "../records/matches";
import {type Offer, listOffers, listStepOffers} from "../records/offers";
import {type TickedAction, TickedButton, type TickedRows} from "../records/ticked";
import {findCertificateKind} from "../state/certificates";
import {isDeclared} from "../state/descriptions";
import {hasDocuments, openDocuments} from "../state/documents";
import {mayCall, me} from "../state/network";
import {VALUES_ONLY} from "../state/records";
import {t} from "../texts";
import "../texts/en/register";
import "../texts/en/grid";
import "../texts/en/retiring";
import {formatNumber} from "../texts/format";
import {Button} from "../ui/basics";
import {Menu} from "../ui/menu";
import {showDialog} from "../widgets/dialog";
import {readGroups} from "./groups";
import {listTickedOutputs} from "./list_output";
import {showWork} from "./work_status";
import type {Worksheet} from "./worksheet";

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

async function openErasure({collection, ticked}: Worksheet, keys: string[]): Promise<void> {
  const {EraseTickedSheet} = await import("../records/erasure/erase_ticked");
  showDialog(
    <EraseTickedSheet {...{collection, keys}} onErased={() => (ticked.value = new Set())} />,
  );
}

/** Loads the code of certificates only when the action runs. */
function findIssuing(collection: string): TickedAction | undefined {
  const kind = findCertificateKind(collection);
  if (!kind || !mayCall(kind.actions.issue)) return undefined;
  const run = async (keys: string[]): Promise<void> =>
    (await import("../certificates/issue_ticked")).showIssueSheet(collection, keys);
  return {label: t.grid.issueCertificates, icon: "paper", run};
}

/** Returns the actions of the bar, and those of its menu. */
function listActions(sheet: Worksheet): TickedAction[][] {
  const {collection, ticked} = sheet;
  // A signer must see each record.
  const offers = listOffers(collection).filter(({sign}) => !sign);
  const toAction = (offer: Offer): TickedAction => ({
    label: offer.label,
    class: isDangerous(offer) ? "danger" : undefined,
    run: (key) =>
      showWork(collection, t.batches.reading, () =>
        openBulkAction(offer, collection, {key}, (refused) => (ticked.value = new Set(refused))),
      ),
  });
  const documents: TickedAction = {
    label: t.navigation.documents,
    icon: "print",
    run: (keys) => openDocuments(collection, keys),
  };
  const erasure: TickedAction = {
    label: t.erasing.withLinked,
    class: "danger",
    run: (keys) => openErasure(sheet, keys),
  };
  return [
    [
      ...listStepOffers(collection, listTicked(sheet)).map(toAction),
      ...offers.filter((offer) => !isDangerous(offer)).map(toAction),
      hasDocuments(collection) && documents,
    ],
    [
      ...listTickedOutputs(sheet.list),
      findIssuing(collection),
      ...offers.filter(isDangerous).map(toAction),
      me.value && isDeclared(collection) && erasure,
    ],
  ].map((actions) => actions.flatMap((action) => action || []));
}

export function BulkBar({sheet}: {sheet: Worksheet}): VNode | null {
  const keys = sheet.ticked.value;
  const loaded = sheet.rows.loaded.value;
  if (!keys.size || !loaded) return null;
  const ticked: TickedRows = {
    collection: sheet.collection,
    keys,
    options: loaded.list.options,
    groups: loaded.groups?.map(({where}) => where),
    regroup:
      loaded.groups &&
      (async (options) =>
        (await readGroups({...loaded.list, options})).groups.map(({where}) => where)),
  };
  const [inBar, inMenu] = listActions(sheet).map((actions) =>
    actions.map((action) => <TickedButton key={action.label} ticked={ticked} {...action} />),
  );
  return (
    <div class="bulk">
      <p role="status">{t.register.selected(keys.size)}</p>
      {loaded.total > 0 && !isAllTicked(sheet) && (
        <Button class="quiet wide" onClick={() => tickAll(sheet)}>
          {t.grid.selectAll(formatNumber(loaded.total))}
        </Button>
      )}
      <TickedButtons ticked={ticked} onDone={(left) => (sheet.ticked.value = new Set(left))} />
      {inBar}
      <Menu label={t.grid.moreActions} icon="dots">
        {inMenu}
      </Menu>
      <Button
        class="quiet"
        icon="close"
        label={t.register.selectNone}
        onClick={() => (sheet.ticked.value = new Set())}
      />
    </div>
  );
}
