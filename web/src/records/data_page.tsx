// SPDX-License-Identifier: Apache-2.0
// #data/COLLECTION/KEY answers a person who asks for their data, or for its erasure.
import {findDigests} from "jotchain/disclosures";
import type {Collection, RecordName} from "jotchain/types";
import {useState} from "preact/hooks";
import {compareNames, isAuthor, isEmptyList, titleOf} from "../forms/schema";
import {collections as usedCollections, mayCall, me, network} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkToRecord} from "../state/router";
import {t} from "../texts";
import {formatNumber, labelOf} from "../texts/format";
import {Button, Empty, Heading, Loaded, NotFound, downloadFile} from "../ui/basics";
import {ExportButton, Pager, Table} from "../ui/record_table";
import {showDialog} from "../ui/sheet";
import {HiddenNote, RecordBadge, Value} from "../ui/values";
import {membersOf} from "./differences";
import {EraseSheet, listAllowedErasures} from "./erase";
import {History, readVersions} from "./history";
import {type Related, findRelated} from "./related";

const PAGE_SIZE = 100;
/** The other members of a certificate are technical.  Only the export has them. */
const CERTIFICATE_MEMBERS = ["courses", "shows", "state"];

/** The file also has earlier versions, because nodes keep old private values for some time. */
async function exportData(person: RecordName, related: RecordName[]) {
  const records = [];
  for (const {collection, key} of related) {
    const versions = (await readVersions(collection, key)).map(({iat, height, value = null}) =>
      ({time: new Date(iat * 1000), block: height, value}));
    records.push({collection, key, ...versions[0], earlier: versions.slice(1)});
  }
  const file = {network: network.value.name, about: person, exported: new Date(), records};
  downloadFile(`${person.collection}-${person.key}.json`, JSON.stringify(file, null, 2) + "\n");
}

const listMembers = (record: Related, collections: Collection[]) => [...membersOf(record.value)]
  .filter(([name]) =>
    record.collection === "certificates" ? CERTIFICATE_MEMBERS.includes(name) : !isAuthor(name))
  .sort(([a], [b]) => compareNames(a, b))
  .map(([name, value]) => ({name, value, isPrivate: collections.some((one) =>
    one.name === record.collection && one.members.some((it) => it.name === name && it.private))}));

function describeErasure(record: Related, collections: Collection[]) {
  if (record.erasures.some(({action}) => mayCall(action))) return t.common.yes;
  if (record.erasures.length) return t.records.notByYou;
  const isErased = !findDigests(record.stored).length &&
    listMembers(record, collections).some(({value, isPrivate}) => isPrivate && isEmptyList(value));
  return isErased ? t.records.done : t.common.no;
}

type Found = {records: Related[]; collections: Collection[]};

function RelatedTable({records, collections}: Found) {
  const [wanted, setOffset] = useState(0);
  const offset = wanted < records.length ? wanted : 0;
  const rows = records.slice(offset, offset + PAGE_SIZE)
    .map((value) => ({key: `${value.collection}/${value.key}`, value, height: value.height}));
  return <>
    <Table rows={rows} class="related" columns={[
      {title: t.records.what, cell: ({value: {collection, key, height}}) => <>
        <a href={linkToRecord(collection, key)}>{labelOf(collection)}</a>{" "}
        <RecordBadge collection={collection} id={key} height={height}/>
      </>},
      {title: t.records.content, cell: ({value}) => listMembers(value, collections).map((member) =>
        <><span class="pair"><small>{labelOf(member.name)}</small> <Value {...member}/></span> </>)},
      {title: t.records.erasable, cell: ({value}) => describeErasure(value, collections)},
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
    <dt>{t.records.copies}</dt><dd>{t.records.copiesStay}</dd>
  </dl>
</section>;

function PersonData({person, records, collections}: Found & {person: RecordName}) {
  const {collection, key} = person;
  const [takesAll, setTakesAll] = useState(false);
  const own = records.find((one) => one.collection === collection && one.key === key);
  const name = titleOf(own?.value) ?? key;
  const certain = records.filter(({isCertain}) => isCertain);
  const possible = records.filter(({isCertain}) => !isCertain);
  const erasures = listAllowedErasures(records);
  const exported = [...own ? [] : [person], ...takesAll ? records : certain];
  return <>
    <Heading title={t.records.allDataAbout(name)} back={[linkToRecord(collection, key), name]}
      under={t.records.purpose}>
      <ExportButton run={() => exportData(person, exported)}/>
      {erasures.length > 0 && <Button class="danger"
        onClick={() => showDialog(<EraseSheet id={key} name={name} erasures={erasures}/>)}>
        {t.records.erase}
      </Button>}
    </Heading>
    {collections.filter(({members}) => members.some((member) => member.private))
      .map((one) => <HiddenNote collection={one.name}/>)}
    <div class="split">
      <div>
        <section>
          <h2>{t.records.referring(formatNumber(certain.length))}</h2>
          {certain.length > 0 && <RelatedTable records={certain} collections={collections}/>}
        </section>
        {possible.length > 0 && <section>
          <h2>{t.records.possible}</h2>
          <label class="tickbox">
            <input type="checkbox" checked={takesAll} onChange={() => setTakesAll(!takesAll)}/>
            {t.records.exportPossible}
          </label>
          <RelatedTable records={possible} collections={collections}/>
        </section>}
      </div>
      <aside><WhatStays/><History collection={collection} id={key}/></aside>
    </div>
  </>;
}

function Search({person}: {person: RecordName}) {
  const query = useQuery([...usedCollections.value, "functions"], async (signal) => {
    const [newest] = await readVersions(person.collection, person.key, 1);
    return newest ? findRelated(person, signal) : null;
  });
  return <Loaded query={query}>
    {(found) => found ? <PersonData person={person} {...found}/> : <NotFound/>}
  </Loaded>;
}

export function DataPage({args: [collection, key]}: PageProps) {
  if (!collection || !key) return <NotFound/>;
  if (me.value) return <Search person={{collection, key}}/>;
  return <>
    <Heading title={t.records.allDataAbout(key)}/>
    <Empty icon="lock" title={t.errors.signedOut}
      buttons={<Button class="main" href="#sign-in">{t.common.signIn}</Button>}/>
  </>;
}
