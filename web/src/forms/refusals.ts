// SPDX-License-Identifier: Apache-2.0
// Reads the refusals that the compiler writes for a declared collection, so that the page can show
// them at their field and in the user's language.
import {RefusedError} from "jotchain/errors";
import {showKey} from "../records/titles";
import {isDeclared, singularOf} from "../state/descriptions";
import {describeError} from "../state/errors";
import {t} from "../texts";
import "../texts/en_register";
import {asSentence, formatList, labelOf} from "../texts/format";
import type {Draft} from "./draft";
import {labelIn, scopeOfCollection} from "./scope";

/** For example `instruments["A1"].serial is already used by another record`. */
const ABOUT_RECORD = /^(\w+)\["(.*?)"\]((?:\.\w+)*) (.+)$/s;

export const isAboutOwner = (message = ""): boolean =>
  /^this .+ belongs to another organisation$/.test(message);
export const isAboutRevision = (message = ""): boolean =>
  / has changed since revision -?\d+$/.test(message);

const REFERRED_TO = /cannot be deleted while a record of (\w+) refers to it$/;
export const isAboutReferences = (message = ""): boolean => REFERRED_TO.test(message);

function wordReason(subject: string, reason: string): string {
  const [, referrer] = REFERRED_TO.exec(reason) ?? [];
  if (referrer) return t.register.isReferredTo(subject, labelOf(referrer));
  if (reason === "is already used by another record") return t.register.isUsed(subject);
  if (reason.startsWith("refers to no record of ")) return t.register.refersToNothing(subject);
  return asSentence(`${subject} ${reason}`);
}

/** A message that the author of the contract has written keeps its words. */
export function describeRefusal(message: string): string {
  if (isAboutOwner(message)) return t.register.isForeign;
  if (isAboutRevision(message)) return t.register.hasChanged;
  const [, collection, key, path, reason] = ABOUT_RECORD.exec(message) ?? [];
  if (!isDeclared(collection)) return asSentence(message);
  const subject = path ? labelIn(scopeOfCollection(collection), path.slice(1).split("."))
    : `${singularOf(collection)} ${showKey(collection, key)}`;
  return wordReason(subject, reason);
}

export const describeFailure = (error: unknown): string =>
  error instanceof RefusedError ? describeRefusal(error.message) : describeError(error);

const listDrafts = (draft: Draft): Draft[] => [draft, ...draft.parts.value.flatMap(listDrafts)];

/** Returns the field that a refusal is about, and the sentence for it. */
export function locateRefusal(form: Draft, error: RefusedError): [Draft, string] | undefined {
  const {message, failure: {source = ""}} = error;
  const fields = listDrafts(form);
  if (form.scope.verb && /^\s*check\b/.test(source)) {
    // A check is about the first member that it names.
    const field = source.split('"')[0].match(/\w+/g)!
      .flatMap((name) => fields.find(({place}) => place === name) ?? []).at(0);
    return field && [field, describeRefusal(message)];
  }
  const [, collection, , path, reason] = ABOUT_RECORD.exec(message) ?? [];
  if (path && form.scope.verb && collection === form.scope.name) {
    // The message does not say which item of a list it means, so the list gets it.
    const named = (steps: string[]): Draft[] =>
      fields.filter((one) => one.place === steps.join("."));
    const steps = path.slice(1).split(".");
    const field = named(steps).length === 1 ? named(steps)[0] : named(steps.slice(0, 1)).at(0);
    return field && [field, wordReason(labelIn(form.scope, steps, field.collection), reason)];
  }
  const key = message.endsWith(" exists already") ? fields.filter((one) => one.isNewKey) : [];
  const wordUse = key.length > 1 ? t.register.areUsed : t.register.isUsed;
  if (key.length > 0) return [key.at(-1)!, wordUse(formatList(key.map(({label}) => label)))];
  const reference = message.startsWith("there is no ") && form.scope.isDescribed &&
    fields.find((one) => one.collection && message.endsWith(` ${one.text.value}`));
  return reference ? [reference, t.register.refersToNothing(reference.label)] : undefined;
}
