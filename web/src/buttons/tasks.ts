// SPDX-License-Identifier: Apache-2.0
// What Home says about the unfinished runs of this browser.
import {memberOf, textOf} from "../state/descriptions";
import {readRecords} from "../state/records";
import {linkToList} from "../state/router";
import type {Task} from "../state/tasks";
import {t} from "../texts";
import {readRun} from "./journal";
import {BUTTONS} from "./store";
import {loadButtonTexts} from "./texts";

/** `ids` are those of the buttons.  The page of the table continues a run. */
export async function listRunTasks(ids: string[], signal: AbortSignal): Promise<Task[]> {
  const [buttons] = await Promise.all([
    readRecords(BUTTONS.collection, ids, {signal}),
    loadButtonTexts(),
  ]);
  return [...buttons].map(([id, {value}]) => ({
    icon: "warn",
    link: linkToList(textOf(memberOf(value, "subject"))),
    title: t.buttons.unfinished(textOf(memberOf(value, "name")), readRun(id).size),
  }));
}
