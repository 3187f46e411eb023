// SPDX-License-Identifier: Apache-2.0
// Pastes a range through the importer.  It shows the preview only if anything is doubtful.
import {signal} from "@preact/signals";
import {findFormatMismatch} from "jotchain/formats";
import {listCreatedKeys} from "jotchain/outcome";
import {TaskQueue} from "jotchain/time";
import type {VNode} from "preact";
import {WaitNote} from "../../bulk/progress";
import {findTransaction} from "../../bulk/transactions";
import {findObstacle} from "../../forms/readers";
import {warnOfFormerReaders} from "../../forms/revisions";
import {doubtOf} from "../../import/doubts";
import {Job} from "../../import/job";
import {type Row, isChange} from "../../import/row";
import {Source} from "../../import/source";
import {reportFailure} from "../../records/failure";
import {stepsOf} from "../../records/steps";
import {changes} from "../../state/change_list";
import {VALUES_ONLY, readRecords} from "../../state/records";
import {useLeaveWarning} from "../../state/router";
import {isInTerminal, walletId} from "../../state/session";
import {waitUntil} from "../../state/wait_until";
import {t} from "../../texts";
import "../../texts/en/import";
import "../../texts/en/transfer";
import {findSign} from "../../texts/locale_spelling";
import {Progress} from "../../ui/progress";
import {openDialog, showDialog} from "../../widgets/dialog";
import type {GridRange} from "../shown_list";
import {checkSize} from "./copy";
import {PastePlan} from "./paste_plan";
import {PastePreview} from "./paste_preview";
import {writeNumbers} from "./pasted_numbers";
import {type Records, fillSelection} from "./pasted_rows";
import {findDecimalMark, readRange} from "./range_text";

const pastes = new TaskQueue();
const openPastes = signal(0);
const runningJob = signal<Job | undefined>(undefined);

const keyOf = (record = ""): string => record.slice(record.indexOf("/") + 1);
const isSettled = (job: Job): boolean =>
  !!job.error.value || ["saved", "final"].includes(job.phase.value);

/** The table may not show the user's last edits yet. */
async function readBelow(collection: string, keys: string[]): Promise<Records> {
  await waitUntil(() => changes.value.every(({state}) => state.value !== "waiting"));
  const records = await readRecords(collection, keys, VALUES_ONLY);
  if (records.size < keys.length) throw new Error(t.forms.deletedMeanwhile);
  return records;
}

function makeJob(plan: PastePlan, title: string, decimalMark?: string): Job {
  const obstacle = plan.fields.some(({isPrivate}) => isPrivate) && findObstacle(plan.called);
  if (obstacle) throw new Error(obstacle);
  const {file, maps, repeated} = plan.writeFile();
  const job = new Job(
    new Source(plan.called, "clipboard", file, {
      maps,
      header_row: 1,
      decimal_mark: decimalMark,
    }).withKeysIn(repeated),
    {title, ignores: (code) => ["equal", "odd"].includes(doubtOf(code))},
  );
  // Both protect against an old file.  This user sees the present rows, and has chosen the place.
  job.allowed.add("revert").add("unnumbered");
  return job;
}

function listNotes(job: Job, plan: PastePlan, collection: string, before: Records): string[] {
  const findings = job.rows.value.filter(({isLeftOut}) => !isLeftOut).map(({finding}) => finding);
  const readers = findings
    .filter(isChange)
    .map(({record, changes: changed = []}) =>
      warnOfFormerReaders(
        collection,
        before.get(keyOf(record))?.value,
        new Map(changed.map(({member, after}) => [member, after])),
      ),
    );
  return [...plan.listNotes(findings), ...new Set(readers.filter(Boolean))];
}

/** A time without a zone is in that of the user, as it is when the user types it. */
function isDoubtful(job: Job, plan: PastePlan): boolean {
  const {questions, notes} = job.source.layout.value!;
  return (
    notes.length > 0 ||
    job.reason.draft?.isOptional === false ||
    questions.some(({option, proposal}) => option !== "time-zone" || proposal === undefined) ||
    job.rows.value.some(
      ({status, risk, remark, finding}) =>
        status === "faulty" || risk || (remark && plan.hasWarning(finding)),
    )
  );
}

async function remember(job: Job, {list}: GridRange, before: Records, saved: Row[]) {
  const corrected = saved
    .filter(({status}) => status === "corrected")
    .map(({finding}) => keyOf(finding.record));
  // Only the receipts have the running numbers.
  const transactions = await Promise.all(
    [
      ...new Set(
        saved.filter(({status}) => status === "new").map((row) => row.receipt!.transaction),
      ),
    ].map((id) => findTransaction(id)),
  );
  stepsOf(list.collection).add(job.title, [
    ...corrected.map((key) => ({key, before: before.get(key)!.value})),
    ...transactions.flatMap((one) => listCreatedKeys(one ?? {})).map((key) => ({key})),
  ]);
}

