// SPDX-License-Identifier: Apache-2.0
// Opens the forms of the registry.  Pages load this module when the user needs it.
import type {Action, Row} from "jotchain/types";
import {CallSheet} from "../../forms/call";
import {findChange} from "../../state/change_list";
import {offlineSince} from "../../state/events";
import {linkToRecord, navigate} from "../../state/router";
import {client} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {showDialog} from "../../widgets/dialog";
import {CancelSheet, ChangeIdSheet} from "./corrections";
import {type Entry, KINDS, type Seat, titleOf} from "./data";
import {type EnrolProps, EnrolSheet} from "./enrol";

type Kind = keyof typeof KINDS;

const CANDIDATES = 100;
const SUGGESTION_TIMEOUT_MS = 5000;

/** Counts on from the last key, if that ends with a number. */
async function suggestId(collection: Kind) {
  const signal = AbortSignal.timeout(SUGGESTION_TIMEOUT_MS);
  const [last] = (await client.list(collection, {sort: "-", limit: 1, signal})).records;
  const candidates = Array.from({length: CANDIDATES}, (_, step) =>
    (last?.key ?? KINDS[collection].firstId).replace(/\d{1,15}$/,
      (digits) => String(Number(digits) + step).padStart(digits.length, "0")));
  const {records} = await client.list(collection, {key: candidates, limit: CANDIDATES, signal});
  return candidates.find((id) =>
    !records.some(({key}) => key === id) && !findChange(collection, id));
}

export async function addEntry(collection: Kind) {
  const {argument, add} = KINDS[collection];
  const id = offlineSince.value ? undefined : await suggestId(collection).catch(() => undefined);
  function describe(action: Action) {
    const {id: key, name} = action[argument] as Entry;
    return {title: t.campus.added(titleOf(collection, key, name)),
      link: linkToRecord(collection, key), records: [{collection, key}]};
  }
  showDialog(<CallSheet name={add} title={t.university.add[collection]} values={{[argument]: {id}}}
    describe={describe} onSaved={({description}) => navigate(description.link!)}/>);
}

export const changeId = (row: Row<Entry>) => showDialog(<ChangeIdSheet row={row}/>);
export const cancelEnrolment = (seat: Row<Seat>) => showDialog(<CancelSheet seat={seat}/>);

export const enrol = (props: EnrolProps) => showDialog(<EnrolSheet {...props}/>);
