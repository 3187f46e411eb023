// SPDX-License-Identifier: Apache-2.0
// The steps that a user can undo and redo in one list.  table/undo.tsx saves their reversals.
import {signal} from "@preact/signals";
import {TaskQueue} from "jotchain/time";

/** `before` has the private values that the user could read.  A new record has none. */
export type Write = {key: string; before?: unknown; isDeleted?: boolean};
export type Step = {title: string; writes: Write[]};
/** `made` has the writes of a reversal, and `failed` those of its step that are not reversed. */
export type Reversal = {made: Write[]; failed: Write[]};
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
   * Reverses the newest step of a stack.  `save` returns nothing if the user has cancelled.  What
   * has failed stays on the stack, so that it can be repeated.
   */
  reverse(
    direction: Direction,
    save: (step: Step) => Promise<Reversal | undefined>,
  ): Promise<void> {
    const [from, to] = direction === "undo" ? [this.undo, this.redo] : [this.redo, this.undo];
    return this.turns.run(async () => {
      const step = from.value.at(-1);
      const reversal = step && (await save(step));
      if (!reversal) return;
      const toSteps = (writes: Write[]): Step[] => (writes.length > 0 ? [{...step, writes}] : []);
      from.value = from.value.flatMap((other) =>
        other === step ? toSteps(reversal.failed) : other,
      );
      to.value = [...to.value, ...toSteps(reversal.made)];
    });
  }

  /** Drops what is left of a step, so that the one before it can be reached. */
  skip(direction: Direction, {writes}: Step): void {
    this[direction].value = this[direction].value.filter(
      (rest) => !writes.includes(rest.writes[0]),
    );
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
