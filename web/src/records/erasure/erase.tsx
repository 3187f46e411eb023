// SPDX-License-Identifier: Apache-2.0
import type {Action} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../../bulk/progress";
import {saveInOrder} from "../../bulk/save_each";
import {ErasureEffects} from "../../forms/erasure_effects";
import {Reason, ReasonField} from "../../forms/reason";
import {isOfCertificate} from "../../state/certificates";
import {describeAction} from "../../state/descriptions";
import {findFunction, isTranscriptTable, mayCall} from "../../state/network";
import {useQuery} from "../../state/query";
import {t} from "../../texts";
import "../../texts/en/forms";
import "../../texts/en/retiring";
import {formatNumber, labelOf} from "../../texts/format";
import {Note} from "../../ui/basics";
import {showDialog} from "../../widgets/dialog";
import {Loaded} from "../../widgets/loaded";
import {Sheet} from "../../widgets/sheet";
import {InboxReminder, Remarks, listGaps, nameWithTitle} from "../person_data/data_content";
import {KeptRecords, RecordCounts} from "./erasure_summary";
import {deletionDay} from "../history";
import {type Candidate, listOffered} from "./orphan_choice";
import {findOrphans} from "./orphans";
import {ReferenceSearch, idOf} from "../references";
import {type Related, addAllErasures} from "../person_data/related";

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

type TickProps = {erasure: Erasure; name: string; isTicked: boolean; onChange: () => void};

const ErasureTick = ({erasure: {record, action}, name, isTicked, onChange}: TickProps): VNode =>
  <label class="tickbox">
    <input type="checkbox" name={name} checked={isTicked} onChange={onChange}/>
    <span>
      {[labelOf(action.action), ...record.titles.values()].join(": ")}{" "}
      <small><bdi>{nameWithTitle(record)}</bdi></small>
      <Remarks record={record}/>
    </span>
  </label>;

/** Without `erasure`, the user cannot erase the orphan. */
type OrphanOffer = Candidate & {record: Related; erasure?: Erasure};
type OrphanProps = {offers: OrphanOffer[]; ticked: Set<string>; onChange: (ids: Set<string>) => void};

/** The page cannot know that an orphan is a person, so it ticks none by itself. */
function OrphanTicks({offers, ticked, onChange}: OrphanProps): VNode {
  const words = t.erasing.orphans;
  const erasable = offers.filter(({erasure}) => erasure);
  const hasAll = erasable.every(({id}) => ticked.has(id));
  function toggle(id: string): void {
    const next = new Set(ticked);
    if (!next.delete(id)) next.add(id);
    onChange(next);
  }
  return <>
    <KeptRecords title={words.kept} records={offers.flatMap((one) => one.erasure ? [] : one.record)}/>
    {erasable.length > 0 && <fieldset>
      <legend>{words.title}</legend>
      <p class="under">{words.advice}</p>
      {erasable.length > 1 && <label class="tickbox">
        <input type="checkbox" checked={hasAll}
          onChange={() => onChange(new Set(hasAll ? [] : erasable.map(({id}) => id)))}/>
        <b>{words.all(formatNumber(erasable.length))}</b>
      </label>}
      {erasable.map(({id, erasure}) => <ErasureTick key={id} erasure={erasure!} name="orphan"
        isTicked={ticked.has(id)} onChange={() => toggle(id)}/>)}
    </fieldset>}
  </>;
}

type Found = {records: Related[]; search: ReferenceSearch};
type Plan = {records: Related[]; orphans: OrphanOffer[]; gaps: string[]};
type Props = {id: string; name: string; onErased?: () => void};

