// SPDX-License-Identifier: Apache-2.0
import {useState} from "preact/hooks";
import {ReasonField} from "../forms/reason";
import {describePermanence} from "../registers/audience";
import {useLeaveWarning} from "../state/router";
import {t} from "../texts";
import "../texts/en/import";
import {formatNumber} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {DOUBTS, type Doubt} from "./doubts";
import {downloadResult} from "./downloads";
import type {Job} from "./job";
import {isOpen} from "./preview";
import {Progress, Stopped} from "./progress";
import {isListOfChanges, replacesValues} from "./overwriting";
import {FileNotes, OpenQuestions, Questions} from "./questions";
import {type Risk, type Row, isChange} from "./row";
import {RowTable} from "./row_table";
import type {Asked} from "./source";

type Props = {job: Job; onBack: () => void};

const needsAttention = (row: Row) => !!row.remark && row.status !== "unchanged" &&
  (!row.isLeftOut || (row.doubt === "value" && !row.isDecided));
const isCorrection = (row: Row) => row.status === "corrected";
const isOmittedCorrection = (row: Row) =>
  !!row.isLeftOut && !row.doubt && row.finding.status === "corrected";

/** A mistyped ID turns a new record into a correction of another one. */
function CorrectionsNote({job}: {job: Job}) {
  const included = job.rows.value.filter(isCorrection);
  const overwrites = included.length > 0;
  const rows = overwrites ? included : job.rows.value.filter(isOmittedCorrection);
  if (rows.length === 0) return null;
  const button = <Button onClick={() => job.setLeftOut(rows, overwrites)}>
    {overwrites ? t.import.keepExisting : t.import.overwriteExisting}
  </Button>;
  if (!overwrites) return <Note kind="lock" title={t.import.keepsExisting} buttons={button}/>;
  return <Note kind="warn" title={t.import.overwrites(formatNumber(rows.length))} buttons={button}>
    {t.import.overwriteAdvice}{" "}
    {isListOfChanges(job.source) && rows.some(({finding}) => replacesValues(finding)) &&
      t.import.purpose.replaces}
  </Note>;
}

function DoubtNote({job, doubt}: {job: Job; doubt: Doubt}) {
  const all = job.rows.value.filter((row) => row.doubt === doubt);
  if (all.length === 0) return null;
  const leftOut = all.filter((row) => row.isLeftOut).length;
  const texts = t.import.doubts;
  const button = <Button onClick={() => job.setLeftOut(all, leftOut === 0)}>
    {leftOut === 0 ? texts.leaveAllOut : texts.includeAll}
  </Button>;
  return <Note kind="warn" title={texts[doubt](formatNumber(all.length))} buttons={button}>
    {leftOut > 0 && texts.leftOut(formatNumber(leftOut))}
  </Note>;
}

export function Summary({rows}: {rows: Row[]}) {
  const open = rows.filter(needsAttention);
  const ready = rows.filter(isChange).length;
  const readyText = ready ? t.import.ready(formatNumber(ready)) : t.import.nothingToSave;
  if (open.length === 0) return <Note kind="good" title={readyText}/>;
  return <Note kind="warn" title={t.import.needAttention(formatNumber(open.length))}>
    {readyText} {!open.every(isChange) && t.import.faultyAdvice}{" "}
    {open.some(isChange) && t.import.warningAdvice}
  </Note>;
}

type RowTest = (row: Row) => boolean;

/** A list keeps the rows that the user has dealt with, so that their controls keep the focus. */
const LISTS: {name: keyof typeof t.import.lists; counts: RowTest; keeps?: RowTest}[] = [
  {name: "corrected", counts: isCorrection, keeps: isOmittedCorrection},
  {name: "attention", counts: needsAttention,
    keeps: (row) => !!row.isEdited || row.doubt === "value" ||
      (!!row.isLeftOut && !row.doubt && !isOmittedCorrection(row))},
  {name: "odd", counts: (row) => row.doubt === "odd"},
  {name: "jump", counts: (row) => row.doubt === "jump"},
  {name: "new", counts: (row) => row.status === "new"},
  {name: "equal", counts: (row) => row.doubt === "equal"},
  {name: "unchanged", counts: (row) => row.status === "unchanged"},
];

