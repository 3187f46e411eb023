import type { Client } from "./client.js";
import type { EventOptions, LedgerEvent } from "./types.js";
/**
 * Yields events until the loop is left or `signal` aborts.  After a failure, it connects again and
 * continues behind the last event.  The event `reset` says that this was not possible.  With the
 * `position` of an event as `after`, it continues behind that event.
 * @param {Client} client @param {EventOptions} options @returns {AsyncGenerator<LedgerEvent>}
 */
export declare function watchEvents(client: Client, { signal, onState, onPosition, after, ...query }?: EventOptions): AsyncGenerator<LedgerEvent>;
