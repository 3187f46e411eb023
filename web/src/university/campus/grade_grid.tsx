// SPDX-License-Identifier: Apache-2.0
// The form in which a teacher enters the grades of a class.
import type {Row} from "jotchain/types";
import {useId, useLayoutEffect, useRef, useState} from "preact/hooks";
import {describeError} from "../../state/errors";
import {nameOf} from "../../state/network";
import {linkTo, useLeaveWarning} from "../../state/router";
import {t} from "../../texts";
import {Value} from "../../widgets/untyped_value";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {Button} from "../../ui/basics";
import {type Course, type Seat, readText, titleOf} from "./data";
import {GradeDrafts} from "./grade_drafts";
import {useGradeHints} from "./grade_hints";
import {GradeBadge, SeatTable, idColumn, nameColumn} from "./seats";

/** After the last field, the focus goes to the button that saves. */
function moveFocus(event: KeyboardEvent) {
  const step = {Enter: event.shiftKey ? -1 : 1, ArrowDown: 1, ArrowUp: -1}[event.key];
  if (!step || event.isComposing) return;
  event.preventDefault();
  const field = event.target as HTMLInputElement;
  const stops = [...field.form!.querySelectorAll<HTMLElement>("td input, button.main")];
  const next = stops[stops.indexOf(field) + step];
  if (event.repeat && next instanceof HTMLButtonElement) return;  // A held key must not save.
  next?.focus();
  if (next instanceof HTMLInputElement) next.select();
}

/**
 * Puts each line into the field of a student; an empty line changes nothing.  If the lines do not fit,
 * grades could go to the wrong students, so it only returns the reason.
 */
function pasteColumn(text: string, seats: Row<Seat>[], drafts: GradeDrafts) {
  const lines = text.trimEnd().split(/\r\n?|\n/);
  if (text.includes("\t")) return t.campus.severalColumns;
  if (lines.length > seats.length) return t.campus.tooManyLines(lines.length, seats.length);
  for (const [index, line] of lines.entries())
    if (line.trim()) drafts.type(seats[index], line.trim());
}

type SeatProps = {seat: Row<Seat>; drafts: GradeDrafts};

function Conflict({seat, drafts, onDecide}: SeatProps & {onDecide: () => void}) {
  const {by, grade} = seat.value.grade!.value;
  return <>
    <p class="error">
      {t.campus.gradedMeanwhile(nameOf(by))} <b><Value value={grade} isPrivate/></b>
    </p>
    <div class="buttons" onClick={onDecide}>
      <Button onClick={() => drafts.discard(seat)}>{t.campus.keepTheirs}</Button>
      <Button onClick={() => drafts.overrule(seat)}>{t.campus.useMine}</Button>
    </div>
  </>;
}

/** `shown` has the rows of the table, in its order. */
function GradeField({seat, drafts, shown, hint}: SeatProps & {shown: Row<Seat>[]; hint: string}) {
  const {student, name, grade} = seat.value;
  const [pasteError, setPasteError] = useState<string>();
  const field = useRef<HTMLInputElement>(null);
  const messageId = useId();
  const hintId = useId();
  const error = pasteError ?? drafts.refusal(seat);
  const hasConflict = drafts.hasConflict(seat);
  function paste(event: ClipboardEvent) {
    const text = event.clipboardData?.getData("text/plain") ?? "";
    if (!/[\r\n\t]/.test(text)) return;
    event.preventDefault();
    setPasteError(pasteColumn(text, shown.slice(shown.indexOf(seat)), drafts));
  }
  return <>
    <div class="row">
      <input ref={field} autocomplete="off" spellcheck={false} enterkeyhint="next"
        aria-label={t.campus.gradeOf(titleOf("students", student, name))}
        aria-invalid={hasConflict || !!error} aria-describedby={`${messageId} ${hintId}`}
        value={drafts.text(seat)}
        onInput={(event) => drafts.type(seat, event.currentTarget.value)}
        onKeyDown={moveFocus} onPaste={paste} onBlur={() => setPasteError(undefined)}/>
      {grade && !readText(grade.value.grade) && <Value value={grade.value.grade} isPrivate/>}
      {drafts.isUnsaved(seat) ? <small>{t.campus.notSaved}</small> : <GradeBadge seat={seat}/>}
    </div>
    <p id={hintId} class="hint warning" aria-live="polite">{!error && hint}</p>
    <div id={messageId}>{(error || hasConflict) && <div role="alert">
      <p class="error">{error}</p>
      {hasConflict &&
        <Conflict seat={seat} drafts={drafts} onDecide={() => field.current!.focus()}/>}
    </div>}</div>
  </>;
}

