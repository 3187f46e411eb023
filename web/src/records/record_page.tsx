// SPDX-License-Identifier: Apache-2.0
// One record of any collection: its columns, what refers to it, its actions and its history.
import type {CellStates, Collection, Row, Version} from "jotchain/types";
import type {VNode} from "preact";
import {describeNeed} from "../forms/missing_rights";
import {StoredReaders, listFurtherReaders} from "../forms/readers";
import {describeRefusal, isAboutOwner, isAboutReferences} from "../forms/refusals";
import {findCreate, revisionOf, takesRevision} from "../forms/revisions";
import {type Column, toCurrentForm} from "../registers/columns";
import {isStoredPrivately} from "../registers/derived";
import {listLinksTo} from "../registers/links";
import {fitsStep, identifyStep, joinSteps, listSteps} from "../registers/rights";
import {commentOfCollection} from "../registers/scope";
import {columnOf} from "../registers/served_columns";
import {type Titles, makeTitle, readTitles} from "../registers/titles";
import {listRecordTopics, listTitleTopics} from "../registers/topics";
import {applyStates} from "../state/cells";
import {findChange} from "../state/change_list";
import {describeCollection, findRegisterAction, hasPrivate} from "../state/descriptions";
import {hasDocuments} from "../state/documents";
import {mayReadAny, maySeeReads, me, nameOrganisation} from "../state/network";
import {useQuery} from "../state/query";
import {readRecord} from "../state/records";
import {listReadRules} from "../state/rights";
import {linkTo, linkToList} from "../state/router";
import {t} from "../texts";
import "../texts/en/audit";
import "../texts/en/transfer";
import {labelOf, showDirections} from "../texts/format";
import {Button, Heading, Note} from "../ui/basics";
import {Menu} from "../ui/menu";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Badge, RecordBadge} from "../widgets/values";
import {type TitledRecord, openActionOn} from "./action_sheets";
import type {RecordAdditions} from "./additions";
import {CertifyButton} from "./certify_button";
import {ArrangedFacts, ColumnFacts, Comment, isOrdinary} from "./column_facts";
import {CorrectSheet} from "./correct";
import {AsOfButton} from "./days";
import {isErasedValue, readRemaining} from "./erasure/fates";
import type {Signatures} from "./findings";
import {History} from "./history";
import {InviteButton} from "./invite_button";
import {Referring, hasChoices} from "./linked/referring";
import {MissingRecord} from "./missing_record";
import {
  type Offer,
  findOwner,
  identifyOffer,
  isForeign,
  isRare,
  listStepOffers,
  useOffers,
} from "./offers";
import {ReadingNote} from "./reading_note";
import {openRestore} from "./restore_sheet";
import {LockNote, SignOffs} from "./sign_offs";

type Props = {
  collection: string;
  id: string;
  columns: Column[];
  listed: Collection[];
  add?: (row: Row<unknown>) => RecordAdditions;
};
/** A deleted record has its last value, unless the node's history begins later. */
type Found = CellStates & {
  value?: unknown;
  stored?: unknown;
  derived?: unknown;
  height: number;
  titles?: Titles;
  isDeleted?: boolean;
  signatures?: Signatures;
  /** The history of the deleted record has nothing left to erase. */
  isErased?: boolean;
};

async function readFound(
  {collection, id, columns}: Props,
  signal: AbortSignal,
): Promise<Found | null> {
  const reading = readRecord(collection, id, {signal});
  const [shown, stored] = await Promise.all([
    reading,
    mayReadAny(collection) ? readRecord(collection, id, {private: false, signal}) : reading,
  ]);
  if (shown)
    return {
      ...shown,
      stored: stored?.value,
      signatures: shown.sign_offs,
      titles: await readTitles(columns, [shown.value], {signal}),
    };
  const versions = await readRemaining(collection, id);
  if (!versions.length) return null;
  const last = versions.find((one) => one.value !== undefined);
  const value = toCurrentForm(collection, last && applyStates(last.value, last));
  return {
    value,
    height: versions[0].height,
    isDeleted: true,
    isErased: versions.every(({fates = []}) => fates.every(isErasedValue)),
    titles: await readTitles(columns, [value], {signal}),
  };
}

