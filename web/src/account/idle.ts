// SPDX-License-Identifier: Apache-2.0
import {hasRunningTasks} from "../state/activity";
import {idleMinutes} from "./preferences";

const CHECK_MS = 1000;
const USE_EVENTS = ["pointerdown", "pointermove", "click", "keydown", "input", "wheel"];

// The first clock can be set back, and the second one stops while the computer sleeps.
const readClocks = () => [Date.now(), performance.now()];

/**
 * Calls `onIdle` repeatedly while nobody has used the page for the chosen time, and `onSoon` in the
 * minute before.
 */
export function watchIdleTime(onIdle: () => void, onUse?: () => void, onSoon?: () => void) {
  let lastUse = readClocks();
  const isIdleFor = (minutes: number) =>
    readClocks().some((now, index) => now - lastUse[index] >= 60_000 * minutes);
  function check(warn?: () => void) {
    if (isIdleFor(+idleMinutes.value)) onIdle();
    else if (isIdleFor(+idleMinutes.value - 1)) warn?.();
  }
  function noteUse() {
    check();  // The key that wakes the computer can arrive before the next timer.
    lastUse = readClocks();
    onUse?.();
  }
  setInterval(() => hasRunningTasks() ? noteUse() : check(onSoon), CHECK_MS);
  document.addEventListener("visibilitychange", () => check());
  for (const type of USE_EVENTS) addEventListener(type, noteUse, {capture: true, passive: true});
}
