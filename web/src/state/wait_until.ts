// SPDX-License-Identifier: Apache-2.0
import {effect} from "@preact/signals";

/** Waits until a condition of signals is true. */
export async function waitUntil(condition: () => unknown): Promise<void> {
  let stop: (() => void) | undefined;
  await new Promise<void>((resolve) => (stop = effect(() => void (condition() && resolve()))));
  stop!();
}
