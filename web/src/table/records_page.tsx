// SPDX-License-Identifier: Apache-2.0
// #records/COLLECTION, #records/COLLECTION/KEY and #views/COLLECTION/NAME show the records of any
// contract.  #views/COLLECTION//ID is a view that the user has saved.
import type {RegisterView} from "jotchain/api";
import type {Row} from "jotchain/types";
import {useLayoutEffect} from "preact/hooks";
import {RecordButtons} from "../buttons/offers";
import {useFacultyParts} from "../faculty";
import type {RecordAdditions} from "../records/additions";
import {isHiddenColumn} from "../records/filters";
import {ReadingNote} from "../records/reading_note";
import {RecordPage} from "../records/record_page";
import {listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {isDeclared, isHiddenCollection, savedViews} from "../state/descriptions";
import {lastTable} from "../state/last_table";
import {collections} from "../state/network";
import {type OwnView, listOwnViews} from "../state/own_views";
import {useQuery} from "../state/query";
import {type PageProps, linkToList} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/grid";
import "../texts/en/organisations";
import "../texts/en/register";
import {labelOf, labelOfView} from "../texts/format";
import {Heading, NotFound} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {CollectionPage} from "./collection_page";

type RecordsProps = {collection: string; id?: string; view?: RegisterView; own?: OwnView};

/** Without `id`, it shows the list. */
function Records({collection, id, view, own}: RecordsProps) {
  useLayoutEffect(() => void (lastTable.name = collection));
  const query = useQuery([isDeclared(collection) ? "epochs" : collection], () => client.collections(), [collection]);
  const faculty = useFacultyParts(collection, id);
  function add(row: Row<unknown>): RecordAdditions {
    const added = faculty.data?.record?.(row);
    return {...added, buttons: <>{added?.buttons}<RecordButtons {...{collection, row}}/></>};
  }
  if (!faculty.data) return <Loaded query={faculty}>{() => null}</Loaded>;
  if (faculty.data.list && id === undefined && !view && !own) return faculty.data.list;
  return <Loaded query={query}>{(listed) => {
    const isKnown =
      collections.value.includes(collection) || listed.some(({name}) => name === collection);
    if (isHiddenCollection(collection) || (!isKnown && id === undefined)) return <NotFound/>;
    const columns = withDerived(collection, listColumns(collection, listed));
    if (view?.where.some((one) => isHiddenColumn(columns, one.member))) return <>
      <Heading title={labelOfView(view.name)} back={[linkToList(collection), labelOf(collection)]}
        under={t.grid.views.needsPrivate}/>
      <ReadingNote collection={collection}/>
    </>;
    return id === undefined ? <CollectionPage {...{collection, columns, view, own}}/>
      : <RecordPage {...{collection, id, columns, listed}} add={add}/>;
  }}</Loaded>;
}

export const RecordsPage = ({args: [collection, ...key]}: PageProps) => !collection ? <NotFound/>
  : <Records collection={collection} id={key.length ? key.join("/") : undefined}/>;

export function ViewPage({args: [collection, name, id]}: PageProps) {
  const own = listOwnViews().find((one) => one.collection === collection && one.id === id);
  const view = savedViews.value
    .find((one) => one.table === collection && one.name === (own?.base ?? name));
  return view || own?.base === "" ? <Records {...{collection, view, own}}/> : <NotFound/>;
}
