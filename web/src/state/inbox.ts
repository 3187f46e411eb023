// SPDX-License-Identifier: Apache-2.0
// How many entries of forms wait for the user.
import {effect, signal, untracked} from "@preact/signals";
import {t} from "../texts";
import "../texts/en_inbox";
import {formatNumber, labelOfView} from "../texts/format";
import {contracts, memberOf} from "./descriptions";
import {keepRunning, notify} from "./events";
import {readableCollections} from "./network";
import {linkTo} from "./router";
import {client, walletId} from "./session";
import type {Task} from "./template";

/** No event reports an entry, because all members would get it. */
const CHECK_MS = 20_000;

export const waitingForms = signal<
  {form: string; collection: string; count: number; full: boolean}[]
>([]);
export const countEntries = (): number =>
  waitingForms.value.reduce((sum, {count}) => sum + count, 0);
/** Entries outlast their form. */
export const hasInbox = (): boolean =>
  countEntries() > 0 ||
  contracts.value.some((one) => memberOf(memberOf(one, "description"), "forms"));

export const listTasks = (): Task[] =>
  waitingForms.value.map(({collection, count, form, full}) => ({
    icon: full ? "warn" : "import",
    link: linkTo("inbox", collection),
    title: labelOfView(form),
    text: `${t.inbox.waiting(formatNumber(count))} ${full ? t.inbox.full : ""}`,
  }));

function followCounts(wallet: string): () => void {
  const stop = keepRunning([":inbox", ":inbox-count", "wallets"], async () => {
    const answer = await client.request("/v1/inbox").catch(() => undefined);
    if (answer && wallet === walletId.value) waitingForms.value = answer.forms;
  });
  const timer = setInterval(() => hasInbox() && notify([":inbox-count"]), CHECK_MS);
  return () => {
    stop();
    clearInterval(timer);
  };
}

effect(() => {
  void readableCollections.value; // The reading rights decide which entries count.
  const wallet = walletId.value;
  waitingForms.value = [];
  if (wallet) return untracked(() => followCounts(wallet));
});
