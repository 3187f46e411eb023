// SPDX-License-Identifier: Apache-2.0
// How many entries of forms wait for the user.
import {computed, effect, signal, untracked} from "@preact/signals";
import type {InboxForm} from "jotchain/api";
import {hasStatus} from "jotchain/errors";
import {t} from "../texts";
import "../texts/en/inbox";
import {formatNumber, labelOfView} from "../texts/format";
import {contracts} from "./descriptions";
import {describeError} from "./errors";
import {keepRunning, notify} from "./events";
import {
  listCorrectionTasks,
  listFunctionTasks,
  listHistoryTasks,
  listUpgradeTasks,
} from "./known_faults";
import {readableCollections, status} from "./network";
import {linkTo} from "./router";
import {client, walletId} from "./session";
import type {Task} from "./tasks";

/** No event reports an entry, because all members would get it. */
const CHECK_MS = 20_000;

export const waitingForms = signal<InboxForm[]>([]);
export const countEntries = (): number =>
  waitingForms.value.reduce((sum, {count}) => sum + count, 0);
/** Entries outlast their form. */
export const hasInbox = (): boolean =>
  countEntries() > 0 || contracts.value.some(({forms}) => forms.length > 0);

/** The node then answers with 503, and the client would repeat each request for a minute. */
const isBehind = computed(() => status.value?.private?.is_current === false);
const refusal = signal<unknown>(undefined);

/** Says why the node shows no entries now, or returns "". */
export function describeInboxObstacle(): string {
  if (isBehind.value) return t.inbox.behind;
  return refusal.value ? describeError(refusal.value) : "";
}

function listEntryTasks(): Task[] {
  // A node without private values has no entries that anybody could miss.
  const text = hasInbox() && status.value?.private && describeInboxObstacle();
  if (text) return [{icon: "warn", link: "#inbox", title: t.inbox.unavailable, text}];
  return waitingForms.value.map(({collection, count, form, full}) => ({
    icon: full ? "warn" : "import",
    link: linkTo("inbox", collection),
    title: labelOfView(form),
    text: `${t.inbox.waiting(formatNumber(count))} ${full ? t.inbox.full : ""}`,
  }));
}

/** Home gets the tasks here for which the first page has no room. */
export const listTasks = (): Task[] => [
  ...listCorrectionTasks(),
  ...listFunctionTasks(),
  ...listUpgradeTasks(),
  ...listHistoryTasks(),
  ...listEntryTasks(),
];

function followCounts(wallet: string): () => void {
  const stop = keepRunning([":inbox", ":inbox-count", ":wallet", "roles"], async () => {
    const answer = await client.request("/v1/inbox").catch((error: unknown) => ({error}));
    if (wallet !== walletId.value) return;
    refusal.value = hasStatus(answer.error, 403, 500) ? answer.error : undefined;
    if (answer.forms) waitingForms.value = answer.forms;
  });
  const timer = setInterval(
    () => (hasInbox() || refusal.value) && notify([":inbox-count"]),
    CHECK_MS,
  );
  return () => {
    stop();
    clearInterval(timer);
  };
}

effect(() => {
  void readableCollections.value; // The reading rights decide which entries count.
  const wallet = walletId.value;
  waitingForms.value = [];
  refusal.value = undefined;
  if (wallet && !isBehind.value) return untracked(() => followCounts(wallet));
});
