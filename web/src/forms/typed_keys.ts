// SPDX-License-Identifier: Apache-2.0
// Compares what the user has typed into a form with the stored keys, as `jotchain submit` does.
import {findColumn} from "../registers/served_columns";
import {unlessOffline} from "../state/changes";
import {checkIdentifiers} from "../state/identifiers";
import {type KeyMatch, findKeys, findLookAlike} from "../state/keys";
import {t} from "../texts";
import "../texts/en/forms";
import {cleanText} from "../texts/unicode";
import type {Draft} from "./draft";

const isId = ({name, scope, isNewKey, collection}: Draft): boolean =>
  scope.isDescribed ? isNewKey && !collection : /^((new_)?id|key)$/.test(name);

const listPublicTexts = (draft: Draft): Draft[] =>
  draft.isText && !draft.isPrivate ? [draft] : draft.parts.value.flatMap(listPublicTexts);

/** Without a description, and if no field is named like an ID, any of them may be one. */
function listPossibleKeys(draft: Draft): Draft[] {
  const fields = listPublicTexts(draft);
  return draft.scope.isDescribed || fields.some(isId) ? fields.filter(isId) : fields;
}

/** Lets each field keep a text that is not in its normal form, if that text is a stored key. */
export async function compareWithStoredKeys(draft: Draft): Promise<KeyMatch[]> {
  const odd = listPublicTexts(draft).filter(({text}) => cleanText(text.value) !== text.value);
  const texts = [...odd, ...listPossibleKeys(draft)].map(({text}) => text.value);
  const matches =
    (await unlessOffline(() => findKeys(texts)).catch((error: unknown) => {
      if (odd.length) throw error; // Otherwise only a warning could be missing.
    })) ?? [];
  // A reference can still have the key of a deleted record.  A new record must not get it.
  for (const field of odd) {
    field.storedKey = matches.find(
      ({key, exists}) => key === field.text.value && (exists || !isId(field)),
    )?.key;
  }
  return matches;
}

/** Returns a warning about a running number or a unique value that the user has changed. */
async function findDoubt(field: Draft): Promise<string | undefined> {
  const {scope, place, value, initial} = field;
  const column = scope.verb ? findColumn(scope.name, place) : undefined;
  const isIdentifier = column?.unique || column?.origin === "numbered";
  if (!isIdentifier || field.collection || value === undefined) return undefined;
  const text = String(value);
  if ((scope.verb !== "create" && value === initial) || field.warnedOf === text) return undefined;
  // Only a warning can be missing.
  const answer = await unlessOffline(() =>
    checkIdentifiers(scope.name, {column: place, texts: [text]}),
  ).catch(() => undefined);
  const doubt = answer?.doubts.find(({other}) => other !== initial);
  if (!doubt) return undefined;
  field.warnedOf = text;
  return (doubt.kind === "jump" ? t.forms.jumps : t.forms.looksLikeValue)(doubt.other);
}

/** Warns once of each such value that may be mistyped.  Returns true if it has done so. */
export async function warnOfDoubts(draft: Draft): Promise<boolean> {
  const fields = draft.find(["record"])?.parts.value ?? [draft];
  const warnings = await Promise.all(fields.map(findDoubt));
  const warned = fields.filter((field, at) => warnings[at] && (field.error.value = warnings[at]));
  warned.at(0)?.focus();
  return warned.length > 0;
}

/** Warns once of each ID that looks like an existing one.  Returns true if it has done so. */
export function warnOfLookAlikes(draft: Draft, matches: KeyMatch[], used: string[]): boolean {
  const warned = listPossibleKeys(draft).filter((field) => {
    const id = typeof field.value === "string" ? field.value : "";
    const other = field.warnedOf === id ? undefined : findLookAlike(matches, used, id);
    if (other === undefined) return false;
    field.warnedOf = id;
    field.error.value = t.forms.looksLike(other);
    return true;
  });
  warned.at(0)?.focus();
  return warned.length > 0;
}