export function Lists({job, first}: {job: Job; first?: keyof typeof t.import.lists}) {
  const lists = LISTS.map(({name, counts, keeps}) =>
    ({name, counts, rows: job.rows.value.filter((row) => counts(row) || keeps?.(row))}))
    .filter(({rows}) => rows.length > 0);
  const [chosen, setChosen] = useState(first ?? lists.at(0)?.name);
  if (lists.length === 0) return null;
  const shown = lists.find(({name}) => name === chosen) ?? lists[0];
  return <>
    <div class="segments">{lists.map(({name, rows, counts}) =>
      <button key={name} type="button" aria-pressed={name === shown.name}
        onClick={() => setChosen(name)}>
        {formatNumber(rows.filter(counts).length)}{" "}
        {t.import.lists[name]}
      </button>)}
    </div>
    <RowTable key={shown.name} job={job} rows={shown.rows} isEditable={shown.name === "attention"}
      canLeaveOut={shown.name !== "new" && shown.name !== "unchanged"}/>
  </>;
}

/** The user is not asked about the risks in `given`. */
export function Permissions({job, given}: {job: Job; given?: Risk[]}) {
  const risks = new Set([...job.rows.value.flatMap(({risk}) => risk ?? []), ...job.allowed]
    .filter((risk) => !given?.includes(risk)).sort());
  return <div class="after">{[...risks].map((risk) => <label key={risk} class="tickbox">
    <input type="checkbox" checked={job.allowed.has(risk)}
      onChange={({currentTarget}) => job.setAllowed(risk, currentTarget.checked)}/>
    {t.import.allow[risk]}
  </label>)}</div>;
}

/** Only the values show that a list of people is about to go into a table of things. */
function PublicTexts({job}: {job: Job}) {
  const texts = job.publicTexts.value;
  if (texts.length === 0 || !job.rows.value.some(isChange)) return null;
  return <div class="public-texts after">
    <Note kind="warn" title={t.import.becomePublic}>
      {describePermanence()}
      {texts.map(({field, samples}) => <span key={field} class="line">
        <b><bdi>{job.source.findField(field)?.label ?? field}</bdi>:</b>{" "}
        {samples.map((one, at) => <>{at > 0 && " · "}<bdi>{one}</bdi></>)}
      </span>)}
    </Note>
  </div>;
}

function Buttons({job, onBack}: Props) {
  const ready = job.rows.value.filter(isChange).length;
  const corrections = job.rows.value.filter(isCorrection).length;
  return <div class="buttons after">
    {ready === 0 ? <Button onClick={() => downloadResult(job)}>{t.import.receipt}</Button>
      : <button class="main" aria-disabled={!job.canSend} onClick={() => job.send()}>
        {t.import.save(formatNumber(ready))}
        {corrections > 0 && ` ${t.import.andOverwrite(formatNumber(corrections))}`}
      </button>}
    <Button onClick={onBack}>{t.common.back}</Button>
    {job.openEdits.value > 0 && <span class="under">{t.import.checksAgain}</span>}
  </div>;
}

export function CheckStep({job, onBack}: Props) {
  const rows = job.rows.value;
  const phase = job.phase.value;
  useLeaveWarning(rows.some((row) => row.isEdited && isChange(row)) && t.import.leaveEdited);
  // The user has seen these in the step before.
  const [seen] = useState(() => new Set(job.source.questions.value.map(({option}) => option)));
  if (job.error.value) return <Stopped job={job}/>;
  const isNew = (question: Asked) =>
    !seen.has(question.option) || (isOpen(question) && question.answer === undefined);
  return <section>
    <Questions source={job.source} shows={isNew} onAnswer={() => job.checkAgain()}/>
    <div role="status">
      <OpenQuestions source={job.source}/>
      {phase === "waiting" && <Note kind="lock" title={t.import.waitsForPending}/>}
      {phase === "checked" && <>
        <FileNotes source={job.source}/><CorrectionsNote job={job}/>
        {DOUBTS.map((doubt) => <DoubtNote key={doubt} job={job} doubt={doubt}/>)}
        <Summary rows={rows}/>
      </>}
    </div>
    {phase === "checked"
      ? <>
        <Lists job={job}/><Permissions job={job}/><ReasonField reason={job.reason}/>
        <PublicTexts job={job}/><Buttons job={job} onBack={onBack}/>
      </>
      : <Progress done={job.checkedRows.value} all={job.source.layout.value!.rows}
          describe={t.import.checked}>
          <p class="after"><Button onClick={onBack}>{t.common.cancel}</Button></p>
        </Progress>}
  </section>;
}