/** Returns when the user has closed the dialog.  It closes itself if all rows are saved. */
async function showPreview(preview: VNode): Promise<void> {
  // The user may have opened another one while the node checked the rows.
  await waitUntil(() => !openDialog.value);
  showDialog(preview);
  await waitUntil(() => openDialog.value !== preview);
}

async function paste(
  range: GridRange,
  cells: string[][],
  keys: string[],
  decimalMark?: string,
): Promise<void> {
  const {collection, title} = range.list;
  const before = await readBelow(collection, keys);
  async function readOthers(all: string[]): Promise<void> {
    const others = all.filter((key) => !before.has(key) && !findFormatMismatch("key", key));
    for (const [key, row] of await readRecords(collection, others, VALUES_ONLY))
      before.set(key, row);
  }
  await readOthers(new PastePlan(range, cells, keys, before).ownKeys);
  const plan = new PastePlan(range, cells, keys, before);
  if (plan.isEmpty) return;
  const wallet = walletId.value;
  const job = (runningJob.value = makeJob(plan, t.clipboard.pasted(title), decimalMark));
  const saved: Row[] = [];
  const collectSaved = (): unknown =>
    saved.push(
      ...job.rows.value
        .filter((row) => isChange(row) && row.receipt?.height)
        .map((row) => ({...row})),
    );
  async function send(): Promise<void> {
    // The user can change a key in the preview.
    await readOthers(
      job.rows.value
        .filter(({status}) => status === "corrected")
        .map(({finding}) => keyOf(finding.record)),
    );
    job.send();
    if (job.phase.value !== "sending") return;
    await waitUntil(() => isSettled(job));
    collectSaved();
  }
  const notes = (): string[] => listNotes(job, plan, collection, before);
  try {
    job.check();
    await waitUntil(() => job.phase.value === "checked" || job.error.value);
    if (walletId.value !== wallet) return;
    const isClean = !job.error.value && !isDoubtful(job, plan) && notes().length === 0;
    if (isClean && job.rows.value.some(isChange)) await send();
    if (isClean && !job.error.value && job.rows.value.every(({status}) => status !== "faulty"))
      return;
    let sending: Promise<void> | undefined;
    await showPreview(
      <PastePreview job={job} listNotes={notes} onSend={() => (sending = send())} />,
    );
    await sending;
  } finally {
    runningJob.value = undefined;
    if (saved.length > 0) await remember(job, range, before, saved);
    job.stop();
  }
}

/** It must be called while the event is handled. */
export function pasteRange(range: GridRange, data: DataTransfer): void {
  const [plain, html] = ["text/plain", "text/html"].map((type) => data.getData(type));
  async function start(): Promise<void> {
    if (!walletId.value || isInTerminal())
      throw new Error(walletId.value ? t.clipboard.inTerminal : t.errors.signedOut);
    checkSize(0, plain.length);
    const pasted = readRange(plain, html);
    checkSize(Math.max(pasted.length, pasted.length === 1 ? range.rowCount : 0));
    const filled = fillSelection(pasted, range);
    checkSize(
      filled.length,
      filled.flat().reduce((sum, {text}) => sum + text.length, 0),
    );
    // A range that the grid has copied shows its exact numbers.
    const ownMark = findDecimalMark(html);
    const gridColumns = ownMark ? [] : range.list.gridColumns.slice(range.column);
    const columns = gridColumns.map(({column}) => column);
    const cells = writeNumbers(filled, columns, findSign(t.locale, "decimal"));
    const keys = (await range.readRows(cells.length)).map(({key}) => key);
    await pastes.run(() => paste(range, cells, keys, ownMark));
  }
  if (!plain) return;
  ++openPastes.value;
  const done = start()
    .catch(reportFailure(t.clipboard.paste))
    .finally(() => --openPastes.value);
  void stepsOf(range.list.collection).turns.run(() => done);
}

/** Tells of a paste that has no dialog. */
export function PasteStatus(): VNode {
  const job = runningJob.value;
  const isRunning = openPastes.value > 0;
  useLeaveWarning(job?.phase.value === "sending" && !job.error.value && t.import.leaveRunning);
  const rows = job?.phase.value === "sending" ? job.rows.value.filter(isChange) : [];
  const done = rows.filter(({receipt}) => receipt?.height).length;
  return (
    <div class="pasting" role="status" aria-busy={isRunning}>
      {isRunning && !openDialog.value && (
        <div class="working">
          {rows.length > 0 ? (
            <Progress done={done} all={rows.length} describe={t.import.saving} />
          ) : (
            <p>{t.clipboard.isRunning}</p>
          )}
          <WaitNote />
        </div>
      )}
    </div>
  );
}
