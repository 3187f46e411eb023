// SPDX-License-Identifier: Apache-2.0
// #records/COLLECTION and #records/COLLECTION/KEY show the records of any contract.
import {isSealed} from "jotchain";
import {isObject} from "jotchain/encoding";
import type {Collection} from "jotchain/types";
import {CallSheet} from "../forms/call";
import {CorrectSheet} from "../forms/correct";
import {StoredReaders, listFurtherReaders} from "../forms/readers";
import {findCollection, memberOf, titleOf} from "../forms/schema";
import {collections, mayCall, mayRead, me, nameOrganisation} from "../state/network";
import {useQuery} from "../state/query";
import {listVersions, readRecord} from "../state/records";
import {type PageProps, linkTo, linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en_organisations";
import {labelOf, showDirections} from "../texts/format";
import {Button, Facts, Heading, Loaded, NotFound, Note} from "../ui/basics";
import {type Column, RecordTable} from "../ui/record_table";
import {showDialog} from "../ui/sheet";
import {Affiliation, HiddenNote, RecordBadge, Value} from "../ui/values";
import {corrects, findKeyArgument, functionsUsing, isCorrection} from "./actions";
import {type Description, useDescription, useOwnerFunctions} from "./description";
import {membersOf} from "./differences";
import {History, usePrivateMembers} from "./history";
import {MissingRecord} from "./missing_record";
import type {SeenRecord} from "./overwrites";

const COLUMNS_MAX = 5;

function ownerOf(value: unknown) {
  const owner = memberOf(value, "owner");
  return typeof owner === "string" ? owner : undefined;
}

/** A private value never becomes a link, because browsers keep addresses. */
function Member({name, value, stored}: {name: string; value: unknown; stored: unknown}) {
  const target = findCollection(name);
  if (target && value && typeof value === "string" && value === stored)
    return <a href={linkToRecord(target, value)}><bdi>{value}</bdi></a>;
  if (Array.isArray(value) && !isSealed(value) && value.some(isObject))
    return <ul>{value.map((item) => <li><Value value={item}/></li>)}</ul>;
  return <Value value={value}/>;
}

function makeColumns(
  collection: string, members: Collection["members"], {compare, isOwned}: Description,
): Column<unknown>[] {
  const shown = members.filter(({name}) => name !== "id")
    .sort((a, b) => compare(a.name, b.name)).slice(0, COLUMNS_MAX);
  return [
    {title: labelOf("id"), sort: "", cell: ({key, height}) => <>
      <a href={linkToRecord(collection, key)}><Value value={key}/></a>{" "}
      <RecordBadge collection={collection} id={key} height={height}/>
    </>},
    ...shown.map(({name, private: isPrivate}, index): Column<unknown> => ({
      title: labelOf(name), class: index > 1 ? "wide" : undefined,
      sort: isPrivate && !mayRead(collection) ? undefined : name,
      cell: ({value}) => <div class="excerpt">
        {isOwned && name === "owner" ? <Affiliation id={ownerOf(value)}/>
          : <Value value={membersOf(value).get(name)} isPrivate={isPrivate}/>}
      </div>,
    })),
  ];
}

type CollectionProps = {collection: string; description: Description};

function CollectionPage({collection, description}: CollectionProps) {
  const query = useQuery([collection], () => client.collections());
  const found = query.data?.find(({name}) => name === collection);
  if (query.data && !found && !collections.value.includes(collection)) return <NotFound/>;
  const offered = functionsUsing(collection)
    .filter((one) => mayCall(one.name) && !findKeyArgument(one, collection) && !isCorrection(one));
  return <>
    <Heading title={labelOf(collection)} under={description.text}>
      {offered.map(({name}) => <Button class={offered.length === 1 ? "main" : undefined}
        onClick={() => showDialog(<CallSheet name={name}/>)}>{labelOf(name)}</Button>)}
    </Heading>
    {found?.members.some((member) => member.private) &&
      <HiddenNote collection={collection} isForOwners={description.isForOwners}/>}
    <Loaded query={query}>{() => <RecordTable collection={collection}
      columns={makeColumns(collection, found?.members ?? [], description)}/>}
    </Loaded>
  </>;
}

type ButtonsProps = {record: SeenRecord; stored: unknown; isForeign: boolean};

function RecordButtons({record: {collection, key, value}, stored, isForeign}: ButtonsProps) {
  const refused = useOwnerFunctions({collection, key, stored}, isForeign).data;
  const isOffered = (name: string) =>
    mayCall(name) && (!isForeign || refused?.includes(name) === false);
  return <>{functionsUsing(collection).filter(({name}) => isOffered(name)).map((called) => {
    const {name} = called;
    const argument = findKeyArgument(called, collection);
    const sheet = corrects(called, collection, value)
      ? <CorrectSheet name={name} collection={collection} id={key} value={value}
        readers={listFurtherReaders(stored)}/>
      : argument && <CallSheet name={name} values={{[argument]: key}} fixed={[argument]}/>;
    return sheet && <Button onClick={() => showDialog(sheet)}>{labelOf(name)}</Button>;
  })}</>;
}

function RecordPage({collection, id, description}: CollectionProps & {id: string}) {
  const query = useQuery([collection], async () => {
    const [shown, stored] = await Promise.all(
      [listVersions(collection, id, {limit: 1}), readRecord(collection, id, {private: false})]);
    return shown.versions.length ? {...shown.versions[0], stored: stored?.value} : null;
  });
  const privateNames = usePrivateMembers(collection);
  return <Loaded query={query}>{(newest) => {
    if (!newest) return <MissingRecord collection={collection} id={id}/>;
    const {value, height, stored} = newest;
    const members = [...membersOf(value)].sort(([a], [b]) => description.compare(a, b));
    const owner = description.isOwned ? ownerOf(stored) : undefined;
    const isForeign = !!owner && owner !== me.value?.organisation;
    return <>
      <Heading title={titleOf(value) ?? id}
        back={[linkTo("records", collection), labelOf(collection)]}
        under={<RecordBadge collection={collection} id={id} height={height}/>}>
        {me.value && <Button href={linkTo("data", collection, id)}>{t.records.allData}</Button>}
        {value !== undefined &&
          <RecordButtons record={{collection, key: id, value}} {...{stored, isForeign}}/>}
      </Heading>
      {isForeign &&
        <Note kind="lock" title={t.readers.belongsTo(showDirections(nameOrganisation(owner)))}/>}
      {privateNames.length > 0 &&
        <HiddenNote collection={collection} isForOwners={description.isForOwners}/>}
      <StoredReaders stored={stored}/>
      <div class="split">
        {value === undefined ? <Note kind="lock" title={t.records.isDeleted}/>
          : <Facts rows={members.map(([name, member]) => [labelOf(name),
            privateNames.includes(name) ? <Value value={member} isPrivate/>
              : owner && name === "owner" ? <Affiliation id={owner}/>
              : <Member name={name} value={member} stored={membersOf(stored).get(name)}/>])}/>}
        <aside><History collection={collection} id={id}/></aside>
      </div>
    </>;
  }}</Loaded>;
}

export function RecordsPage({args: [collection, ...key]}: PageProps) {
  const query = useDescription(collection);
  if (!collection) return <NotFound/>;
  return <Loaded query={query}>{(description) => key.length
    ? <RecordPage collection={collection} id={key.join("/")} description={description}/>
    : <CollectionPage collection={collection} description={description}/>}
  </Loaded>;
}
