// SPDX-License-Identifier: Apache-2.0
import {fromBase64url} from "jotchain/encoding";
import {ApiError, NetworkError, hasStatus} from "jotchain/errors";
import {backoffSeconds, sleep} from "jotchain/time";
import type {Problem} from "jotchain/types";
import {client, nodeAddress, walletId} from "./session";

const RETRY_MS_MAX = 120_000;

/** Turns the failure of a connection into the error of the library. */
export function rethrow(cause: unknown, signal?: AbortSignal): never {
  signal?.throwIfAborted();
  throw new NetworkError("The node does not answer.", {cause});
}

async function authorise(signal?: AbortSignal): Promise<HeadersInit> {
  if (!walletId.value && !client.login) return {};
  await client.request("/v1/sessions", {signal}); // This renews the token, or ends the session.
  return {Authorization: `Bearer ${client.login?.access_token}`};
}

async function send(path: string, body: Blob, signal?: AbortSignal) {
  const headers = await authorise(signal);
  const response = await fetch(nodeAddress + path, {
    method: "POST",
    body,
    headers,
    signal,
    redirect: "error",
  }).catch((cause: unknown) => rethrow(cause, signal));
  if (response.ok) return response;
  const problem = await response.json().catch(() => ({})); // Proxies send HTML.
  throw new ApiError({...problem, status: response.status}, 0);
}

/** Sends a large body with the type of the Blob, as the user.  Waits while the node is busy. */
export async function upload(path: string, body: Blob, signal?: AbortSignal): Promise<Response> {
  const end = Date.now() + RETRY_MS_MAX;
  const attempt = (failures: number): Promise<Response> =>
    send(path, body, signal).catch(async (error: unknown) => {
      if (!hasStatus(error, 429, 503) || Date.now() > end) throw error;
      await sleep(backoffSeconds(failures), signal);
      return attempt(failures + 1);
    });
  return attempt(0);
}

/** Unlike a timer, a message is not delayed in a hidden tab. */
const yieldToBrowser = () =>
  new Promise<void>((resolve) => {
    const {port1, port2} = new MessageChannel();
    port1.addEventListener("message", () => resolve(port1.close()));
    port1.start();
    port2.postMessage(null);
  });

export async function* readLines<T>(response: Response, signal?: AbortSignal): AsyncGenerator<T> {
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  const read = () => reader.read().catch((cause: unknown) => rethrow(cause, signal));
  let rest = "";
  for (let piece; (piece = (await read()).value) !== undefined;) {
    const lines = piece.split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop()!;
    for (const line of lines) yield JSON.parse(line);
    if (lines.length > 0) await yieldToBrowser();
  }
}

/** Asks for a file that the node sends in lines of JSON.  The last line has its summary. */
export async function requestFile<Summary>(
  path: string,
  request: object,
  signal?: AbortSignal,
): Promise<{file: Blob; summary: Summary}> {
  type Line = Partial<Problem> & {bytes?: string; done?: Summary};
  const body = new Blob([JSON.stringify(request)], {type: "application/json"});
  const pieces: BlobPart[] = [];
  let last: Line = {};
  for await (last of readLines<Line>(await upload(path, body, signal), signal))
    if (last.bytes) pieces.push(fromBase64url(last.bytes));
  if (last.status) throw new ApiError(last as Problem, 0);
  const summary = last.done ?? rethrow("The answer is incomplete.", signal);
  return {file: new Blob(pieces), summary};
}
