// SPDX-License-Identifier: Apache-2.0
// Shows the refusals of generated code at their field, and in the user's language.  The node gives
// them codes and values (docs/HTTP.md, "Reason of a failure").
import {ApiError, ArgumentError, RefusedError} from "jotchain/errors";
import type {Failure} from "jotchain/types";
import {NO_SCOPE, type Scope, labelIn, scopeOfCollection} from "../registers/scope";
import {listPredecessors} from "../registers/served_columns";
import {showKey} from "../registers/titles";
import {isDeclared, listDescriptions} from "../state/descriptions";
import {describeError, describeMessage} from "../state/errors";
import {singularOf} from "../state/labels";
import {t} from "../texts";
import "../texts/en/register";
import "../texts/en/retiring";
import {asSentence, formatList, labelOf} from "../texts/format";
import type {Draft} from "./draft";
import {describeMissingRight} from "./missing_rights";
import {showOrganisation} from "./readers";
import {ColumnError} from "./revisions";

export type Refusal = Partial<Failure>;

export const isAboutOwner = (refusal?: Refusal): boolean =>
  refusal?.code === "record_foreign" || refusal?.code === "record_not_addressed";
export const isAboutRevision = (refusal?: Refusal): boolean => refusal?.code === "record_changed";
export const isAboutReferences = (refusal?: Refusal): boolean =>
  refusal?.code === "record_referred_to";

/** Returns the column of a failed `check exists(COLUMN)`. */
const findRequiredColumn = ({values}: Refusal): string | undefined =>
  /^must satisfy `exists\((\w+)\)`$/.exec(values?.reason ?? "")?.[1];

function wordReason(subject: string, {code, values = {}, message = ""}: Refusal): string {
  switch (code) {
    case "record_referred_to":
      return t.register.isReferredTo(subject, labelOf(values.referrer));
    case "value_used":
      return t.register.isUsed(subject);
    case "reference_missing":
      return t.register.refersToNothing(subject);
    case "organisation_unknown":
      return t.register.unknownOrganisation(subject);
    case "wallet_unknown":
      return t.register.unknownWallet(subject);
    case "readers_changed":
      return t.register.readersChanged(subject);
    case "member_replaced":
      return t.register.isReplaced(subject);
    default:
      return asSentence(
        values.reason ? `${subject} ${labelSuccessors(values.reason)}` : labelSuccessors(message),
      );
  }
}

/** The message of a check quotes its condition, which can have a name such as `room_2`. */
const labelSuccessors = (message: string): string =>
  message.replace(/\b\w+_\d+\b/g, (member) => {
    const owner = listDescriptions().find(({name}) => listPredecessors(name, member).length > 0);
    return owner ? labelIn(scopeOfCollection(owner.name), [member]) : member;
  });

/** A message that the author of the contract has written keeps its words. */
export function describeRefusal(refusal: Refusal): string {
  if (refusal.code === "record_not_addressed") return t.register.isNotAddressed;
  if (isAboutOwner(refusal)) return t.register.isForeign;
  if (refusal.code === "number_refused") return t.register.numberRefused;
  if (refusal.code === "reader_missing")
    return t.register.readerMissing(showOrganisation(refusal.values?.organisation ?? ""));
  if (isAboutRevision(refusal)) return t.register.hasChanged;
  if (refusal.code === "record_locked") return t.signs.refusedAsLocked;
  if (refusal.code === "signer_is_author") return t.signs.isAuthor;
  if (refusal.code === "own_key") return t.held.needsOwnKey;
  if (refusal.code === "left_out") return t.allowed.recordClosed;
  if (refusal.message === "this table is being retired") return t.retiring.isClosed;
  const missingRight = describeMissingRight(refusal);
  if (missingRight) return missingRight;
  const {collection, key, path} = refusal.values ?? {};
  if (!isDeclared(collection)) return describeMessage(labelSuccessors(refusal.message ?? ""));
  const required = findRequiredColumn(refusal);
  if (required) return t.forms.missing(labelIn(scopeOfCollection(collection), [required]));
  const subject = path
    ? labelIn(scopeOfCollection(collection), path.slice(1).split("."))
    : `${singularOf(collection)} ${showKey(collection, key)}`;
  return wordReason(subject, refusal);
}

/** `scope` has the labels of the record that was to be saved. */
export function describeFailure(error: unknown, scope: Scope = NO_SCOPE): string {
  if (error instanceof RefusedError) return describeRefusal(error.failure);
  if (!(error instanceof ArgumentError) || !findRefusedColumn(error)) return describeError(error);
  const label = labelIn(scope, error.path.slice(1));
  return error.reason === "is missing" ? t.forms.missing(label) : `${label} ${error.reason}.`;
}

/** Returns the member of the record that an error or a failure is about, if it names one. */
export function findRefusedColumn(error: unknown): string | undefined {
  if (error instanceof ColumnError) return error.member;
  if (error instanceof ApiError) return error.doubts.at(0)?.column;
  if (error instanceof ArgumentError) return error.path[0] === "record" ? error.path[1] : undefined;
  const {values}: Refusal = error instanceof RefusedError ? error.failure : Object(error);
  return values?.column ?? findRequiredColumn({values}) ?? values?.path?.split(".")[1];
}

const listDrafts = (draft: Draft): Draft[] => [draft, ...draft.parts.value.flatMap(listDrafts)];

/** Returns the field that a refusal is about, and the sentence for it. */
export function locateRefusal(form: Draft, refusal: Refusal): [Draft, string] | undefined {
  const {code, values: {collection, path, record} = {}, source = ""} = refusal;
  const fields = listDrafts(form);
  if (form.scope.verb && /^\s*check\b/.test(source)) {
    // A check is about the first member that it names.
    const field = source
      .split('"')[0]
      .match(/\w+/g)!
      .flatMap((name) => fields.find(({place}) => place === name) ?? [])
      .at(0);
    return field && [field, describeRefusal(refusal)];
  }
  if (path && form.scope.verb && collection === form.scope.name) {
    // The message does not say which item of a list it means, so the list gets it.
    const named = (steps: string[]): Draft[] =>
      fields.filter((one) => one.place === steps.join("."));
    const steps = path.slice(1).split(".");
    const field = named(steps).length === 1 ? named(steps)[0] : named(steps.slice(0, 1)).at(0);
    return (
      field && [
        field,
        code === "reader_missing"
          ? describeRefusal(refusal)
          : wordReason(labelIn(form.scope, steps, field.collection), refusal),
      ]
    );
  }
  const key = code === "record_exists" ? fields.filter((one) => one.isNewKey) : [];
  const wordUse = key.length > 1 ? t.register.areUsed : t.register.isUsed;
  if (key.length > 0) return [key.at(-1)!, wordUse(formatList(key.map(({label}) => label)))];
  const reference =
    code === "record_missing" &&
    form.scope.isDescribed &&
    fields.find((one) => one.collection && record.endsWith(` ${one.text.value}`));
  return reference ? [reference, t.register.refersToNothing(reference.label)] : undefined;
}

/** Returns the field of the first doubt, and the sentences of all. */
export function locateDoubts(form: Draft, error: ApiError): [Draft, string] | undefined {
  const {code, collection, column, key} = error.doubts.at(0) ?? {};
  if (!column || code === "revealing_reason") return undefined;
  const fields = listDrafts(form);
  const field =
    (collection === form.scope.name && fields.find(({place}) => place === column)) ||
    fields.find(({value}) => value === key);
  return field && [field, describeError(error)];
}
