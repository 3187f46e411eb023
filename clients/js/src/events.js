// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {ConnectionState, EventOptions, LedgerEvent, RequestOptions} from "./types.js" */
import {InputError, hasStatus, isTemporary, verify} from "./errors.js";
import {backoffSeconds, sleep} from "./time.js";
import {parseAnswer} from "./transport.js";

const EVENT_CHARACTERS_MAX = 1_048_576;
const SILENCE_SECONDS_MAX = 45;  // A node sends a heartbeat every 15 seconds.

/** Yields the fields of each complete message. @param {AsyncIterable<string>} pieces */
async function* readMessages(pieces) {
  let rest = "";
  for await (const piece of pieces) {
    const messages = (rest + piece.replaceAll("\r", "")).split("\n\n");
    rest = messages.pop() ?? "";
    verify(rest.length <= EVENT_CHARACTERS_MAX, "The node has sent an event of more than 1 MiB.");
    for (const message of messages) {
      const fields = message.matchAll(/(?:^|\n)(\w+): ?([^\n]*)/g);
      yield new Map(Array.from(fields, ([, name, value]) => [name, value]));
    }
  }
}

/**
 * Uses the access token if it is valid, because strangers cannot take the slots of such listeners.
 * @param {Client} client @param {RequestOptions} request
 */
async function* openStream(client, request) {
  const {transport} = client;
  try {
    yield* transport.stream("/v1/events", {...request, token: client.login?.access_token});
  } catch (error) {
    if (!hasStatus(error, 401)) throw error;
    // In a closed network, this renews the token or ends the session.
    await client.requestShared("/v1/status", {signal: request.signal});
    const token = client.isClosed ? client.login?.access_token : undefined;
    yield* transport.stream("/v1/events", {...request, token});
  }
}

/**
 * Yields events until the loop is left or `signal` aborts.  After a failure, it connects again and
 * continues behind the last event.  The event `reset` says that this was not possible.  With the
 * `position` of an event as `after`, it continues behind that event.
 * @param {Client} client @param {EventOptions} options @returns {AsyncGenerator<LedgerEvent>}
 */
export async function* watchEvents(client, {signal, onState, onPosition, after, ...query} = {}) {
  /** @type {Record<string, string>} */
  const headers = {};
  if (after === "") throw new InputError("The position in `after` is empty.");
  const request =
    {query: {last_event_id: after, ...query}, headers, signal, timeoutSeconds: SILENCE_SECONDS_MAX};
  let state = "";
  /** @param {ConnectionState} next */
  const enter = (next) => state === next || onState?.(state = next);
  enter("connecting");
  try {
    for (let failures = 0; ; await sleep(backoffSeconds(failures++), signal)) {
      try {
        for await (const fields of readMessages(openStream(client, request))) {
          enter("open");
          failures = 0;
          const [id, type, data] = ["id", "event", "data"].map((name) => fields.get(name));
          if (id) headers["Last-Event-ID"] = id;
          if (id) onPosition?.(id);
          if (type) yield {...parseAnswer(data || "{}"), type, position: id};
        }
      } catch (error) {
        if (!isTemporary(error)) throw error;
      }
      enter("reconnecting");
    }
  } catch (error) {
    if (!signal?.aborted) throw error;
  } finally {
    enter("closed");
  }
}
