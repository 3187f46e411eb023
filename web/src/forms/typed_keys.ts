// SPDX-License-Identifier: Apache-2.0
// Compares what the user has typed into a form with the stored keys, as `jotchain submit` does.
import {unlessOffline} from "../state/changes";
import {type KeyMatch, findKeys, findLookAlike} from "../state/keys";
import {t} from "../texts";
import "../texts/en_forms";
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
