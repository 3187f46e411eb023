// SPDX-License-Identifier: Apache-2.0
import type {Action} from "jotchain/types";
import {useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../bulk/progress";
import {saveInOrder} from "../bulk/save_each";
import {ErasureEffects} from "../forms/erasure_effects";
import {Reason, ReasonField} from "../forms/reason";
import {makeTitle} from "../registers/titles";
import {isOfCertificate} from "../state/certificates";
import {describeAction, isDeclared} from "../state/descriptions";
import {findFunction, mayCall} from "../state/network";
import {findWords, traitsOf} from "../state/template";
import {t} from "../texts";
import "../texts/en_forms";
import "../texts/en_retiring";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {Sheet, showDialog} from "../widgets/sheet";
import {InboxReminder, Remarks} from "./data_content";
import {KeptRecords, RecordCounts} from "./erasure_summary";
import {deletionDay} from "./history";
import type {Related} from "./related";

type Erasure = {record: Related; action: Action; isSuggested: boolean};

/** Of several actions for one record, only the first is suggested. */
export const listAllowedErasures = (records: Related[]): Erasure[] => records.flatMap((record) =>
  record.erasures.filter(({action}) => mayCall(action))
    .map((action, index) => ({record, action, isSuggested: !record.doubt && index === 0})));

async function erase(id: string, erasures: Erasure[], monitor: Monitor) {
  if (!erasures.length) throw new Error(t.records.nothingTicked);
  const description = {title: t.records.erased(id), link: location.hash};
  // The person's own record is the last one, because other actions may need it.  After an
  // interruption, it is also still in the view in which the user has ticked it.
  const rows = erasures.toReversed()
    .map(({record: {collection, key}, action}) => ({record: {collection, key}, actions: [action]}));
  const refusal = await saveInOrder(rows, description, monitor);
  if (refusal)
    showDialog(<Sheet title={t.records.partlyErased}>
      <Note kind="bad" title={refusal}>{t.erasing.repeat}</Note>
    </Sheet>);
  return !refusal;
}

function nameRecord({collection, key, value}: Related): string {
  const title = isDeclared(collection) ? makeTitle(collection, key, value) : key;
  return title.includes(key) ? title : `${title} ${key}`;
}

type Props = {id: string; name: string; records: Related[]; gaps: string[]; onErased?: () => void};

export function EraseSheet({id, name, records, gaps, onErased}: Props) {
  const [erasures] = useState(() => listAllowedErasures(records));
  const kept = records.filter((one) => one.hasValues && listAllowedErasures([one]).length === 0);
  const declared = erasures.filter(({action}) => describeAction(action.action)?.verb === "erase");
  // Only an action of a contract with descriptions lacks its reason.
  const [reason] = useState(() => new Reason(erasures.flatMap(({action: {action}}) =>
    (describeAction(action) && findFunction(action)) ?? [])));
  const [monitor] = useState(() => new Monitor());
  const [ticks, setTicks] = useState(erasures.map(({isSuggested}) => isSuggested));
  const chosen = erasures.filter((_, index) => ticks[index]);
  async function submit() {
    const addReason = reason.read();
    const isErased = reason.validate() &&
      await erase(id, chosen.map((one) => ({...one, action: addReason(one.action)})), monitor);
    if (isErased) onErased?.();
    return isErased;
  }
  const remarks = <>
    <KeptRecords title={t.records.notErased} records={kept}/>
    {gaps.map((gap) => <Note kind="warn" title={gap}/>)}
    <InboxReminder/>
  </>;
  if (erasures.length === 0)
    return <Sheet title={t.records.eraseTitle(name)}>
      {kept.length === 0 && <p>{t.erasing.nothingLeft}</p>}
      {remarks}
    </Sheet>;
  const doubtful = erasures.filter(({record}, index) => record.doubt && !ticks[index]).length;
  const warning = erasures.map(({record: {collection}}) =>
    traitsOf(collection).icon && findWords("erasureWarnings", collection)).find(Boolean);
  return <Sheet title={t.records.eraseTitle(name)} action={t.records.eraseTicked} isDangerous
    onSubmit={submit}>
    <BulkProgress monitor={monitor}/>
    <RecordCounts records={[...new Set(chosen.map(({record}) => record))]}/>
    <p>{t.records.eraseEffect(deletionDay(Date.now() / 1000))}</p>
    <ErasureEffects collections={declared.map(({record}) => record.collection)}/>
    {warning && <p>{warning}</p>}
    {erasures.some(({action}) => isOfCertificate(action.action)) && <p>{t.records.withdraws}</p>}
    {remarks}
    {doubtful > 0 && <Note kind="warn" title={t.erasing.doubtful(doubtful)}/>}
    <ReasonField reason={reason}/>
    <fieldset class="after">
      <legend>{t.records.untick}</legend>
      {erasures.map(({record, action}, index) => <label class="tickbox">
        <input type="checkbox" name={`erase-${index}`} checked={ticks[index]}
          onChange={() => setTicks(ticks.with(index, !ticks[index]))}/>
        <span>
          {[labelOf(action.action), ...record.titles.values()].join(": ")}{" "}
          <small><bdi>{nameRecord(record)}</bdi></small>
          <Remarks record={record}/>
        </span>
      </label>)}
    </fieldset>
  </Sheet>;
}