function OfferButton({
  offer,
  record,
  value,
}: {
  offer: Offer;
  record: TitledRecord;
  value: unknown;
}): VNode {
  const {collection, key, title, stored} = record;
  const correct = (): void =>
    showDialog(
      <CorrectSheet
        name={offer.called.name}
        collection={collection}
        id={key}
        value={value}
        recordTitle={title}
        readers={listFurtherReaders(stored)}
      />,
    );
  if (offer.verb === "update")
    return (
      <Button class="main" onClick={correct}>
        {offer.label}
      </Button>
    );
  const isMain = findRegisterAction(offer.called.name)?.prominence === "main";
  return (
    <Button class={isMain ? "main" : undefined} onClick={() => openActionOn(offer, record)}>
      {offer.label}
    </Button>
  );
}

function RestoreButton({record, version}: {record: TitledRecord; version: Version<unknown>}) {
  const revision = revisionOf(version.value);
  return revision === 0 ? null : (
    <Button class="restore unprinted" onClick={() => openRestore(record, revision)}>
      {t.restore.restoreRevision(revision)}
    </Button>
  );
}

/** Returns the label and the missing role of each step that only others can take now. */
function listOthersSteps({collection, stored}: TitledRecord): string[][] {
  const own = listStepOffers(collection, [stored]).map(identifyOffer);
  return joinSteps(listSteps(collection).filter((step) => fitsStep(collection, step, stored)))
    .filter((step) => me.value && !own.includes(identifyStep(step)))
    .map(({label, roles}) => [label, describeNeed(t.allowed.using(label), roles)]);
}

/** References prevent most deletions, so the page names them only to a user who asks for one. */
const isOffered = ({refusal}: Offer): boolean => !refusal || isAboutReferences(refusal);

/** A note already says that a record belongs to another organisation. */
function Unavailable({offers, record}: {offers: Offer[]; record: TitledRecord}): VNode | null {
  const refused = offers
    .filter((offer) => !isOffered(offer) && !isAboutOwner(offer.refusal))
    .map(({label, refusal}) => [label, describeRefusal(refusal!)])
    .concat(listOthersSteps(record));
  return !refused.length ? null : (
    <details class="unprinted">
      <summary>{t.register.unavailable}</summary>
      <dl class="reasons after">
        {refused.map(([label, reason]) => (
          <>
            <dt>{label}</dt>
            <dd>{reason}</dd>
          </>
        ))}
      </dl>
    </details>
  );
}

function describeLastValues({collection, isErased}: Props & Found): string {
  const years = describeCollection(collection).history_years;
  if (!hasPrivate(collection)) return t.register.lastValues;
  if (isErased) return `${t.register.lastValues} ${t.restore.wereErased}`;
  return (
    `${t.register.lastValues} ` +
    (years === undefined ? t.register.keptBriefly : t.register.valuesStay(years))
  );
}

