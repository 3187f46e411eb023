// SPDX-License-Identifier: Apache-2.0
// #certificates and its views list them.  #certificates/ID/… shows one or several for printing.
import type {CertificateRecord, Row} from "jotchain/types";
import {useState} from "preact/hooks";
import {RecordTable} from "../../records/record_table";
import {collections} from "../../state/network";
import {useQuery} from "../../state/query";
import {listRecords} from "../../state/records";
import {type PageProps, linkTo} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatDay, formatNumber, labelOf} from "../../texts/format";
import {Button, Empty, Heading, NotFound} from "../../ui/basics";
import {type Column, Table} from "../../ui/table";
import {Loaded} from "../../widgets/loaded";
import {RecordBadge} from "../../widgets/values";
import {Issued} from "./issued";
import {Locked} from "./issuing";
import {SOURCES, mayReadCertificates} from "./notices";
import {SITE, SiteSection} from "./site";
import {type Certificate, StatePill, addStatus, isOutdated, numberOf} from "./status";

const VIEWS = ["all", "outdated", "withdrawn"] as const;
const OUTDATED_SHOWN = 100;

const listColumns = (): Column<Certificate>[] => [
  {title: t.certificates.name, cell: ({key, value, height}) => <>
    <a href={linkTo("certificates", key)}>{value.holder}</a>{" "}
    <RecordBadge collection="certificates" id={key} height={height}/>
    <small class="narrow">{value.subject} · {formatDay(value.issued_at)}</small>
  </>},
  {title: t.certificates.what, class: "wide", cell: ({value}) => value.subject},
  {title: t.certificates.number, class: "under wide", cell: ({key}) => numberOf(key)},
  {title: t.certificates.issued, class: "under wide", sort: "issued_at",
    cell: ({value}) => formatDay(value.issued_at)},
  {title: t.certificates.state, sort: "state", cell: ({value}) => <StatePill certificate={value}/>},
];

/** The node does not know which certificates are out of date, so this reads page after page. */
async function searchOutdated(signal: AbortSignal, onProgress: (checked: number) => void) {
  const rows: Row<Certificate>[] = [];
  let checked = 0;
  let after: string | undefined;
  do {
    const page = await listRecords<CertificateRecord>("certificates",
      {where: {state: "issued"}, private: false, limit: 200, after, signal});
    rows.push(...(await addStatus(page.records)).filter(isOutdated));
    onProgress(checked += page.records.length);
    after = page.next;
  } while (after && rows.length < OUTDATED_SHOWN);
  return {rows, isComplete: !after};
}

function OutdatedList() {
  const [checked, setChecked] = useState(0);
  const query = useQuery([], (signal) => searchOutdated(signal, setChecked));
  return <>
    <p class="hint">{t.certificates.checked(formatNumber(checked))}</p>
    <Loaded query={query}>{({rows, isComplete}) => rows.length === 0
      ? <Empty icon="check" title={t.certificates.noneOutdated}/> : <>
        <Table rows={rows} columns={listColumns()}/>
        {!isComplete && <p class="after">{t.certificates.moreOutdated}</p>}
      </>}
    </Loaded>
  </>;
}

function CertificateList({state}: {state?: string}) {
  const students = <Button class="main" href="#students">{labelOf("students")}</Button>;
  const empty = state ? <Empty icon="paper" title={t.table.nothingFound}/>
    : <Empty icon="paper" title={t.certificates.empty} buttons={students}/>;
  const openAll = (ids: string[]) =>
    <Button icon="print" href={linkTo("certificates", ...ids)}>{t.certificates.openAll}</Button>;
  return <RecordTable collection="certificates" columns={listColumns()} sort="-issued_at"
    where={state ? {state} : undefined} searchLabel={t.certificates.search} empty={empty}
    extend={addStatus} topics={[...SOURCES, SITE]} bulk={openAll}/>;
}

export function CertificatesPage({args}: PageProps) {
  if (!collections.value.includes("certificates")) return <NotFound/>;
  if (!mayReadCertificates()) return <Locked/>;
  const view = VIEWS.find((name) => name === (args[0] ?? "all"));
  if (!view) return <Issued ids={[...new Set(args)]}/>;
  return <>
    <Heading title={labelOf("certificates")} under={t.certificates.howToIssue}/>
    <section>
      <div class="segments">{VIEWS.map((name) =>
        <a href={linkTo("certificates", name)} aria-current={name === view ? "page" : undefined}>
          {name === "all" ? t.certificates.all : t.certificates.states[name]}
        </a>)}
      </div>
      {view === "outdated" ? <OutdatedList/>
        : <CertificateList state={view === "all" ? undefined : view}/>}
    </section>
    <SiteSection/>
  </>;
}
