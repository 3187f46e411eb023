// SPDX-License-Identifier: Apache-2.0
// What the user has written in this tab, as the steps that Ctrl+Z undoes in a list.
import {findChange} from "../state/change_list";
import type {Change} from "../state/changes";
import {walletId} from "../state/session";
import {Steps, type Write} from "./undo_stacks";

const all = new Map<string, Steps>();
walletId.subscribe(() => all.clear());

/** Call it before a write is awaited, because the next user has other steps. */
export function stepsOf(collection: string): Steps {
  if (!all.has(collection)) all.set(collection, new Steps());
  return all.get(collection)!;
}

/** Makes a step of writes that `save` has just sent, without those that their block refuses. */
export function rememberSent(
  collection: string,
  title: string,
  writes: Write[],
  changeOf = (key: string): Change | undefined => findChange(collection, key),
): void {
  const steps = stepsOf(collection);
  const results = writes.map(({key}) => changeOf(key)?.waitUntilSaved());
  void steps.turns.run(async () => {
    const areSaved = await Promise.all(results);
    steps.add(
      title,
      writes.filter((_, index) => areSaved[index]),
    );
  });
}