function Record(props: Props & Found): VNode {
  const {collection, id, columns, listed, value, stored, height, titles} = props;
  const exists = !props.isDeleted;
  // Only the key and the owner of a deleted record are used, and they are public.
  const record = {
    collection,
    key: id,
    stored: exists ? stored : value,
    title: makeTitle(collection, id, value, titles),
  };
  const added = (exists && props.add?.({key: id, value, height})) || {};
  const {omitted = []} = added;
  const all = useOffers(record, exists ? value : undefined, omitted);
  const offers = all ?? [];
  const owner = isForeign(record) && findOwner(record);
  const usable = offers.filter(
    (offer) => isOffered(offer) && !offer.sign && !(offer.verb === "erase" && props.isErased),
  );
  const toButton = (offer: Offer): VNode => (
    <OfferButton key={identifyOffer(offer)} {...{offer, record, value}} />
  );
  const links = listLinksTo(collection, listed).filter(
    ({column}) => !omitted.includes(column.scope.name),
  );
  const showLinked = (some: typeof links): VNode => (
    <Referring record={record} links={some} derived={props.derived} omitted={omitted} />
  );
  const shows = (column: Column): boolean =>
    isOrdinary(column) && !omitted.some((name) => columnOf(collection, name) === column.name);
  const mayRestore = exists
    ? usable.some(({called, step}) => !step && takesRevision(called))
    : value !== undefined &&
      !owner &&
      !!findCreate(collection) &&
      !listReadRules(collection).length;
  return (
    <>
      <Heading
        title={record.title}
        back={[linkToList(collection), labelOf(collection)]}
        under={<RecordBadge collection={collection} id={id} height={height} />}
      >
        {exists && !owner && <CertifyButton collection={collection} id={id} />}
        {exists && !owner && <InviteButton {...{collection, id, stored}} />}
        {added.buttons}
        {usable
          .filter((offer) => !isRare(offer))
          .toReversed()
          .map(toButton)}
        {!exists && mayRestore && (
          <Button class="main" onClick={() => openRestore(record)}>
            {t.restore.restore}
          </Button>
        )}
        <Menu label={t.navigation.more} icon="dots" class="compact">
          <AsOfButton collection={collection} id={id} />
          {me.value && (
            <Button icon="search" href={linkTo("data", collection, id)}>
              {t.records.allData}
            </Button>
          )}
          {exists && hasDocuments(collection) && (
            <Button icon="print" href={linkTo("documents", collection, "print", id)}>
              {t.navigation.documents}
            </Button>
          )}
          {usable.some(isRare) && <hr />}
          {usable.filter(isRare).map(toButton)}
        </Menu>
      </Heading>
      <Comment text={commentOfCollection(collection)} />
      {owner && (
        <Note kind="lock" title={t.readers.belongsTo(showDirections(nameOrganisation(owner)))} />
      )}
      {columns.some(isStoredPrivately) && <ReadingNote collection={collection} />}
      <StoredReaders stored={stored} />
      {exists && <LockNote collection={collection} value={value} />}
      {added.notes}
      <div class="split record-page">
        {!exists ? (
          <div>
            <Note kind="lock" title={t.records.isDeleted}>
              {value !== undefined && describeLastValues(props)}
            </Note>
            {value !== undefined && (
              <section>
                <ColumnFacts {...props} />
              </section>
            )}
          </div>
        ) : (
          <div class="record-parts">
            <ArrangedFacts
              {...props}
              shows={shows}
              isBusy={!all}
              choices={showLinked(links.filter(hasChoices))}
            >
              <Unavailable offers={offers} record={record} />
            </ArrangedFacts>
            <SignOffs {...{record, columns, value, titles, offers}} signatures={props.signatures} />
            {showLinked(links.filter((link) => !hasChoices(link)))}
          </div>
        )}
        <aside>
          <History
            collection={collection}
            id={id}
            offer={(version) => mayRestore && <RestoreButton record={record} version={version} />}
          />
          {maySeeReads() && columns.some(isStoredPrivately) && (
            <Button class="unprinted" href={linkTo("reads", collection, id)}>
              {t.reads.link}
            </Button>
          )}
        </aside>
      </div>
    </>
  );
}

export function RecordPage(props: Props): VNode {
  const {collection, id, columns} = props;
  const change = findChange(collection, id);
  // The erasure of a deleted record changes no record, so no event tells of it.
  const query = useQuery(
    [
      ...listRecordTopics(collection, id),
      ...listTitleTopics(columns),
      ...(hasPrivate(collection) ? [":values"] : []),
    ],
    (signal) => readFound(props, signal),
    [change?.state.value === "waiting"],
  );
  const missing = !change?.isOpen ? (
    <MissingRecord collection={collection} id={id} />
  ) : (
    <Heading title={change.description.title} under={<Badge state={change.state.value} />} />
  );
  return (
    <Loaded query={query}>{(found) => (found ? <Record {...props} {...found} /> : missing)}</Loaded>
  );
}
