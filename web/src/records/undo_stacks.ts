// SPDX-License-Identifier: Apache-2.0
// The steps that a user can undo and redo in one list.  table/undo.ts saves their reversals.
import {signal} from "@preact/signals";
import {TaskQueue} from "jotchain/time";

/** `before` has the private values that the user could read.  A new record has none. */
export type Write = {key: string; before?: unknown; isDeleted?: boolean};
export type Step = {title: string; writes: Write[]};
export type Direction = "undo" | "redo";

const STEPS_MAX = 100;

export class Steps {
  readonly undo = signal<Step[]>([]);
  readonly redo = signal<Step[]>([]);
  /** By `REVISION/KEY`, the later revision to which an undo has given the same values. */
  readonly #equals = new Map<string, number>();
  /** An undo waits for the tasks in it, so that it does not take the step before theirs. */
  readonly turns = new TaskQueue();

  add(title: string, writes: Write[]): void {
    if (!writes.length) return;
    this.undo.value = [...this.undo.value, {title, writes}].slice(-STEPS_MAX);
    this.redo.value = [];
  }

  /**
   * Reverses the newest step of a stack.  `save` returns the writes that it has made, or nothing if
   * the user has cancelled.  A step whose writes are all refused is dropped.
   */
  reverse(direction: Direction, save: (step: Step) => Promise<Write[] | undefined>): Promise<void> {
    const [from, to] = direction === "undo" ? [this.undo, this.redo] : [this.redo, this.undo];
    return this.turns.run(async () => {
      const step = from.value.at(-1);
      const writes = step && (await save(step));
      if (!writes) return;
      from.value = from.value.filter((other) => other !== step);
      if (writes.length > 0) to.value = [...to.value, {title: step.title, writes}];
    });
  }

  /** Notes that a reversal has made the revision `later`, with the values of `earlier`. */
  markEqual(key: string, earlier: number, later: number): void {
    this.#equals.set(`${earlier}/${key}`, later);
  }

  /** Whether `now` is the revision `made`, or the user's reversals have returned to its values. */
  isUnchanged(key: string, made: number, now: number): boolean {
    let revision: number | undefined = made;
    while (revision !== undefined && revision < now)
      revision = this.#equals.get(`${revision}/${key}`);
    return revision === now;
  }
}
