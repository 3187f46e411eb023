// SPDX-License-Identifier: Apache-2.0
// Keeps `givenLabels` current: the labels of tables, actions, views, forms and messages.
import {effect} from "@preact/signals";
import type {Register} from "jotchain/api";
import {language, t} from "../texts";
import {givenLabels, inWords} from "../texts/format";
import {contracts, describeAction, describeCollection, nameSkipAction} from "./descriptions";

/** The label of one record of a collection. */
export function singularOf(collection: string, labels = givenLabels.value): string {
  const name = describeCollection(collection).singular || collection;
  return (
    labels.get(`singular:${collection}`) ??
    (name === collection ? labels.get(name) : undefined) ??
    // The successor of a retired table has a number in its names, but not in its label.
    inWords(/\D$/.test(labels.get(collection) ?? "") ? name.replace(/_\d+$/, "") : name)
  );
}

/** A table can have the heading of a column as its name, such as "Taken by". */
const asNoun = (label: string): string =>
  / (by|to|for|with|from|von|durch|an|für)$/i.test(label)
    ? t.common.entryIn(label)
    : t.common.inSentence(label);

/** A contract can label only what belongs to it.  Generated actions get the words of the page. */
function listLabels({
  tables,
  actions,
  functions,
  views,
  forms,
  messages,
}: Register): Map<string, string> {
  const labels = new Map<string, string>();
  const add = (key: string, label: string): unknown =>
    label.trim() && labels.set(key, label.trim());
  for (const {name, label} of actions) if (functions.includes(name)) add(name, label);
  for (const {name, label} of [...views, ...forms]) add(`view:${name}`, label);
  for (const {text, label} of messages) add(`message:${text}`, label);
  for (const {name, label, singular_label} of tables) {
    add(name, label);
    add(`singular:${name}`, singular_label);
    if (!labels.has(nameSkipAction(name)) && functions.includes(nameSkipAction(name)))
      add(nameSkipAction(name), t.verbs.skip(labels.get(name) ?? inWords(name)));
  }
  for (const name of functions) {
    const {verb, collection = "", sign} = describeAction(name) ?? {};
    if (!verb || labels.has(name)) continue;
    const label = t.verbs[verb](asNoun(singularOf(collection, labels)));
    labels.set(name, sign ? `${label} (${sign.meaning})` : label);
  }
  return labels;
}

effect(() => {
  void language.value; // The words of the page depend on it.
  givenLabels.value = new Map(
    contracts.value.toReversed().flatMap((contract) => [...listLabels(contract)]),
  );
});
