// SPDX-License-Identifier: Apache-2.0
// What accepting an entry does with one of its parts: it adds a record, or corrects a present one.
import {signal} from "@preact/signals";
import type {Action, LedgerFunction} from "jotchain/types";
import {findMisfit} from "../files/words";
import {Call} from "../forms/call";
import type {Draft} from "../forms/draft";
import {listFurtherReaders} from "../forms/readers";
import {findUpdate, makeUpdate, revisionOf, withoutRevision} from "../forms/revisions";
import {isSame} from "../records/differences";
import {type Column, listColumns} from "../registers/columns";
import {findTitles} from "../registers/titles";
import {describeCollection, memberOf} from "../state/descriptions";
import {readRecord} from "../state/records";
import {listFilled} from "./entries";
import type {Downloads} from "./entry_files";
import type {Part} from "./parts";

/** Returns the answers by column, with a `File` for each file. */
const joinAnswers = ({values, files}: Part, downloads: Downloads): Record<string, unknown> => ({
  ...values,
  ...Object.fromEntries(files.map(({column, index}) => [column, downloads.get(index)])),
});

/** Gives a file to its field.  Returns that field, unless it is missing or has dropped the answer. */
function placeAnswer({draft}: Call, name: string, answer: unknown): Draft | undefined {
  const field = draft.find(["record", name]);
  if (!field?.isAsked) return undefined;
  if (!(answer instanceof File)) return field.value === undefined ? undefined : field;
  if (!field.attachment || findMisfit(answer, field.attachment.limits)) return undefined;
  field.attachment.chosen.value = answer;
  return field;
}

const listFields = ({draft}: Call): Draft[] => draft.find(["record"])!.parts.value;

function keepFields(call: Call, fields: Draft[]): void {
  call.isHeld = true;
  call.draft.find(["record"])!.parts.value = fields;
}

export class Creation {
  readonly collection: string;
  readonly call: Call;
  /** The answers that no field has taken. */
  readonly unplaced: Part["unplaced"];

  /** The form has no field for `reference`, because the caller adds that column. */
  constructor(create: LedgerFunction, part: Part, downloads: Downloads, reference?: string) {
    this.collection = part.collection;
    this.call = new Call(create, {record: part.values});
    keepFields(
      this.call,
      listFields(this.call).filter(({name}) => name !== reference),
    );
    this.unplaced = {...part.unplaced};
    for (const [name, answer] of Object.entries(joinAnswers(part, downloads))) {
      if (!placeAnswer(this.call, name, answer))
        this.unplaced[name] = answer instanceof File ? answer.name : answer;
    }
  }

  /** The columns that get a value. */
  get filled(): Column[] {
    return listColumns(this.collection).filter(({name}) => {
      const field = this.call.draft.find(["record", name]);
      if (!field?.isAsked) return false;
      return !field.isOptional || field.text.value !== "" || field.attachment?.isEmpty === false;
    });
  }
}

/** `stored` has digests, and `shown` the private values that the user can read. */
export type PresentRecord = {key: string; title: string; stored: unknown; shown: unknown};

export async function readPresent(
  collection: string,
  key: string,
  signal: AbortSignal,
): Promise<PresentRecord | undefined> {
  // The text may be a name.  Only the first request keeps it out of its address.
  const shown = key && (await readRecord(collection, key, {signal}));
  const stored = shown && (await readRecord(collection, key, {private: false, signal}));
  if (!stored || !shown) return undefined;
  const [title] = await findTitles(collection, [shown], signal);
  return {key, title, stored: stored.value, shown: shown.value};
}

/** An answer that the record does not have.  Without `field`, the user cannot take it. */
export type NewValue = {column: Column; answer: unknown; field?: Draft};

export class Correction {
  readonly collection: string;
  /** It is absent if the user may not correct the table. */
  readonly call?: Call;
  readonly unplaced: Part["unplaced"];
  readonly differences: NewValue[];
  /** The fields of the answers that the user has ticked. */
  readonly taken = signal<Draft[]>([]);

  constructor(
    part: Part,
    downloads: Downloads,
    readonly record: PresentRecord,
  ) {
    const {collection} = part;
    const update = findUpdate(collection);
    const readers = listFurtherReaders(record.stored);
    const call = update && new Call(withoutRevision(update), {record: part.values}, readers);
    const answers = joinAnswers(part, downloads);
    const {key} = describeCollection(collection);
    this.collection = collection;
    this.call = call;
    this.unplaced = part.unplaced;
    this.differences = listFilled({collection, values: answers})
      .map((column) => ({column, answer: answers[column.name]}))
      .filter(
        ({column, answer}) =>
          answer instanceof File || !isSame(answer, memberOf(record.shown, column.name)),
      )
      .map(({column, answer}) => ({
        column,
        answer,
        field:
          call && !key.includes(column.name) ? placeAnswer(call, column.name, answer) : undefined,
      }));
    if (call) keepFields(call, []);
  }

  toggle(field: Draft): void {
    const earlier = this.taken.value;
    this.taken.value = earlier.includes(field)
      ? earlier.filter((one) => one !== field)
      : [...earlier, field];
    keepFields(this.call!, this.taken.value);
  }

  /** The columns that get a value. */
  get filled(): Column[] {
    return this.differences
      .filter(({field}) => field && this.taken.value.includes(field))
      .map(({column}) => column);
  }

  /** Requires: an answer is ticked, and its file is uploaded. */
  get action(): Action {
    const {stored, shown} = this.record;
    const edits = new Map(this.taken.value.map(({name, value}) => [name, value]));
    return {
      ...makeUpdate(this.call!.called, stored, edits, {shown}),
      ...this.call!.sharedArguments,
      revision: revisionOf(shown),
    };
  }
}

export type Write = Creation | Correction;