async function readPlan({records, search}: Found, signal: AbortSignal): Promise<Plan> {
  // The search of the page can have ended with its query.
  const own = new ReferenceSearch([search.person], search.collections, signal);
  const found = await findOrphans(own, records);
  const shown = await Promise.all([...Map.groupBy(found, ({collection}) => collection)]
    .map(([table, same]) => own.read(table, same.map(({key}) => key))));
  const related = new Map((await addAllErasures(shown.flat(), signal)).map((one) => [idOf(one), one]));
  const orphans = found.flatMap((one) => {
    const [id, record] = [idOf(one), related.get(idOf(one))];
    return record ? {id, needs: one.needs, record, erasure: listAllowedErasures([record]).at(0)} : [];
  });
  return {records, orphans, gaps: listGaps(search)};
}

function PlanSheet({id, name, records, orphans, gaps, onErased}: Props & Plan): VNode {
  const [erasures] = useState(() => listAllowedErasures(records));
  const kept = records.filter((one) => one.hasValues && listAllowedErasures([one]).length === 0);
  // Only an action of a contract with descriptions lacks its reason.
  const [reason] = useState(() => new Reason([...erasures, ...orphans.flatMap(({erasure}) => erasure ?? [])].flatMap(({action: {action}}) =>
    (describeAction(action) && findFunction(action)) ?? [])));
  const [monitor] = useState(() => new Monitor());
  const [ticks, setTicks] = useState(erasures.map(({isSuggested}) => isSuggested));
  const [tickedOrphans, setTickedOrphans] = useState(new Set<string>());
  const own = erasures.filter((_, index) => ticks[index]);
  const offers = listOffered(orphans, own.map(({record}) => idOf(record)), tickedOrphans);
  const added = offers.flatMap((one) => (tickedOrphans.has(one.id) && one.erasure) || []);
  const chosen = [...own, ...added];
  const declared =
    [...erasures, ...added].filter(({action}) => describeAction(action.action)?.verb === "erase");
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
  const orphanTicks = <OrphanTicks offers={offers} ticked={tickedOrphans} onChange={setTickedOrphans}/>;
  if (erasures.length === 0 && !offers.some(({erasure}) => erasure))
    return <Sheet title={t.records.eraseTitle(name)}>
      {kept.length === 0 && <p>{t.erasing.nothingLeft}</p>}
      {remarks}
      {orphanTicks}
    </Sheet>;
  const doubtful = erasures.filter(({record}, index) => record.doubt && !ticks[index]).length;
  const withdraws = erasures.some(({action, record}) =>
    isOfCertificate(action.action) || isTranscriptTable(record.collection));
  return <Sheet title={t.records.eraseTitle(name)} action={t.records.eraseTicked} isDangerous
    onSubmit={submit}>
    <BulkProgress monitor={monitor}/>
    {orphanTicks}
    {doubtful > 0 && <Note kind="warn" title={t.erasing.doubtful(doubtful)}/>}
    <RecordCounts records={[...new Set(chosen.map(({record}) => record))]}/>
    <p>{t.records.eraseEffect(deletionDay(Date.now() / 1000))}</p>
    <ErasureEffects collections={declared.map(({record}) => record.collection)}/>
    {withdraws && <p>{t.records.withdraws}</p>}
    {remarks}
    <ReasonField reason={reason}/>
    {erasures.length > 0 && <fieldset class="after">
      <legend>{t.records.untick}</legend>
      {erasures.map((erasure, index) => <ErasureTick erasure={erasure} name={`erase-${index}`}
        isTicked={ticks[index]} onChange={() => setTicks(ticks.with(index, !ticks[index]))}/>)}
    </fieldset>}
  </Sheet>;
}

export function EraseSheet(
  {find, ...props}: Props & {find: (signal: AbortSignal) => Found | Promise<Found>},
): VNode {
  const query = useQuery([], async (signal) => readPlan(await find(signal), signal));
  if (query.data) return <PlanSheet {...props} {...query.data}/>;
  return <Sheet title={t.records.eraseTitle(props.name)}>
    <p>{t.erasing.searching}</p>
    <Loaded query={query}>{() => null}</Loaded>
  </Sheet>;
}
