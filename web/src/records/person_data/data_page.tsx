// SPDX-License-Identifier: Apache-2.0
// #data/COLLECTION/KEY has all that refers to a record, for a request to see or erase it.
import {findDigests} from "jotchain/disclosures";
import type {Collection, RecordName} from "jotchain/types";
import {useState} from "preact/hooks";
import {isEmptyList} from "../../registers/arguments";
import {makeTitle} from "../../registers/titles";
import {isHiddenCollection} from "../../state/descriptions";
import {mayCall, me, network} from "../../state/network";
import {useQuery} from "../../state/query";
import {type PageProps, linkTo, linkToRecord} from "../../state/router";
import {client} from "../../state/session";
import {t} from "../../texts";
import "../../texts/en/forms";
import {formatDay, formatList, formatNumber, labelOf} from "../../texts/format";
import {Button, Empty, Heading, NotFound, Note} from "../../ui/basics";
import {Pager, Table} from "../../ui/table";
import {showDialog} from "../../widgets/dialog";
import {HiddenNote} from "../../widgets/hidden_note";
import {Loaded} from "../../widgets/loaded";
import {RecordBadge} from "../../widgets/values";
import {ColumnValue} from "../column_value";
import {EraseSheet, listAllowedErasures} from "../erasure/erase";
import {UnsignedMark} from "../findings";
import {History, deletionDay, readVersions} from "../history";
import {MissingRecord} from "../missing_record";
import {ReadsSection} from "../reads";
import {ExportButton} from "../record_table";
import type {ReferenceSearch} from "../references";
import {InboxReminder, Remarks, listGaps, listShown} from "./data_content";
import {exportData} from "./data_export";
import {Withholding, WithholdingSheet} from "./data_withholding";
import {type Related, findRelated, isSearchedByText} from "./related";

/** The data of nearly every person fits on one page, so that it can be printed at once. */
const PAGE_SIZE = 1000;

type Found = {records: Related[]; collections: Collection[]};
type ContentProps = {record: Related; collections: Collection[]; withholding: Withholding};

const Content = ({record, collections, withholding}: ContentProps) => <>
  {listShown(record, collections).filter(({name}) => withholding.keepsColumn(record.collection, name)).map((column) => <>
    <span class="pair">
      <small>{column.label}</small> <ColumnValue column={column} value={column.value}/>
      {record.titles.has(column.name) && <> (<bdi>{record.titles.get(column.name)}</bdi>)</>}
      <UnsignedMark name={column.name} signatures={record.sign_offs}/>
    </span>{" "}
  </>)}
</>;

/** Says until when the nodes keep the values that were erased from a record. */
function Erased({record: {collection, key, height}}: {record: Related}) {
  const {data} = useQuery([], (signal) => client.history(collection, key, {raw: true, signal}), [height]);
  if (!data) return null;
  const lastWithValues = data.versions.findIndex(({value}) => findDigests(value).length > 0);
  const {iat} = data.versions[Math.max(0, lastWithValues - 1)];
  const isKept = iat + network.value.params.private_keep_seconds > Date.now() / 1000;
  return <>{isKept ? t.records.inHistoryUntil(deletionDay(iat)) : t.records.done}</>;
}

function describeErasure(record: Related, collections: Collection[]) {
  // An emptied cell is not shown, but its earlier values can be erased.
  const labels = listShown({...record, emptied: []}, collections)
    .filter(({name}) => record.erasable.has(name))
    .map(({label}) => t.common.inSentence(label));
  if (record.erasures.some(({action}) => mayCall(action)))
    return labels.length > 0 ? t.records.only(formatList(labels)) : t.common.yes;
  if (record.erasures.length) return t.records.notByYou;
  if (record.isDeleted) return record.hasValues ? t.common.no : t.records.done;
  const isErased = !record.hasValues &&
    listShown(record, collections).some(({value, isPrivate}) => isPrivate && isEmptyList(value));
  return isErased ? <Erased record={record}/> : t.common.no;
}

function RelatedTable({records: all, collections, withholding}: Found & {withholding: Withholding}) {
  const records = all.filter(withholding.keepsRecord);
  const [wanted, setOffset] = useState(0);
  const offset = wanted < records.length ? wanted : 0;
  const rows = records.slice(offset, offset + PAGE_SIZE)
    .map((value) => ({key: `${value.collection}/${value.key}`, value, height: value.height}));
  return <>
    <Table rows={rows} class="related" columns={[
      {title: t.records.what, cell: ({value, value: {collection, key, height}}) => <>
        <a href={linkToRecord(collection, key)}>{labelOf(collection)}</a>{" "}
        <RecordBadge collection={collection} id={key} height={height}/><Remarks record={value}/>
      </>},
      {title: t.records.content,
        cell: ({value}) => <Content record={value} {...{collections, withholding}}/>},
      {title: t.records.erasable, class: "unprinted",
        cell: ({value}) => describeErasure(value, collections)},
    ]}/>
    {records.length > PAGE_SIZE &&
      <Pager offset={offset} total={records.length} size={PAGE_SIZE} onMove={setOffset}/>}
  </>;
}

