// SPDX-License-Identifier: Apache-2.0
// Certificates that were issued.  The paper shows the verified credential, never the record's copy.
import {VerificationError} from "jotchain";
import {isPublished} from "jotchain/certificate_status";
import {openCertificate, withdrawCertificate} from "jotchain/certificates";
import type {CertificateRecord, Correction, Row} from "jotchain/types";
import {PrintButton} from "../../certificates/paper";
import {WithdrawButton} from "../../certificates/withdraw";
import {findChange} from "../../state/changes";
import {nameOf} from "../../state/network";
import {useQuery} from "../../state/query";
import {readRecords} from "../../state/records";
import {linkTo} from "../../state/router";
import {client} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatDay, labelOf} from "../../texts/format";
import {Button, Empty, Facts, Heading, Loading, NotFound, Note} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {RecordBadge} from "../../widgets/values";
import {saveFile, savePicture} from "./files";
import {describeDelay, useIssuing, useSources} from "./issuing";
import {SOURCES, mayIssue} from "./notices";
import {Paper, type Verified} from "./paper";
import {SITE, readSite} from "./site";
import {type Certificate, StatePill, addStatus, isOutdated, numberOf} from "./status";

/** `isOnSite` says whether the website knows the last change.  `fault` says why it is invalid. */
type Opened = Row<Certificate> & {isOnSite: boolean; verified?: Verified; fault?: string};

/** A certificate that does not verify still has a page, so that it can be withdrawn. */
async function verifyRecord(record: Certificate) {
  if (record.isRejected) return {fault: t.certificates.rejected};
  try {
    return {verified: await openCertificate(client, record)};
  } catch (error) {
    if (error instanceof VerificationError) return {fault: error.message};
    throw error;
  }
}

async function openAll(ids: string[], signal: AbortSignal) {
  const PER_REQUEST = 20;
  const site = (await readSite())?.value;
  const opened: Opened[] = [];
  for (const rest = [...ids]; rest.length > 0;) {
    const some = rest.splice(0, PER_REQUEST);
    const rows = await readRecords<CertificateRecord>("certificates", some, {signal});
    for (const row of await addStatus(some.flatMap((id) => rows.get(id) ?? [])))
      opened.push({...row, isOnSite: isPublished(site, row), ...await verifyRecord(row.value)});
  }
  return opened;
}

function WithdrawnNote({value, isOnSite}: Opened) {
  const texts = t.certificates;
  const {replaced_by: successor, withdrawn_by: wallet = "", withdrawn_at: time = 0} = value;
  const state = successor ? texts.states.replaced : texts.states.withdrawn;
  const show =
    successor && <Button href={linkTo("certificates", successor)}>{texts.showNew}</Button>;
  return <Note kind="bad" title={texts.endedBy(state, nameOf(wallet), formatDay(time))}
    buttons={show}>{isOnSite ? texts.notAccepted : texts.stillGenuine}</Note>;
}

/** A transcript is replaced by one with all present grades, and others keep their courses. */
function ReplaceNote({value: {id, student, courses, transcript, corrections}, verified}: Opened) {
  const texts = t.certificates;
  const {data: sources} = useSources(student);
  const {start, notes, isBusy} = useIssuing();
  const request = {student, courses: transcript ? undefined : courses, replaces: id};
  const delay = sources && describeDelay(sources, request.courses);
  const canReplace = mayIssue() && corrections.every(({now}) => now !== undefined);
  function describe({course, then, now}: Correction) {
    const grade = verified?.facts.grades.find((one) => one.course === course);
    const what = grade?.name ?? course ?? texts.name;
    return now === undefined ? texts.erased(what) : texts.corrected(what, then, now);
  }
  const replace = <button class="main" disabled={!sources || !!delay} aria-disabled={isBusy}
    onClick={() => start(request)}>{texts.replace}</button>;
  return <>
    <Note kind="warn" title={texts.outdated} buttons={canReplace && replace}>
      {corrections.map(describe).join(" ")} {texts.siteSaysSo}
      {canReplace && delay && ` ${delay}`}
    </Note>
    {notes}
  </>;
}

