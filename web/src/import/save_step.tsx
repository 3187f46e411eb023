// SPDX-License-Identifier: Apache-2.0
import {WaitNote} from "../bulk/progress";
import {linkToList, useLeaveWarning} from "../state/router";
import {t} from "../texts";
import "../texts/en/import";
import {formatNumber} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {Badge} from "../widgets/values";
import {downloadResult} from "./downloads";
import type {Job} from "./job";
import {Progress, Stopped} from "./progress";
import {isChange, isUnsaved} from "./row";
import {RowTable} from "./row_table";

type Props = {job: Job; onRestart: () => void};

function Sending({job}: {job: Job}) {
  useLeaveWarning(t.import.leaveRunning);
  const all = job.rows.value.filter(isChange).length;
  const unsaved = job.rows.value.filter(isUnsaved);
  const pending = unsaved.filter(({receipt}) => receipt).length;
  return <Progress done={all - unsaved.length} all={all} describe={t.import.saving}>
    <WaitNote/>
    <p><Badge state="waiting">{t.import.pending(formatNumber(pending))}</Badge></p>
    <p class="under after">{t.import.keepOpen}</p>
  </Progress>;
}

function Saved({job}: {job: Job}) {
  const saved = job.rows.value.filter(isChange).length;
  if (saved === 0) return <Note kind="warn" title={t.common.nothingChanged}/>;
  const state = job.phase.value === "final" ? "final" : "saved";
  return <Note kind="good" title={t.import.saved(formatNumber(saved))}
    buttons={<Badge state={state}/>}/>;
}

function linkToRecords({rows, source}: Job) {
  const record = rows.value.find(({finding}) => finding.record)?.finding.record;
  const collection = record?.split("/")[0] ?? source.target.collections[0];
  return collection && linkToList(collection);
}

function Buttons({job, onRestart}: Props) {
  const link = !job.error.value && linkToRecords(job);
  return <>
    <div class="buttons">
      {link && <Button class="main" href={link}>{t.import.showRecords}</Button>}
      <Button icon="export" onClick={() => downloadResult(job)}>{t.import.receipt}</Button>
      <Button onClick={onRestart}>{t.import.another}</Button>
    </div>
    <p class="under after">{t.import.receiptAdvice}</p>
  </>;
}

export function SaveStep({job, onRestart}: Props) {
  const faulty = job.rows.value.filter(({status}) => status === "faulty");
  const hasStopped = !!job.error.value;
  const isSending = !hasStopped && job.phase.value === "sending";
  return <>
    <section>
      {hasStopped && <Stopped job={job}/>}
      <div role="status">{!hasStopped && !isSending && <Saved job={job}/>}</div>
      {isSending ? <Sending job={job}/> : <Buttons job={job} onRestart={onRestart}/>}
    </section>
    {faulty.length > 0 && <section>
      <h2>{t.import.wereLeftOut(formatNumber(faulty.length))}</h2>
      <RowTable job={job} rows={faulty}/>
    </section>}
  </>;
}
