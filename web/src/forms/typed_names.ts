// SPDX-License-Identifier: Apache-2.0
// A user can type a name into a reference and go on before its suggestions have arrived.
import {searchRecords} from "../registers/linked_search";
import {findTitles, ignoreUnknown, listTitleColumns} from "../registers/titles";
import {VALUES_ONLY, readRecords} from "../state/records";
import {cleanText} from "../texts/unicode";
import type {Draft} from "./draft";
import {findTypedOption} from "./options";

/** With this many matches of a search, a namesake could be among the rest. */
const MATCHES_MAX = 200;

/** Only the node can say whether such a text is a key, a name or neither. */
const isTypedReference = ({declared, text, initial}: Draft): boolean =>
  !!declared.target && text.value !== initial && !!cleanText(text.value);

async function isKey(collection: string, text: string): Promise<boolean> {
  const options = {...VALUES_ONLY, private: false};
  const rows = await readRecords(collection, [text, cleanText(text)], options).catch(ignoreUnknown);
  return !!rows?.size;
}

async function findKeyOfName(collection: string, name: string): Promise<string | undefined> {
  const found = await searchRecords(collection, {
    ...VALUES_ONLY,
    q: `"${name}"`,
    titles: listTitleColumns(collection).some(({target}) => target),
    limit: MATCHES_MAX,
  }).catch(ignoreUnknown);
  const rows = found?.rows ?? [];
  if (rows.length === MATCHES_MAX) return undefined;
  const titles = await findTitles(collection, rows);
  const options = rows.map(({key}, at) => ({key, title: titles[at]}));
  return findTypedOption(options, name, {completes: false})?.key;
}

/** Replaces each name that exactly one record has with its key.  A key wins against a name. */
export async function resolveNames(draft: Draft): Promise<void> {
  await Promise.all(draft.parts.value.map(resolveNames));
  if (!isTypedReference(draft) || draft.findFault()) return;
  const [collection, text] = [draft.declared.target!, draft.text.value];
  if (await isKey(collection, text)) return;
  const key = await findKeyOfName(collection, text);
  if (key !== undefined && draft.text.value === text) draft.text.value = draft.storedKey = key;
}
