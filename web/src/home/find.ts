// SPDX-License-Identifier: Apache-2.0
// Finds records, members, pages and functions for the search.
import {sleep} from "jotchain/time";
import {findReceipt} from "../inbox/receipts";
import {describeLinks, searchRecords} from "../registers/linked_search";
import {findTitles, showKey} from "../registers/titles";
import {listCollections, listSearched, listViews} from "../state/collections";
import {hasOwnButton} from "../state/descriptions";
import {functions, isInternal, mayCall, members} from "../state/network";
import {linkTo, linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/register";
import {fold, labelOf} from "../texts/format";
import {presetSearch} from "../state/list_views";

export type Result = {title: string; link: string; detail?: string; onOpen?: () => void};
export type ResultGroup = {title: string; icon: string; results: Result[]};

const RESULTS_PER_GROUP = 5;
const TYPING_PAUSE_SECONDS = 0.08;

function keepMatches(results: Result[], q: string) {
  const words = fold(q).split(/\s+/);
  return results.filter(({title}) => words.every((word) => fold(title).includes(word)))
    .slice(0, RESULTS_PER_GROUP);
}

async function findRecords(collection: string, link: string, q: string, signal: AbortSignal) {
  const {rows, own, total, undecided} =
    await searchRecords(collection, {q, limit: RESULTS_PER_GROUP, signal});
  const titles = await findTitles(collection, rows, signal);
  const links = await describeLinks(collection, rows.slice(own), titles.slice(own), signal);
  const results = rows.map(({key}, index): Result => ({title: titles[index],
    detail: links[index - own] || showKey(collection, key), link: linkToRecord(collection, key)}));
  if (total > rows.length)
    results.push({title: t.register.showAll(total), link, onOpen: () => presetSearch(collection, q)});
  return {results, isDirect: own > 0, undecided};
}

function findOthers(q: string): ResultGroup[] {
  const people = [...members.value.values()].map(({name}) => ({title: name, link: "#members"}));
  const pages = (["import", "members", "approvals", "guide", "settings", "network"] as const)
    .map((page) => ({title: t.navigation[page], link: linkTo(page)}));
  const views = listCollections().flatMap(({name}) => listViews(name))
    .map(({label, to}) => ({title: label, link: linkTo(...to)}));
  const calls = functions.value
    .filter(({name}) => mayCall(name) && !isInternal(name) && hasOwnButton(name))
    .map(({name}) => ({title: labelOf(name), link: linkTo("functions", name)}));
  return [
    {title: t.navigation.members, icon: "members", results: q ? keepMatches(people, q) : []},
    {title: t.home.pages, icon: "right", results: keepMatches([...views, ...pages], q)},
    {title: t.navigation.functions, icon: "function", results: q ? keepMatches(calls, q) : []},
  ];
}

type Found = {groups: ResultGroup[]; undecided: number};

export async function findEverything(q: string, signal: AbortSignal): Promise<Found> {
  if (q) await sleep(TYPING_PAUSE_SECONDS, signal);
  const searched = q ? listSearched() : [];
  const requests = searched.map(async ({name, to, label, icon}) =>
    ({title: label, icon, ...await findRecords(name, linkTo(...to), q, signal)}));
  const [receipt, ...groups] = await Promise.all([findReceipt(q, signal), ...requests]);
  // Enter opens the first result, which must be the holder, and not one of her fees.
  const all = [{title: t.navigation.inbox, icon: "import", results: receipt},
    ...groups.filter(({isDirect}) => isDirect), ...findOthers(q),
    ...groups.filter(({isDirect}) => !isDirect)].filter(({results}) => results.length);
  return {groups: all, undecided: groups.reduce((sum, {undecided}) => sum + undecided, 0)};
}