const WhatStays = () => <section>
  <h2>{t.records.whatStays}</h2>
  <dl class="reasons">
    <dt>{t.records.publicValues}</dt><dd>{t.records.publicValuesStay}</dd>
    <dt>{t.records.authors}</dt><dd>{t.records.authorsStay}</dd>
    <dt>{t.records.leftOut}</dt><dd>{t.records.notSearched}<InboxReminder/></dd>
    <dt>{t.records.copies}</dt><dd>{t.records.copiesStay}</dd>
  </dl>
</section>;

function PersonData({search, records, collections}: Found & {search: ReferenceSearch}) {
  const {collection, key} = search.person;
  const [takesAll, setTakesAll] = useState(false);
  const [withholding, setWithholding] = useState(() => new Withholding());
  const own = records.find((one) => one.collection === collection && one.key === key);
  const name = makeTitle(collection, key, own?.value);
  const certain = records.filter(({doubt}) => !doubt);
  const possible = records.filter(({doubt}) => doubt);
  const erasures = listAllowedErasures(records);
  const exported = takesAll ? records : certain;
  const gaps = listGaps(search);
  const withheld = withholding.describe(exported, collections);
  const showsHistory = withholding.keepsReasons(collection) && (!own || withholding.keepsRecord(own));
  return <>
    <Heading title={t.records.allDataAbout(name)} back={[linkToRecord(collection, key), name]}
      under={<>
        <span class="unprinted">{t.records.purpose}</span>
        <span class="printed">{network.value.name}, {formatDay(Date.now() / 1000)}</span>
      </>}>
      <Button icon="print" onClick={() => print()}>{t.common.print}</Button>
      <ExportButton
        run={() => exportData(t.records.allDataAbout(name), search, exported, withholding)}/>
      <Button onClick={() => showDialog(
        <WithholdingSheet {...{records, collections, withholding}} onChange={setWithholding}/>)}>
        {t.withholding.open}
      </Button>
      {erasures.length > 0 && <Button class="danger"
        onClick={() => showDialog(<EraseSheet id={key} name={name} find={() => ({records, search})}/>)}>
        {t.records.erase}
      </Button>}
    </Heading>
    {gaps.map((gap) => <Note kind="warn" title={gap}/>)}
    <div role="status">
      {withheld.length > 0 && <Note kind="lock" title={t.withholding.note}>{withheld.join(" ")}</Note>}
    </div>
    {collections.filter(({members}) => members.some((member) => member.private))
      .filter(({name}) => isSearchedByText(name) ||
        records.some((one) => one.collection === name && findDigests(one.value).length > 0))
      .map((one) => <HiddenNote collection={one.name}/>)}
    <div class="split">
      <div>
        <section>
          <h2>{t.records.referring(formatNumber(certain.length))}</h2>
          {certain.length > 0 && <RelatedTable records={certain} {...{collections, withholding}}/>}
        </section>
        {possible.length > 0 && !takesAll &&
          <p class="printed">{t.records.othersLeftOut(possible.length)}</p>}
        {possible.length > 0 && <section class={takesAll ? "" : "unprinted"}>
          <h2>{t.records.possible}</h2>
          <label class="tickbox unprinted">
            <input type="checkbox" checked={takesAll} onChange={() => setTakesAll(!takesAll)}/>
            {t.records.exportPossible}
          </label>
          <RelatedTable records={possible} {...{collections, withholding}}/>
        </section>}
      </div>
      <aside>
        <WhatStays/>
        {showsHistory && <History collection={collection} id={key}/>}
      </aside>
    </div>
    <ReadsSection person={search.person} records={exported.filter(withholding.keepsRecord)}/>
  </>;
}

function Search({person}: {person: RecordName}) {
  // The erasure of a deleted record changes no record, so only its block tells of it.
  const query = useQuery([":block"], async (signal) => {
    const [newest] = await readVersions(person.collection, person.key, 1);
    return newest ? findRelated([person], signal) : null;
  });
  return <Loaded query={query}>
    {(found) => found ? <PersonData {...found}/>
      : <MissingRecord collection={person.collection} id={person.key}
        link={(key) => linkTo("data", person.collection, key)}/>}
  </Loaded>;
}

export function DataPage({args: [collection, key]}: PageProps) {
  if (!collection || !key || isHiddenCollection(collection)) return <NotFound/>;
  if (me.value) return <Search person={{collection, key}}/>;
  return <>
    <Heading title={t.records.allDataAbout(key)}/>
    <Empty icon="lock" title={t.errors.signedOut}
      buttons={<Button class="main" href="#sign-in">{t.common.signIn}</Button>}/>
  </>;
}
