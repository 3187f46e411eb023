// SPDX-License-Identifier: Apache-2.0
// A login at the provider in a second window, so that this tab keeps its forms and its key.
//
// A provider can cut the link between the windows with Cross-Origin-Opener-Policy, and the other
// window then seems to be closed.  So nothing relies on that link.  The waiting tab holds a lock
// that is named after `state`, and the window that returns sends its query through a channel.
import {signal} from "@preact/signals";
import {beginSignOn} from "jotchain/sign_on";
import type {SignOnReturn} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/sign_on";
import {Note} from "../ui/basics";
import {nameProvider} from "./sign_on_failures";

const CHANNEL = "sign-on";

const openLogin = signal<{url: string; isBlocked: boolean} | undefined>(undefined);
let controller = new AbortController();

export const readState = (query: string): string => new URLSearchParams(query).get("state") ?? "";
const nameLock = (state: string): string => `sign-on ${state}`;

function awaitQuery(state: string, until: AbortSignal): Promise<string> {
  const channel = new BroadcastChannel(CHANNEL);
  return new Promise<string>((resolve, reject) => {
    until.throwIfAborted();
    until.addEventListener("abort", () => reject(until.reason));
    channel.addEventListener("message", ({data}) => readState(data) === state && resolve(data));
  }).finally(() => channel.close());
}

/** Call this while a click is handled, and show a `WindowNote`.  Removing that note cancels it. */
export async function logInInWindow(): Promise<SignOnReturn> {
  controller.abort();
  const own = (controller = new AbortController());
  const popup = open("", "_blank", "popup,width=520,height=680");
  if (popup) popup.opener = null; // The provider must not navigate this tab.
  try {
    const attempt = await beginSignOn(client, {fresh: true});
    return await navigator.locks.request(nameLock(attempt.state), async () => {
      own.signal.throwIfAborted();
      const query = awaitQuery(attempt.state, own.signal);
      if (popup && !popup.closed) popup.location.replace(attempt.url);
      openLogin.value = {url: attempt.url, isBlocked: !popup};
      return {attempt, query: await query};
    });
  } catch (error) {
    popup?.close();
    throw error;
  } finally {
    if (own === controller) openLogin.value = undefined;
  }
}

/** In the window that returns: gives the query to the waiting tab.  Returns false if none waits. */
export async function handOver(query: string): Promise<boolean> {
  const name = nameLock(readState(query));
  if (await navigator.locks.request(name, {ifAvailable: true}, Boolean)) return false;
  // oxlint-disable-next-line require-post-message-target-origin -- a channel has one origin
  new BroadcastChannel(CHANNEL).postMessage(query);
  void navigator.locks.request(name, () => close());
  return true;
}

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({block: "nearest"});

/** A browser does not block the window of a link. */
export function WindowNote(): VNode {
  useLayoutEffect(() => () => controller.abort(), []);
  const {url, isBlocked} = openLogin.value ?? {};
  const link = (
    <a class="button" href={url} target="_blank" rel="noopener">
      {t.signOn.openWindow}
    </a>
  );
  return (
    <div role="status" class="window-note">
      {url && (
        <div ref={reveal}>
          <Note
            kind={isBlocked ? "warn" : "lock"}
            buttons={link}
            title={isBlocked ? t.signOn.blocked : t.signOn.inWindow(nameProvider())}
          />
        </div>
      )}
    </div>
  );
}
