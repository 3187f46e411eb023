// SPDX-License-Identifier: Apache-2.0
// One certificate of a record.  The ledger has only the hash of what it shows, so the paper shows
// the present values, and only while they have this hash.
import {isPublished} from "jotchain/certificate_status";
import {readCertified, writeRecordLink} from "jotchain/record_certificates";
import type {
  CertificateKind, CertificateSite, CertifiedContent, IssuedRecord,
} from "jotchain/types";
import type {VNode} from "preact";
import {findChange} from "../state/changes";
import {titleOfKind} from "../state/descriptions";
import {mayCall, nameOf} from "../state/network";
import {useQuery} from "../state/query";
import {readRecord} from "../state/records";
import {linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatDay} from "../texts/format";
import {CopyButton, Empty, Facts, Heading, Loading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {RecordBadge} from "../widgets/values";
import {IssueButton, describeObstacle} from "./issue";
import {PrintButton} from "./paper";
import {RecordPaper, wordingOf} from "./record_paper";
import {numberOf} from "./rows";
import {readSiteAt} from "./site";
import {
  type Certificate, type KindProps, StatusPill, addStatus, findIssuer, linkToCertified, listTopics,
  placeOf,
} from "./status";
import {WithdrawButton} from "./withdraw";

/** `successor` is what a new certificate would show, if this one is out of date. */
type Opened =
  {value: Certificate; height: number; site: CertificateSite; successor?: CertifiedContent};
type Props = KindProps & Opened & {id: string};

async function open(kind: CertificateKind, id: string): Promise<Opened | null> {
  const [found, site] =
    await Promise.all([readRecord<IssuedRecord>(kind.issued, id), readSiteAt(placeOf(kind))]);
  if (!found || !site || found.value.owner !== findIssuer(kind)) return null;
  const [row] = await addStatus(kind, [found]);
  const [successor] = await readCertified(client, kind,
    row.value.status === "outdated" ? [{record: row.value.record, members: kind.members}] : []);
  return {value: row.value, height: row.height, site: site.value, successor};
}

function StatusNote({kind, id, value, height, site, successor}: Props): VNode | null {
  const texts = t.certified;
  const isOnSite = isPublished(site, {height});
  const {status, withdrawn_by: wallet = "", withdrawn_at: time = 0} = value;
  if (status === "withdrawn")
    return <Note kind="bad"
      title={texts.endedBy(texts.states[status], nameOf(wallet), formatDay(time))}>
      {isOnSite ? texts.notAccepted : texts.stillGenuine}
    </Note>;
  if (successor) {
    const obstacle = describeObstacle(kind, successor);
    const replace = !obstacle && mayCall(kind.actions.issue) &&
      <IssueButton kind={kind} content={successor} replaces={id}/>;
    return <Note kind="warn" title={texts.outdated} buttons={replace}>
      {obstacle || texts.changed} {texts.siteSaysSo}
    </Note>;
  }
  if (status === "rejected") return <Note kind="bad" title={texts.rejected}/>;
  return isOnSite ? null : <Note kind="good" title={texts.ready}>{texts.handOver}</Note>;
}

function About({kind, id, value, height, site}: Props): VNode {
  const texts = t.certified;
  const {status, record} = value;
  const [onSite, notOnSite] =
    status === "withdrawn" ? [texts.marked, texts.unmarked] : [texts.published, texts.unpublished];
  return <section>
    <h2>{texts.about} <RecordBadge collection={kind.issued} id={id} height={height}/></h2>
    <p><a href={linkToRecord(kind.collection, record)}>{wordingOf(kind).nameRecord(record)}</a></p>
    <Facts class="after" rows={[
      [texts.state, <StatusPill status={status}/>],
      [texts.number, numberOf(id)],
      [texts.issuedBy, nameOf(value.issued_by)],
      [texts.issued, formatDay(value.issued_at)],
      [texts.site,
        status === "rejected" ? t.common.no : isPublished(site, {height}) ? onSite : notOnSite],
    ]}/>
  </section>;
}

function One(props: Props): VNode {
  const {kind, id, site, value} = props;
  const {status, content, link: secret, shows} = value;
  const texts = t.certified;
  const isShown = (status === "issued" || status === "expired") && shows === content?.shows;
  const link = isShown && typeof secret === "string" && writeRecordLink(site, id, secret);
  const absence = {withdrawn: texts.deleted, outdated: texts.outdated, rejected: texts.rejected};
  return <div class="issued">
    <Heading title={`${titleOfKind(kind)} ${numberOf(id)}`}
      back={[linkToCertified(kind), texts.all]}>
      {status !== "withdrawn" && <WithdrawButton action={{action: kind.actions.withdraw, id}}
        record={{collection: kind.issued, key: id}} link={linkToCertified(kind, id)}
        texts={texts}/>}
      {link && <PrintButton isMain={status === "issued"}/>}
    </Heading>
    <StatusNote {...props}/>
    <div class="split">
      {link && content ? <RecordPaper kind={kind} shown={content} site={site}
        issue={{id, link, by: nameOf(value.issued_by), time: value.issued_at}}/>
        : <div class="preview"><Empty icon="paper" title={texts.unavailable}>
          {absence[status as keyof typeof absence] ?? texts.missing}
        </Empty></div>}
      <aside>
        <About {...props}/>
        {link && <section>
          <h2>{texts.link}</h2>
          <p class="hint">{texts.linkHint}</p>
          <p class="after"><CopyButton text={link}/></p>
        </section>}
      </aside>
    </div>
  </div>;
}

export function IssuedPage({kind, id}: KindProps & {id: string}): VNode {
  const query = useQuery(listTopics(kind), () => open(kind, id), [kind.members]);
  return <Loaded query={query}>{(opened) => {
    if (!opened) return findChange(kind.issued, id)?.isOpen ? <Loading/> : <NotFound/>;
    return <One {...opened} kind={kind} id={id}/>;
  }}</Loaded>;
}
