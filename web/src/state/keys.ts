// SPDX-License-Identifier: Apache-2.0
// Finds the stored keys that a user may mean.
import type {KeyList} from "jotchain/api";
import {cleanText} from "../texts/unicode";
import {client} from "./session";

/** A key that is `text` or looks like it.  If it does not exist, its record was deleted. */
type KeyMatch = KeyList["keys"][number];

const KEY_CHARACTERS_MAX = 256;

/** The texts go to the node, so they must not be private. */
export async function findKeys(given: string[], signal?: AbortSignal): Promise<KeyMatch[]> {
  const texts = [...new Set(given)].filter((text) => text && text.length <= KEY_CHARACTERS_MAX);
  if (!texts.length) return [];
  const {keys}: {keys: KeyMatch[]} = await client.request("/v1/keys", {body: {texts}, signal});
  return keys;
}

/** Returns `typed` if the collection has or had it, or else another form of it that it has. */
export async function resolveKey(
  collection: string,
  typed: string,
  signal?: AbortSignal,
): Promise<string> {
  const forms = (await findKeys([typed], signal)).filter(
    (one) => one.collection === collection && cleanText(one.key) === cleanText(typed),
  );
  const best = forms.find(({key}) => key === typed) ?? forms.find(({exists}) => exists);
  return (best ?? forms.at(0))?.key ?? typed;
}
