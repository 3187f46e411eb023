// SPDX-License-Identifier: Apache-2.0
// The grades that the user has typed, until the records show them.
//
// The contract replaces a grade without asking which one it replaces.  Each draft therefore
// remembers the version that the user saw, and is not saved over the newer grade of another person.
import {signal} from "@preact/signals";
import {NetworkError} from "jotchain";
import type {Action, Row} from "jotchain/types";
import {saveEach} from "../../bulk/save_each";
import type {Outcome} from "../../bulk/work";
import {Draft as FieldDraft} from "../../forms/draft";
import {watchOverwrites} from "../../records/overwrites";
import {UNKNOWN_TYPE, typeOfPart} from "../../registers/served_types";
import {findChange} from "../../state/change_list";
import type {Description} from "../../state/changes";
import {markOffline, notify, offlineSince} from "../../state/events";
import {findFunction} from "../../state/network";
import {readRecords} from "../../state/records";
import {walletId} from "../../state/session";
import {type Grade, type Seat, readText} from "./data";
import {cleanText} from "../../texts/unicode";

type Draft = Outcome & {text: string; seen?: Row<Grade>};

const storedText = (seat: Row<Seat>) => readText(seat.value.grade?.value.grade);
const isSent = ({change}: Draft) => !!change && change.state.value !== "refused";
const conflictsWith = (draft: Draft, grade?: Row<Grade>) =>
  !!grade && grade.height !== draft.seen?.height && grade.value.by !== walletId.value;

/** Says why a text does not fit the type of a grade, if that is so. */
function findFault(text: string) {
  const type = typeOfPart(findFunction("issue_grade")?.parameters ?? UNKNOWN_TYPE, "grade");
  const field = new FieldDraft(type, cleanText(text), {name: "grade"});
  field.validate();
  return field.error.value;
}

/** Returns nothing while the node does not answer. */
async function readNewestGrades(seats: Row<Seat>[]) {
  if (offlineSince.value) return;
  try {
    return await readRecords<Grade>("grades", seats.map(({key}) => key));
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    markOffline();
  }
}

export class GradeDrafts {
  readonly #drafts = signal(new Map<string, Draft | undefined>());

  text(seat: Row<Seat>) {
    return this.#find(seat)?.text ?? storedText(seat);
  }

  isUnsaved(seat: Row<Seat>) {
    const draft = this.#find(seat);
    return !!draft && !isSent(draft);
  }

  hasConflict(seat: Row<Seat>) {
    return this.isUnsaved(seat) && conflictsWith(this.#find(seat)!, seat.value.grade);
  }

  refusal(seat: Row<Seat>) {
    const draft = this.#find(seat);
    return draft?.change?.state.value === "refused" ? draft.change.note.value : draft?.refusal;
  }

  type(seat: Row<Seat>, text: string) {
    const draft = this.#find(seat);
    const seen = draft ? draft.seen : seat.value.grade;
    // While another grade is on its way to a block, typing the stored one is a change too.
    const sent = findChange("grades", seat.key);
    const isUnchanged = text === storedText(seat) && sent?.state.value !== "waiting";
    this.#set(seat.key, isUnchanged ? undefined : {text, seen});
  }

  /** The user has seen the newer grade, and still wants to save the draft. */
  overrule(seat: Row<Seat>) {
    this.#set(seat.key, {text: this.text(seat), seen: seat.value.grade});
  }

  discard(seat: Row<Seat>) {
    this.#set(seat.key, undefined);
  }

  /** Saves the drafts of these seats, except for those with a conflict. */
  async save(seats: Row<Seat>[], describe: (count: number) => Description) {
    const drafts = this.#drafts.value;
    const finish = (key: string, outcome: Outcome) => {
      const {text, seen} = drafts.get(key)!;
      const wasEditedMeanwhile = this.#drafts.value.get(key) !== drafts.get(key);
      if (!wasEditedMeanwhile) this.#set(key, {text, seen, ...outcome});
    };
    const newest = await readNewestGrades(seats);
    const actions = new Map<string, Action>();
    for (const {key, value: {course, student, grade}} of seats) {
      const draft = drafts.get(key)!;
      const refusal = findFault(draft.text);
      const stored = newest?.get(key);  // Version 1 of the contract mixes up some students.
      if (refusal) finish(key, {refusal});
      else if (!conflictsWith(draft, stored?.value.student === student ? stored : grade))
        actions.set(key, {action: "issue_grade", course, student, grade: cleanText(draft.text)});
    }
    if (actions.size < seats.length) notify(["grades"]);
    const outcomes = await saveEach("grades", actions, describe, {tracksEach: true});
    outcomes.forEach((outcome, key) => finish(key, outcome));
    for (const change of new Set([...outcomes.values()].flatMap(({change}) => change ?? []))) {
      watchOverwrites(change, change.description.records!
        .map((record) => ({...record, value: drafts.get(record.key)!.seen?.value})));
    }
  }

  /** A draft that was sent ends when the page has read the block that contains it. */
  #find({key, value: {grade}}: Row<Seat>) {
    const draft = this.#drafts.value.get(key);
    const height = draft && isSent(draft) && draft.change?.transaction?.height;
    return height && grade && grade.height >= height ? undefined : draft;
  }

  #set(key: string, draft: Draft | undefined) {
    this.#drafts.value = new Map(this.#drafts.value).set(key, draft);
  }
}
