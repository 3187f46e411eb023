// SPDX-License-Identifier: Apache-2.0
// Finds the record that the name of a file mentions.  A doubtful name gets none.
import {fold} from "../../texts/unicode";

const WORDS_MAX = 32;

/** `Müller_007` has the same words as `mueller 7`. */
const listWords = (text: string): string[] =>
  (
    text
      .normalize()
      .replace(/['’]/g, "")
      .match(/\p{N}+|[\p{L}\p{M}]+/gu) ?? []
  ).map((word) =>
    fold(word)
      .replace(/^0+(?=\d)/, "")
      .replace(/([aou])e/g, "$1"),
  );

/** Finds items by texts, such as records by the cells of one column. */
export class NameIndex<T> {
  #items = new Map<string, Set<T>>();

  constructor(items: T[], listTexts: (item: T) => string[]) {
    for (const item of items)
      for (const words of listTexts(item).map((text) => listWords(text).join(" ")))
        if (words) this.#items.set(words, (this.#items.get(words) ?? new Set<T>()).add(item));
  }

  /**
   * Returns the items whose text is in the name, unless it is only a part of a longer text
   * that is in it too.  So `Anna Berg.pdf` is not for `Berg`, but `Berg, Lind.pdf` is for two.
   */
  find(name: string): T[] {
    const whole = this.#items.get(listWords(name).join(" "));
    if (whole) return [...whole];
    const words = listWords(name.replace(/\.[^.]*$/, "")).slice(0, WORDS_MAX);
    const found = new Set<T>();
    let covered = 0;
    for (let start = 0; start < words.length; ++start)
      for (let end = words.length; end > Math.max(start, covered); --end)
        for (const item of this.#items.get(words.slice(start, end).join(" ")) ?? []) {
          found.add(item);
          covered = end;
        }
    return [...found];
  }
}