function StateNote(opened: Opened) {
  const {ready, readyInstead, handOver} = t.certificates;
  if (opened.value.state === "withdrawn") return <WithdrawnNote {...opened}/>;
  if (isOutdated(opened) && !opened.fault) return <ReplaceNote {...opened}/>;
  if (opened.isOnSite || !opened.verified) return null;
  return <Note kind="good" title={opened.value.replaces ? readyInstead : ready}>{handOver}</Note>;
}

function About({value, height, isOnSite, verified, fault}: Opened) {
  const texts = t.certificates;
  const onSite = {issued: texts.published, withdrawn: texts.marked, incomplete: t.common.no};
  const notOnSite = value.state === "withdrawn" ? texts.unmarked : texts.unpublished;
  return <aside>
    <section>
      <h2>{texts.about} <RecordBadge collection="certificates" id={value.id} height={height}/></h2>
      <Facts rows={[
        [texts.state, <StatePill certificate={{...value, isRejected: !!fault}}/>],
        [texts.number, numberOf(value.id)],
        [texts.issuedBy, nameOf(value.issued_by)],
        [texts.issued, formatDay(value.issued_at)],
        [texts.site, fault ? t.common.no : isOnSite ? onSite[value.state] : notOnSite],
      ]}/>
    </section>
    {verified && <section>
      <h2>{texts.othersSee}</h2>
      <p class="under">{texts.codeLeads}</p>
    </section>}
  </aside>;
}

function One(opened: Opened) {
  const texts = t.certificates;
  const {value: {id, state, student, holder, subject}, verified, fault} = opened;
  return <div class="issued">
    <Heading title={subject} back={[linkTo("students", student), holder]}>
      {state !== "withdrawn" && <WithdrawButton action={withdrawCertificate(id)} texts={texts}
        record={{collection: "certificates", key: id}} link={linkTo("certificates", id)}/>}
      {verified && <>
        <Button icon="export" onClick={() => saveFile(verified)}>{texts.saveFile}</Button>
        <Button icon="export" onClick={() => savePicture(verified)}>{texts.savePicture}</Button>
        <PrintButton isMain={!isOutdated(opened)}/>
      </>}
    </Heading>
    <StateNote {...opened}/>
    <div class="split">
      {verified ? <Paper content={verified.facts} issued={verified}/>
        : <div class="preview"><Empty icon="paper" title={texts.unavailable}>
          {fault ?? (state === "withdrawn" ? texts.deleted : texts.missing)}
        </Empty></div>}
      <About {...opened}/>
    </div>
  </div>;
}

function Several({all, wanted}: {all: Opened[]; wanted: number}) {
  const valid = all.filter((one) => !isOutdated(one)).flatMap(({verified}) => verified ?? []);
  const leftOut = wanted - valid.length;
  return <div class="issued">
    <Heading title={labelOf("certificates")} back={["#certificates", t.certificates.all]}>
      {valid.length > 0 && <PrintButton isMain/>}
    </Heading>
    {leftOut > 0 && <Note kind="warn" title={t.certificates.leftOut(leftOut)}/>}
    {valid.map((one) => <Paper key={one.facts.id} content={one.facts} issued={one}/>)}
  </div>;
}

export function Issued({ids}: {ids: string[]}) {
  const query = useQuery([...SOURCES, SITE], (signal) => openAll(ids, signal));
  return <Loaded query={query}>{(all) => {
    if (ids.length > 1) return <Several all={all} wanted={ids.length}/>;
    if (all.length > 0) return <One {...all[0]}/>;
    return findChange("certificates", ids[0])?.isOpen ? <Loading/> : <NotFound/>;
  }}</Loaded>;
}
