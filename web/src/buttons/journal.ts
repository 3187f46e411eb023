// SPDX-License-Identifier: Apache-2.0
// Remembers in the browser the records of each run that is not finished.
//
// A record is noted with the revision that the user has seen, before its transaction is sent.  Only
// that revision can be changed by the run, so it is changed at most once.  The journal never says
// that a record was changed.  progress.ts finds that in the node's change log.
import {signal} from "@preact/signals";
import {itemsOf} from "../state/descriptions";
import {walletId} from "../state/session";

/** The revisions by key. */
export type Revisions = Map<string, number>;

/** It rises with each change, also with one by another tab. */
const version = signal(0);
addEventListener("storage", () => version.value++);

const nameItem = (button: string): string => `button-run:${walletId.value}:${button}`;

/** Returns the ids of their buttons. */
export function listUnfinishedRuns(): string[] {
  void version.value;
  return Object.keys(localStorage)
    .filter((name) => name.startsWith(nameItem("")))
    .map((name) => name.slice(nameItem("").length));
}

export function readRun(button: string): Revisions {
  void version.value;
  return new Map(
    itemsOf(JSON.parse(localStorage.getItem(nameItem(button)) ?? "[]")) as [string, number][],
  );
}

function writeRun(button: string, records: [string, number][]): void {
  if (records.length > 0) localStorage.setItem(nameItem(button), JSON.stringify(records));
  else localStorage.removeItem(nameItem(button));
  version.value++;
}

/** Throws if the browser cannot store them.  The caller must then send nothing. */
export const noteRecords = (button: string, seen: Revisions): void =>
  writeRun(button, [...new Map([...readRun(button), ...seen])]);

export function forgetRecords(button: string, keys: string[]): void {
  const run = readRun(button);
  for (const key of keys) run.delete(key);
  writeRun(button, [...run]);
}
