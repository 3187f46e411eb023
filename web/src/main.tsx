// SPDX-License-Identifier: Apache-2.0
import {computed, effect, signal} from "@preact/signals";
import {render} from "preact";
import {startSessions, watchAddress} from "./account/start";
import {App} from "./shell/app";
import {hasOpenChanges} from "./state/change_list";
import {waitUntil} from "./state/wait_until";
import {followNode} from "./state/event_slots";
import {isLoaded, isOutside, loadNetwork, me} from "./state/network";
import {walletId} from "./state/session";
import {chooseLanguage, t} from "./texts";

const isVisible = signal(!document.hidden);
document.addEventListener("visibilitychange", () => isVisible.value = !document.hidden);
const needsEvents = computed(() => isLoaded.value && (isVisible.value || hasOpenChanges.value));

const root = document.getElementById("app")!;

async function start() {
  await Promise.all([chooseLanguage(), startSessions().then(loadNetwork)]);
  await waitUntil(() => isLoaded.value || isOutside.value);
  watchAddress();
  root.replaceChildren();
  render(<App/>, root);
  effect(() => void (me.value && import("./registers/waiting_counts").catch(() => {})));
  effect(() => {
    if (!needsEvents.value || isOutside.value) return;
    const controller = new AbortController();
    followNode(walletId.value, isVisible.value, controller.signal);
    return () => controller.abort();
  });
}

if (isSecureContext) start();
else chooseLanguage().then(() => {
  root.replaceChildren();
  render(<main><p class="welcome">{t.errors.insecure}</p></main>, root);
});
