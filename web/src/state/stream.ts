// SPDX-License-Identifier: Apache-2.0
// The stream of events.  It has only the topics that somebody follows, so that a thousand tabs do
// not all hear of each change.  For a further topic, it is opened again at its last position.
import {watchEvents} from "jotchain/events";
import {sleep} from "jotchain/time";
import type {EventOptions, LedgerEvent} from "jotchain/types";
import {type Topic, hooks, listTopics, notify, notifyIf} from "./events";
import {applyWallet, finalHeight, noteSummary, position} from "./network";
import {client} from "./session";

/** A new page adds its topics in several steps, and its earlier ones may soon be needed again. */
const OPEN_SECONDS = 0.3;
const NARROW_MS = 3000;
const TOGETHER_MS = 10;
/** After this time, a replay costs the node more than reading everything again. */
const POSITION_MS = 60_000;
/** With more, the stream reports all blocks instead. */
const [TOPICS_MAX, RECORDS_MAX, CHARACTERS_MAX] = [200, 32, 3000];
/** An address can name anything, and the node refuses the whole stream for one wrong name. */
const STREAMED = /^:(block|final|attention)$|^[a-z][a-z\d_]{0,63}($|[./].)/;

const isRecord = (topic: Topic): boolean => topic.includes("/");
const listStreamed = (): Topic[] => listTopics().filter((topic) => STREAMED.test(topic));

const needsAllBlocks = (topics: Topic[]): boolean =>
  topics.includes(":block") ||
  topics.length > TOPICS_MAX ||
  topics.filter(isRecord).length > RECORDS_MAX ||
  encodeURIComponent(topics.join("")).length > CHARACTERS_MAX;

const selectEvents = (topics: Topic[]): EventOptions =>
  needsAllBlocks(topics)
    ? {blocks: true, finality: true, attention: true}
    : {
        finality: topics.includes(":final"),
        attention: topics.includes(":attention"),
        changed: topics.filter((topic) => topic[0] !== ":" && !isRecord(topic)),
        refers: topics.filter(isRecord),
      };

const due = new Set<Topic>();

/** The events of one change arrive together, and must cause only one run. */
function notifySoon(topics: Topic[] = []): void {
  for (const topic of topics) due.add(topic);
  setTimeout(() => {
    const all = [...due];
    due.clear();
    notify(all);
  }, TOGETHER_MS);
}

/** Without filters, a block says only which tables it has changed. */
function notifyOfTables(tables: string[]): void {
  const isConcerned = (topic: Topic): boolean =>
    topic === ":block" ||
    (isRecord(topic) ? tables.length > 0 : tables.includes(topic.split(".")[0]));
  notifyIf((topics) => topics.some(isConcerned));
}

function handle(event: LedgerEvent, isFiltered: boolean): void {
  switch (event.type) {
    case "block":
      return isFiltered ? notifySoon(event.changed) : notifyOfTables(event.collections);
    case "record":
      if (event.collection === "wallets") applyWallet(event);
      return notifySoon(event.refers);
    case "status":
      return noteSummary(event);
    case "final":
      finalHeight.value = event.height;
      return notify([":final"]);
    case "reset":
      finalHeight.value = 0;
      return notify();
    case "reorg":
      return notify();
    default:
      notifySoon([`:${event.type}`]);
  }
}

/** Returns when the stream lacks a topic, or has had needless ones for a while. */
async function listenToTopics(wallet: string | undefined, stream: AbortController): Promise<void> {
  const topics = listStreamed();
  const isFiltered = !needsAllBlocks(topics);
  let timer = 0;
  function narrow(): void {
    const now = listStreamed();
    if (isFiltered ? now.length < topics.length : !needsAllBlocks(now)) stream.abort();
  }
  hooks.onTopics = () => {
    if (isFiltered && listStreamed().some((topic) => !topics.includes(topic))) stream.abort();
    clearTimeout(timer);
    timer = setTimeout(narrow, NARROW_MS);
  };
  const after = Date.now() - position.timeMs < POSITION_MS ? position.id : undefined;
  // A node that has restarted can have lost a transaction.
  let dueAtOpen = after ? [] : (undefined as Topic[] | undefined);
  function onState(state: string): void {
    if (state === "open") notify(dueAtOpen);
    if (state !== "reconnecting") return;
    dueAtOpen &&= [":status", ":transaction", ":back"];
    notify([":status"]); // This finds out whether the node still answers.
  }
  const {signal} = stream;
  const onPosition = (id: string): unknown =>
    signal.aborted || Object.assign(position, {id, timeMs: Date.now()});
  const always = {status: true, collection: "wallets", wallet, after, signal, onState, onPosition};
  for await (const event of watchEvents(client, {...selectEvents(topics), ...always}))
    if (!signal.aborted) handle(event, isFiltered);
}

export async function listen(wallet: string | undefined, signal: AbortSignal): Promise<void> {
  let stream: AbortController | undefined;
  signal.addEventListener("abort", () => stream?.abort());
  while (
    await sleep(OPEN_SECONDS, signal).then(
      () => true,
      () => false,
    )
  )
    await listenToTopics(wallet, (stream = new AbortController()));
}
