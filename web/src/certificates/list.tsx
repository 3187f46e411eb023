// SPDX-License-Identifier: Apache-2.0
// The pages of a kind of certificate.  Its address and the views below it list the certificates.
// ADDRESS/ID shows one, and ADDRESS/ID/ID/… several for printing.
import type {Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useState} from "preact/hooks";
import {RecordTable} from "../records/record_table";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {linkToList, navigate} from "../state/router";
import {t} from "../texts";
import {formatDay, formatNumber, labelOf} from "../texts/format";
import {Button, Empty, Heading} from "../ui/basics";
import {Table, type TableColumn} from "../ui/table";
import {HiddenNote} from "../widgets/hidden_note";
import {Loaded} from "../widgets/loaded";
import {RecordBadge} from "../widgets/values";
import {IssuedPage} from "./issued";
import {type Kind, type Listed, StatusPill, linkWithin} from "./kind";
import {numberOf} from "./rows";
import {SiteSection} from "./site";

const VIEWS = ["all", "outdated", "withdrawn"] as const;
const OUTDATED_SHOWN = 100;

function listTableColumns({place, issued, labels, sorts}: Kind): TableColumn<Listed>[] {
  const {texts} = place;
  const subject: TableColumn<Listed>[] = !labels.subject
    ? []
    : [{title: labels.subject, class: "wide", cell: ({value}) => value.subject}];
  return [
    {
      title: labels.holder,
      sort: sorts.holder,
      cell: ({key, value, height}) => (
        <>
          <a href={linkWithin(place, key)}>{value.holder}</a>{" "}
          <RecordBadge collection={issued} id={key} height={height} />
          <small class="narrow">
            {value.subject && `${value.subject} · `}
            {formatDay(value.issued_at)}
          </small>
        </>
      ),
    },
    ...subject,
    {title: texts.number, class: "under wide", cell: ({key}) => numberOf(key)},
    {
      title: texts.issued,
      class: "under wide",
      sort: sorts.issued,
      cell: ({value}) => formatDay(value.issued_at),
    },
    {
      title: texts.state,
      sort: "state",
      cell: ({value}) => (
        <>
          <StatusPill status={value.status} texts={texts} />
          {value.isSuperseded && (
            <>
              {" "}
              <span class="pill" data-kind="warn">
                {texts.toReplace}
              </span>
            </>
          )}
        </>
      ),
    },
  ];
}

const toWhere = ({owner}: Kind, state?: string): Record<string, string> => ({
  ...(owner && {owner}),
  ...(state && {state}),
});

/** The node does not know which certificates are out of date, so this reads page after page. */
async function searchOutdated(
  kind: Kind,
  signal: AbortSignal,
  onProgress: (checked: number) => void,
): Promise<{rows: Row<Listed>[]; isComplete: boolean}> {
  const rows: Row<Listed>[] = [];
  let checked = 0;
  let after: string | undefined;
  do {
    const page = await listRecords(kind.issued, {
      where: toWhere(kind, "issued"),
      limit: 200,
      after,
      signal,
      ...(kind.hasPublicStatus && {private: false}),
    });
    const listed = await kind.addStatus(page.records);
    rows.push(...listed.filter(({value}) => value.status === "outdated" || value.isSuperseded));
    onProgress((checked += page.records.length));
    after = page.next;
  } while (after && rows.length < OUTDATED_SHOWN);
  return {rows, isComplete: !after};
}

function OutdatedList({kind}: {kind: Kind}): VNode {
  const {texts} = kind.place;
  const [checked, setChecked] = useState(0);
  const query = useQuery([], (signal) => searchOutdated(kind, signal, setChecked));
  return (
    <>
      <p class="hint">{texts.checked(formatNumber(checked))}</p>
      <Loaded query={query}>
        {({rows, isComplete}) =>
          rows.length === 0 ? (
            <Empty icon="check" title={texts.noneOutdated} />
          ) : (
            <>
              <Table rows={rows} columns={listTableColumns(kind)} />
              {!isComplete && <p class="after">{texts.moreOutdated}</p>}
            </>
          )
        }
      </Loaded>
    </>
  );
}

function List({kind, state}: {kind: Kind; state?: string}): VNode {
  const {
    place,
    place: {texts},
    certified,
  } = kind;
  const records = (
    <Button class="main" href={linkToList(certified)}>
      {labelOf(certified)}
    </Button>
  );
  const empty = state ? (
    <Empty icon="paper" title={t.common.nothingFound} />
  ) : (
    <Empty icon="paper" title={texts.empty} buttons={records} />
  );
  return (
    <RecordTable
      collection={kind.issued}
      columns={listTableColumns(kind)}
      empty={empty}
      sort={`-${kind.sorts.issued}`}
      where={toWhere(kind, state)}
      searchLabel={texts.search}
      extend={kind.addStatus}
      topics={kind.topics}
      bulk={[
        {label: texts.openAll, icon: "print", run: (ids) => navigate(linkWithin(place, ...ids))},
      ]}
    />
  );
}

type LockedProps = {kind: Kind; reason?: string; children?: Children};

/** The page for a user who may not read these certificates, or who has another `reason`. */
export function Locked({kind, reason, children}: LockedProps): VNode {
  const hidden = kind.findHidden();
  return (
    <>
      <Heading title={kind.title} />
      {hidden && <HiddenNote collection={hidden} isForOwners={kind.isOwned} />}
      <Empty icon="lock" title={reason ?? kind.place.texts.locked}>
        {children}
      </Empty>
    </>
  );
}

export function CertificatePages({kind, args}: {kind: Kind; args: string[]}): VNode {
  const {
    place,
    place: {texts},
  } = kind;
  if (kind.findHidden()) return <Locked kind={kind} />;
  const view = VIEWS.find((name) => name === (args[0] || "all"));
  if (!view) return <IssuedPage kind={kind} ids={[...new Set(args)]} />;
  if (kind.isForHolder)
    return (
      <>
        <Heading title={kind.title} />
        <List kind={kind} state="issued" />
      </>
    );
  return (
    <>
      <Heading title={kind.title} under={kind.howToIssue} />
      <section>
        <div class="segments">
          {VIEWS.map((name) => (
            <a href={linkWithin(place, name)} aria-current={name === view ? "page" : undefined}>
              {name === "all" ? texts.all : texts.states[name]}
            </a>
          ))}
        </div>
        {view === "outdated" ? (
          <OutdatedList kind={kind} />
        ) : (
          <List kind={kind} state={view === "all" ? undefined : view} />
        )}
      </section>
      <SiteSection place={place} />
    </>
  );
}
