// SPDX-License-Identifier: Apache-2.0
// Compares what the user has typed into a form with the stored keys, as `jotchain submit` does.
import {unlessOffline} from "../state/changes";
import {findKeys} from "../state/keys";
import {cleanText} from "../texts/unicode";
import type {Draft} from "./draft";

const isId = ({name, scope, isNewKey, collection}: Draft): boolean =>
  scope.isDescribed ? isNewKey && !collection : /^((new_)?id|key)$/.test(name);

const listPublicTexts = (draft: Draft): Draft[] =>
  draft.isText && !draft.isPrivate ? [draft] : draft.parts.value.flatMap(listPublicTexts);

/** Lets each field keep a text that is not in its normal form, if that text is a stored key. */
export async function compareWithStoredKeys(draft: Draft): Promise<void> {
  const odd = listPublicTexts(draft).filter(({text}) => cleanText(text.value) !== text.value);
  const matches = (await unlessOffline(() => findKeys(odd.map(({text}) => text.value)))) ?? [];
  // A reference can still have the key of a deleted record.  A new record must not get it.
  for (const field of odd) {
    field.storedKey = matches.find(
      ({key, exists}) => key === field.text.value && (exists || !isId(field)),
    )?.key;
  }
}
