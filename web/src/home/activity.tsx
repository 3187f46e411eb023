// SPDX-License-Identifier: Apache-2.0
import type {TransactionSummary} from "jotchain/types";
import {describeAction, describeCollection, isDeclared, isUpload} from "../state/descriptions";
import {isOfEditor} from "../state/editors";
import {collections, isLoneOffice, showWalletName} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo, linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {describeProtocolAction, formatTime, labelOf} from "../texts/format";
import {Avatar} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Affiliation, Badge, HeightBadge} from "../widgets/values";

const LINES_MAX = 8;

/** A row with several keys usually belongs to another record. */
const hasOneKey = (table: string): boolean => describeCollection(table).key.length === 1;

function findRecord({action, records}: TransactionSummary) {
  const own = describeAction(action)?.collection;
  const written = records.filter(({collection}) =>
    own ? collection === own : collections.value.includes(collection));
  return written.find(({collection}) => hasOneKey(collection)) ?? written.at(0);
}

/** The node lists only the first records, so several such rows can hide the one they belong to. */
function isAboutOneRecord(one: TransactionSummary): boolean {
  const table = findRecord(one)?.collection ?? "";
  return one.actions === 1 && !one.refusal && isDeclared(table) &&
    (hasOneKey(table) || one.records.filter(({collection}) => collection === table).length === 1);
}

/** Joins transactions that follow each other and are alike, such as those of an import. */
function joinRuns(transactions: TransactionSummary[]) {
  const runs: TransactionSummary[] = [];
  for (const one of transactions) {
    if (isUpload(one.action) || isOfEditor(one.action)) continue;
    const last = runs.at(-1);
    const isAlike = last?.wallet === one.wallet && last.action === one.action &&
      !isAboutOneRecord(last) && !isAboutOneRecord(one);
    if (isAlike && !last.refusal && !one.refusal) last.actions += one.actions;
    else runs.push({...one});
  }
  return runs.slice(0, LINES_MAX);
}

function linkToSubject(transaction: TransactionSummary) {
  const {height} = transaction;
  const record = findRecord(transaction);
  return record ? linkToRecord(record.collection, record.key)
    : isLoneOffice.value ? "#change-log" : linkTo("network", "block", height);
}

function describeCall(action: string) {
  const {verb, collection = ""} = describeAction(action) ?? {};
  if (verb) return t.home.didWith[verb](labelOf(collection));
  return describeProtocolAction(action) ?? t.home.used(labelOf(action));
}

/** The node names only the first action of a transaction. */
function describe({action, actions, refusal}: TransactionSummary) {
  if (refusal) return t.home.tried(labelOf(action));
  const first = describeCall(action);
  return actions > 1 ? `${first} ${t.home.andMore(actions - 1)}` : first;
}

/** It follows the collection, so that an erased name leaves the screen. */
function Details({transaction}: {transaction: TransactionSummary}) {
  const record = findRecord(transaction)!;
  const {data} = useQuery([record.collection], async (signal) =>
    (await import("./change_details")).describeChange(record, transaction.id, signal));
  return <small class="details">{data}</small>;
}

export function Activity() {
  const runs = useQuery([":block"], async (signal) =>
    joinRuns((await client.transactions({limit: 100, signal})).transactions));
  return <section>
    <h2>{t.home.activity}</h2>
    <Loaded query={runs}>{(rows) => <ol class="feed">{rows.map((row) => <li key={row.id}>
      <Avatar name={showWalletName(row.name)}/>
      <a href={linkToSubject(row)}>
        <b><bdi>{showWalletName(row.name)}</bdi></b><Affiliation id={row.organisation}/>
        {" "}{describe(row)}
        {isAboutOneRecord(row) && <Details transaction={row}/>}
      </a>
      <span class="under">
        {row.refusal ? <Badge state="refused"/> : <HeightBadge height={row.height}/>}
        {formatTime(row.iat)}
      </span>
    </li>)}</ol>}</Loaded>
  </section>;
}
