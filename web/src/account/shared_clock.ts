// SPDX-License-Identifier: Apache-2.0
// The time of the last use in any tab, for a session that all tabs share.
import {idleMinutes} from "./preferences";

const USE_INTERVAL_MS = 1000;

export class SharedClock {
  constructor(private readonly key: string) {}

  /** It is undefined before the first use, and 0 after `stop`. */
  get lastUse(): number | undefined {
    const stored = localStorage.getItem(this.key);
    return stored === null ? undefined : Number(stored);
  }

  /** The clock can be set back. */
  get #idleMs(): number {
    return Math.abs(Date.now() - (this.lastUse ?? 0));
  }

  /** The time until the chosen idle time is over.  It is not positive afterwards. */
  get remainingMs(): number {
    return 60_000 * Number(idleMinutes.value) - this.#idleMs;
  }

  noteUse(): void {
    if (this.#idleMs > USE_INTERVAL_MS) localStorage.setItem(this.key, String(Date.now()));
  }

  stop(): void {
    localStorage.setItem(this.key, "0");
  }
}
