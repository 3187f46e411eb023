// SPDX-License-Identifier: Apache-2.0
// #certified/COLLECTION lists the certificates that a contract declares for its records.
// #certified/COLLECTION/ID shows one, and #certified/COLLECTION/new/KEY issues one.
import type {CertificateKind} from "jotchain/types";
import type {ComponentType, VNode} from "preact";
import {RecordTable} from "../records/record_table";
import {findCertificateKind, singularOf, titleOfKind} from "../state/descriptions";
import {mayRead} from "../state/network";
import {type PageProps, linkToList} from "../state/router";
import {addTexts, t} from "../texts";
import "../texts/en_organisations";
import {formatDay, labelOf} from "../texts/format";
import {Button, Empty, Heading, NotFound} from "../ui/basics";
import type {Column} from "../ui/table";
import {HiddenNote, RecordBadge} from "../widgets/values";
import {IssuePage} from "./issue";
import {IssuedPage} from "./issued";
import {numberOf} from "./rows";
import {SiteSection} from "./site";
import {
  type Certificate, type KindProps, StatusPill, addStatus, findIssuer, linkToCertified,
  listPrivateTopics, listTopics, placeOf,
} from "./status";
import english from "./texts/en";

const listColumns = (kind: CertificateKind): Column<Certificate>[] => [
  {title: singularOf(kind.collection), sort: "record", cell: ({key, value, height}) => <>
    <a href={linkToCertified(kind, key)}>{value.record}</a>{" "}
    <RecordBadge collection={kind.issued} id={key} height={height}/>
  </>},
  {title: t.certified.number, class: "under wide", cell: ({key}) => numberOf(key)},
  {title: t.certified.issued, class: "under", sort: "index",
    cell: ({value}) => formatDay(value.issued_at)},
  {title: t.certified.state, cell: ({value}) => <StatusPill status={value.status}/>},
];

function ListPage({kind}: KindProps): VNode {
  const texts = t.certified;
  const owner = findIssuer(kind);
  const list = labelOf(kind.collection);
  const empty = <Empty icon="paper" title={texts.empty}
    buttons={<Button class="main" href={linkToList(kind.collection)}>{list}</Button>}/>;
  return <>
    <Heading title={titleOfKind(kind)} under={texts.howToIssue(list)}/>
    <section>
      <RecordTable collection={kind.issued} columns={listColumns(kind)} sort="-index" empty={empty}
        where={owner ? {owner} : undefined} searchLabel={texts.search} topics={listTopics(kind)}
        extend={(rows) => addStatus(kind, rows)}/>
    </section>
    <SiteSection place={placeOf(kind)}/>
  </>;
}

function CertifiedPage({args: [collection, id, ...key]}: PageProps): VNode {
  const texts = t.certified;
  const kind = findCertificateKind(collection);
  if (!kind) return <NotFound/>;
  const hidden = listPrivateTopics(kind).find((one) => !mayRead(one));
  const lacksIssuer = kind.isOwned && !findIssuer(kind);
  if (hidden || lacksIssuer) return <>
    <Heading title={titleOfKind(kind)}/>
    {hidden && <HiddenNote collection={hidden} isForOwners={kind.isOwned}/>}
    <Empty icon="lock" title={lacksIssuer ? texts.onlyStaff : texts.locked}>
      {lacksIssuer && texts.signInAsStaff}
    </Empty>
  </>;
  if (id === "new" && key.length > 0) return <IssuePage kind={kind} record={key.join("/")}/>;
  return id ? <IssuedPage kind={kind} id={id}/> : <ListPage kind={kind}/>;
}

const loadTexts = async (language: string): Promise<object> =>
  language === "de" ? (await import("./texts/de")).default : english;

export async function loadCertifiedPage(): Promise<ComponentType<PageProps>> {
  await addTexts(loadTexts);
  return CertifiedPage;
}
