// SPDX-License-Identifier: Apache-2.0
// The preview of the importer, for a paste.
import type {VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {WaitNote} from "../../bulk/progress";
import {ReasonField} from "../../forms/reason";
import {Lists, Permissions, Summary} from "../../import/check_step";
import type {Job} from "../../import/job";
import {Stopped} from "../../import/progress";
import {FileNotes, OpenQuestions, Questions} from "../../import/questions";
import {isChange, isUnsaved} from "../../import/row";
import {RowTable} from "../../import/row_table";
import {t} from "../../texts";
import "../../texts/en/import";
import "../../texts/en/transfer";
import {formatNumber} from "../../texts/format";
import {Note} from "../../ui/basics";
import {Progress} from "../../ui/progress";
import {closeDialog} from "../../widgets/dialog";
import {Sheet} from "../../widgets/sheet";

type Props = {job: Job; listNotes: () => string[]; onSend: () => Promise<void>};

function Check({job, listNotes}: Props): VNode {
  const notes = job.hasOpenQuestion ? [] : listNotes();
  return (
    <>
      <Questions source={job.source} onAnswer={() => job.checkAgain()} />
      <div role="status">
        <OpenQuestions source={job.source} />
        <FileNotes source={job.source} />
        {notes.length > 0 && (
          <Note
            kind="warn"
            title={notes.map((note) => (
              <span class="line">{note} </span>
            ))}
          />
        )}
        {!job.hasOpenQuestion && <Summary rows={job.rows.value} />}
      </div>
      {!job.hasOpenQuestion && (
        <>
          <Lists job={job} first="attention" />
          <Permissions job={job} given={["revert", "unnumbered"]} />
          <ReasonField reason={job.reason} />
          <p class="under">{job.openEdits.value > 0 && t.import.checksAgain}</p>
        </>
      )}
    </>
  );
}

/** The contract can refuse a row that has passed the check. */
function Result({job}: {job: Job}): VNode {
  const faulty = job.rows.value.filter(({status}) => status === "faulty");
  const saved = job.rows.value.filter(isChange).length;
  return (
    <>
      <Note kind="warn" title={t.import.wereLeftOut(formatNumber(faulty.length))}>
        {saved > 0 && t.import.saved(formatNumber(saved))}
      </Note>
      <RowTable job={job} rows={faulty} />
    </>
  );
}

export function PastePreview(props: Props): VNode {
  const {job, onSend} = props;
  const phase = job.error.value ? "stopped" : job.phase.value;
  const rows = job.rows.value;
  const ready = rows.filter(isChange).length;
  const isSaved = phase === "saved" || phase === "final";
  const isComplete =
    isSaved &&
    rows.every((row) => row.status !== "faulty" || row.isLeftOut || !isChange(row.finding));
  useLayoutEffect(() => void (isComplete && closeDialog()), [isComplete]);
  // The first field has the key, which is rarely the fault.
  useLayoutEffect(
    () => document.querySelector<HTMLElement>("dialog [aria-invalid=true]")?.focus(),
    [],
  );
  async function submit(): Promise<false> {
    // Enter in a cell must not save what the user has not seen checked.
    if (job.canSend) await onSend();
    return false;
  }
  const maySave = phase === "checked" && ready > 0 && !job.hasOpenQuestion;
  return (
    <Sheet
      title={t.clipboard.preview}
      onSubmit={submit}
      action={maySave ? t.import.save(formatNumber(ready)) : undefined}
    >
      <div class="import roomy" aria-busy={job.openEdits.value > 0}>
        {phase === "stopped" ? (
          <Stopped job={job} />
        ) : phase === "checked" ? (
          <Check {...props} />
        ) : isSaved ? (
          <Result job={job} />
        ) : phase === "sending" ? (
          <Progress
            done={ready - rows.filter(isUnsaved).length}
            all={ready}
            describe={t.import.saving}
          >
            <WaitNote />
          </Progress>
        ) : (
          <p role="status">{t.import.checksAgain}</p>
        )}
      </div>
    </Sheet>
  );
}
