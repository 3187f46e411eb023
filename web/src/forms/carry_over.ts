// SPDX-License-Identifier: Apache-2.0
// Moves what the user has entered to the next version of a function.  The results are sentences that
// she must see before she saves: an entry has no place any more, or more people would read it.
import {isRestricted} from "jotchain/schema";
import type {LedgerFunction} from "jotchain/types";
import {describePermanence} from "../registers/audience";
import {columnOf} from "../registers/served_columns";
import {unlessOffline} from "../state/changes";
import {notify} from "../state/events";
import {findFunction} from "../state/network";
import {waitUntil} from "../state/wait_until";
import {t} from "../texts";
import "../texts/en/register";
import type {Draft} from "./draft";
import {findReason} from "./reason";

/** Returns the version that has replaced this one. */
export function findNextVersion({name, version}: LedgerFunction): LedgerFunction | undefined {
  const present = findFunction(name);
  return present?.version === version ? undefined : present;
}

/** Call it if the node has a version that the page does not know yet. */
export async function awaitNextVersion({name, version}: LedgerFunction): Promise<void> {
  notify(["functions"]);
  await unlessOffline(() => waitUntil(() => findFunction(name)?.version !== version));
}

/** Compares what is not about one field. */
export function compareReaders(before: LedgerFunction, after: LedgerFunction): string[] {
  const [reason, nextReason] = [before, after].map(findReason);
  const opensReason = !!reason && !!nextReason && !!reason.private && !nextReason.private;
  const opensValues = isRestricted(before.params) && !isRestricted(after.params);
  return opensReason || opensValues ? [t.register.carried.moreReaders] : [];
}

/** Returns the entry as the user would type it. */
function showEntry(draft: Draft): string {
  const text = draft.text.value;
  if (draft.attachment) return draft.attachment.chosen.value?.name ?? "";
  if (draft.choices) return text && String(JSON.parse(text));
  return text || draft.parts.value.map(showEntry).filter(Boolean).join(", ");
}

/** Returns false if the field cannot take the entry. */
function moveEntry(from: Draft, to: Draft): boolean {
  if (from.kind === "list" || to.kind === "list") return from.kind === to.kind;
  if (from.attachment || to.attachment) {
    if (!from.attachment || !to.attachment) return false;
    to.attachment.value.value = from.attachment.value.value;
    to.attachment.chosen.value = from.attachment.chosen.value;
    // An uploaded file has the privacy of its first field.
    return from.isPrivate === to.isPrivate || from.attachment.value.value === undefined;
  }
  const entry = showEntry(from);
  const choice = to.choices?.find((one) => String(one) === entry);
  if (to.choices && entry && choice === undefined) return false;
  to.text.value = choice === undefined ? entry : JSON.stringify(choice);
  to.storedKey = from.storedKey;
  return to.kind !== "object";
}

/** Returns the present name of a field.  Only columns can be renamed or converted. */
export const findSuccessor = ({scope, path, name}: Draft): string =>
  scope.verb && path.length === 2 && path[0] === "record" ? columnOf(scope.name, name) : name;

export function carryOver(from: Draft, to: Draft | undefined): string[] {
  if (to) to.id = from.id; // The field keeps the focus.
  if (to && from.kind === "object" && to.kind === "object") {
    to.isIncluded.value = from.isIncluded.value;
    return from.parts.value.flatMap((part) => carryOver(part, to.find([findSuccessor(part)])));
  }
  if (!from.isEntered) return [];
  const words = t.register.carried;
  if (!to?.isAsked || !moveEntry(from, to)) return [words.gone(from.label, showEntry(from))];
  if (from.kind === "list") {
    to.parts.value = [];
    const ofItems = from.parts.value.flatMap((item) => carryOver(item, to.addItem(item.initial)));
    if (ofItems.length > 0) return ofItems;
  }
  return from.isPrivate && !to.isPrivate
    ? [`${words.notPrivate(to.label)} ${describePermanence()}`]
    : [];
}