/** Chooses between all seats and those without a grade.  No row disappears while the user types. */
function useShownSeats(seats: Row<Seat>[], drafts: GradeDrafts) {
  const missing = seats.filter(({value}) => !value.grade);
  const keysOfMissing = new Set(missing.map(({key}) => key));
  const [only, setOnly] = useState(missing.length > 0 ? keysOfMissing : undefined);
  const showMissing = () => setOnly(new Set(
    [...keysOfMissing, ...seats.filter((seat) => drafts.isUnsaved(seat)).map(({key}) => key)]));
  const choice = <div class="segments">
    <button aria-pressed={!!only} onClick={showMissing}>{t.campus.missing(missing.length)}</button>
    <button aria-pressed={!only} onClick={() => setOnly(undefined)}>
      {t.campus.all(seats.length)}
    </button>
  </div>;
  const isShown = ({key}: Row<Seat>) => !only || only.has(key);
  return {shown: seats.filter(isShown), isAll: !only, choice};
}

/** The rows come in the order of the names.  IDs are sorted as a spreadsheet sorts them. */
function sortSeats(seats: Row<Seat>[], sort: string) {
  const numeric = seats.every(({value}) => /^\d+$/.test(value.student));
  const {compare} = new Intl.Collator(t.locale, {numeric});
  const sorted = [...seats];
  if (sort.endsWith("id")) sorted.sort((a, b) => compare(a.value.student, b.value.student));
  return sort.startsWith("-") ? sorted.reverse() : sorted;
}

export function GradeGrid({course, seats}: {course: Course; seats: Row<Seat>[]}) {
  const [drafts] = useState(() => new GradeDrafts());
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const form = useRef<HTMLFormElement>(null);
  const [sort, onSort] = useState("name");
  const findHint = useGradeHints(seats);
  const {shown, isAll, choice} = useShownSeats(sortSeats(seats, sort), drafts);
  const unsaved = seats.filter((seat) => drafts.isUnsaved(seat));
  const summary = t.campus.unsaved(unsaved.length);
  useLeaveWarning(unsaved.length > 0 && `${summary} ${t.campus.leave}`);
  useLayoutEffect(() => {
    const find = (selector: string) => form.current!.querySelector<HTMLElement>(selector);
    const isTyping = document.activeElement instanceof HTMLInputElement;
    if (!isBusy && !isTyping) (find("[aria-invalid=true]") ?? find("input"))?.focus();
  }, [isBusy]);

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    if (isBusy) return;
    const describe = (count: number) =>
      ({title: t.campus.graded(count, readText(course.name)), link: linkTo("courses", course.id)});
    setBusy(true);
    setFailure(await drafts.save(unsaved, describe).then(() => "", describeError));
    setBusy(false);
  }
  const fieldColumn = {title: labelOf("grade"),
    cell: (seat: Row<Seat>) => <GradeField seat={seat} drafts={drafts} shown={shown}
      hint={drafts.isUnsaved(seat) ? findHint(drafts.text(seat).trim()) : ""}/>};
  return <>
    {choice}
    <form ref={form} onSubmit={submit}>
      <SeatTable key={isAll} class="grid grades" seats={shown} sorting={{sort, onSort}} columns={[
        {...nameColumn("student"), sort: "name"}, {...idColumn(), sort: "id"}, fieldColumn]}/>
      {unsaved.length > 0 && <div class="bulk">
        <p role="status">{summary} <span class="error">{failure}</span></p>
        <button class="main" aria-disabled={isBusy}>{t.common.save}</button>
        <Button disabled={isBusy} onClick={() => unsaved.forEach((seat) => drafts.discard(seat))}>
          {t.campus.discard}
        </Button>
      </div>}
    </form>
  </>;
}
