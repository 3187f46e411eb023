// SPDX-License-Identifier: Apache-2.0
// What the user has written in this tab, as the steps that Ctrl+Z undoes in a list.
import {signal} from "@preact/signals";
import {TaskQueue} from "jotchain/time";
import {findChange} from "../state/changes";
import {walletId} from "../state/session";

/** `before` has the private values that the user could read.  A new record has none. */
export type Write = {key: string; before?: unknown; isDeleted?: boolean};
export type Step = {title: string; writes: Write[]};

const STEPS_MAX = 100;

export class Steps {
  readonly undo = signal<Step[]>([]);
  readonly redo = signal<Step[]>([]);
  /** By `REVISION/KEY`, the later revision to which an undo has given the same values. */
  readonly equals = new Map<string, number>();
  /** An undo waits for the tasks in it, so that it does not take the step before theirs. */
  readonly turns = new TaskQueue();

  add(title: string, writes: Write[]): void {
    if (!writes.length) return;
    this.undo.value = [...this.undo.value, {title, writes}].slice(-STEPS_MAX);
    this.redo.value = [];
  }
}

const all = new Map<string, Steps>();
walletId.subscribe(() => all.clear());

/** Call it before a write is awaited, because the next user has other steps. */
export function stepsOf(collection: string): Steps {
  if (!all.has(collection)) all.set(collection, new Steps());
  return all.get(collection)!;
}

/** Makes a step of writes that `save` has just sent, without those that their block refuses. */
export function rememberSent(collection: string, title: string, writes: Write[]): void {
  const steps = stepsOf(collection);
  const results = writes.map(({key}) => findChange(collection, key)?.waitUntilSaved());
  void steps.turns.run(async () => {
    const areSaved = await Promise.all(results);
    steps.add(
      title,
      writes.filter((_, index) => areSaved[index]),
    );
  });
}
