// SPDX-License-Identifier: Apache-2.0
// One certificate that was issued, or several for printing.
import type {VNode} from "preact";
import {findChange} from "../state/change_list";
import {save} from "../state/changes";
import {mayCall, nameOf} from "../state/network";
import {useQuery} from "../state/query";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import {formatDay} from "../texts/format";
import {Button, Empty, Facts, Heading, Loading, NotFound, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {RecordBadge} from "../widgets/values";
import {type Kind, type Opened, StatusPill, linkWithin} from "./kind";
import {numberOf} from "./rows";

type Props = {kind: Kind; opened: Opened};

function WithdrawSheet({kind: {place, issued, withdraw}, opened: {key}}: Props): VNode {
  const {texts} = place;
  const submit = (): unknown =>
    save(
      {action: withdraw, id: key},
      {
        link: linkWithin(place, key),
        title: `${texts.states.withdrawn}: ${texts.certificate} ${numberOf(key)}`,
        records: [{collection: issued, key}],
      },
    );
  return (
    <Sheet title={texts.withdrawTitle} action={texts.withdraw} isDangerous onSubmit={submit}>
      <p>{texts.withdrawEffect}</p>
      <p>{texts.irreversible}</p>
    </Sheet>
  );
}

function StatusNote({kind: {place, isForHolder}, opened}: Props): VNode | null {
  const {texts} = place;
  const {value, isOnSite, paper, fault, correction} = opened;
  const {status, replaced_by: successor, withdrawn_by: wallet = "", withdrawn_at: time = 0} = value;
  if (value.state === "withdrawn")
    return (
      <Note
        kind="bad"
        title={texts.endedBy(texts.states[status], nameOf(wallet), formatDay(time))}
        buttons={successor && <Button href={linkWithin(place, successor)}>{texts.showNew}</Button>}
      >
        {isOnSite ? texts.notAccepted : texts.stillGenuine}
      </Note>
    );
  if (status === "outdated" || value.isSuperseded) return correction ?? null;
  if (status === "rejected") return <Note kind="bad" title={fault ?? texts.rejected} />;
  return isOnSite || !paper || isForHolder ? null : (
    <Note kind="good" title={value.replaces ? texts.readyInstead : texts.ready}>
      {texts.handOver}
    </Note>
  );
}

function About({kind, opened: {key, value, height, isOnSite}}: Props): VNode {
  const {texts} = kind.place;
  const [onSite, notOnSite] =
    value.state === "withdrawn"
      ? [texts.marked, texts.unmarked]
      : [texts.published, texts.unpublished];
  const isUnfit = value.status === "rejected" || value.status === "incomplete";
  return (
    <section>
      <h2>
        {texts.about} <RecordBadge collection={kind.issued} id={key} height={height} />
      </h2>
      <p>
        <a href={linkToRecord(kind.certified, value.record)}>
          <bdi>{value.holder}</bdi>
        </a>
      </p>
      <Facts
        class="after"
        rows={[
          [texts.state, <StatusPill status={value.status} texts={texts} />],
          [texts.number, numberOf(key)],
          [texts.issuedBy, nameOf(value.issued_by)],
          [texts.issued, formatDay(value.issued_at)],
          [texts.site, isUnfit ? t.common.no : isOnSite ? onSite : notOnSite],
        ]}
      />
    </section>
  );
}

const PrintButton = ({isMain}: {isMain: boolean}): VNode => (
  <Button class={isMain ? "main" : ""} icon="print" onClick={() => print()}>
    {t.common.print}
  </Button>
);

function One(props: Props): VNode {
  const {
    kind,
    opened: {
      value: {state, status},
      title,
      paper,
      fault,
      aside,
    },
  } = props;
  const {texts, page} = kind.place;
  const absence =
    state === "withdrawn"
      ? texts.deleted
      : status === "outdated" || status === "rejected"
        ? texts[status]
        : texts.missing;
  return (
    <div class="issued">
      <Heading title={title} back={[page, texts.all]}>
        {state !== "withdrawn" && mayCall(kind.withdraw) && (
          <Button onClick={() => showDialog(<WithdrawSheet {...props} />)}>{texts.withdraw}</Button>
        )}
        {paper && <PrintButton isMain={status === "issued"} />}
      </Heading>
      <StatusNote {...props} />
      <div class="split">
        {paper ?? (
          <div class="preview">
            <Empty icon="paper" title={texts.unavailable}>
              {fault ?? absence}
            </Empty>
          </div>
        )}
        <aside>
          <About {...props} />
          {paper && aside}
        </aside>
      </div>
    </div>
  );
}

function Several({kind, all, wanted}: {kind: Kind; all: Opened[]; wanted: number}): VNode {
  const {texts, page} = kind.place;
  const papers = all.flatMap(({value, paper}) => (value.status === "issued" && paper) || []);
  return (
    <div class="issued">
      <Heading title={kind.title} back={[page, texts.all]}>
        {papers.length > 0 && <PrintButton isMain />}
      </Heading>
      {papers.length < wanted && <Note kind="warn" title={texts.leftOut(wanted - papers.length)} />}
      {papers}
    </div>
  );
}

export function IssuedPage({kind, ids}: {kind: Kind; ids: string[]}): VNode {
  const query = useQuery(kind.topics, (signal) => kind.open(ids, signal));
  return (
    <Loaded query={query}>
      {(all) => {
        if (ids.length > 1) return <Several kind={kind} all={all} wanted={ids.length} />;
        if (all.length > 0) return <One kind={kind} opened={all[0]} />;
        return findChange(kind.issued, ids[0])?.isOpen ? <Loading /> : <NotFound />;
      }}
    </Loaded>
  );
}
