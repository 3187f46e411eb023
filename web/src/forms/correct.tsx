// SPDX-License-Identifier: Apache-2.0
// Corrects a record that others may change at the same time.
//
// A function such as `update_student` replaces the whole record.  So only the fields that the user
// has edited come from the form, and the others are read just before the transaction is signed.
import type {LedgerFunction, Version} from "jotchain/types";
import {useState} from "preact/hooks";
import {
  DifferenceInWords, ValueOrEmpty, findDifferences, isContent, isSame,
} from "../records/differences";
import {readVersions} from "../records/history";
import {type SeenRecord, watchOverwrites} from "../records/overwrites";
import {type Change, findChange, save, unlessOffline} from "../state/changes";
import {offlineSince} from "../state/events";
import {findFunction} from "../state/network";
import {readRecord} from "../state/records";
import {linkToRecord} from "../state/router";
import {walletId} from "../state/session";
import {t} from "../texts";
import {formatTime, labelOf} from "../texts/format";
import {Sheet, showDialog} from "../ui/sheet";
import {Call} from "./call";
import {Fields} from "./fields";
import {ReaderFields} from "./readers";
import {entriesOf, findWrapper, memberOf, titleOf} from "./schema";

/** The new values of members.  An undefined value removes its member. */
type Edits = Map<string, unknown>;
type Correction = {called: LedgerFunction; seen: SeenRecord; edits: Edits; readers: object};

const editsOfChanges = new WeakMap<Change, Edits>();

/** Returns the user's earlier edits that the record does not have yet. */
function findWaitingEdits(collection: string, key: string): Edits {
  const change = findChange(collection, key);
  return change?.state.value === "waiting" && editsOfChanges.get(change) || new Map();
}

function toArguments({params}: LedgerFunction, key: string, record: unknown, edits: Edits) {
  const wrapper = findWrapper(params);
  const {properties = {}} = wrapper ? params.properties![wrapper] : params;
  const values = Object.fromEntries([["id", key] as const, ...entriesOf(record), ...edits]
    .filter(([name]) => Object.hasOwn(properties, name)));
  return wrapper ? {[wrapper]: values} : values;
}

async function saveCorrection({called, seen, edits: newEdits, readers}: Correction) {
  const {collection, key} = seen;
  const edits = new Map([...findWaitingEdits(collection, key), ...newEdits]);
  const earlier = offlineSince.value ? findChange(collection, key) : undefined;
  async function makeActions() {
    // To repeat earlier edits would replace their private values before other nodes have them.
    const savedAt = await earlier?.waitUntilSaved() && earlier?.transaction?.height;
    // Unchanged private values keep their digests, so proofs of them remain up to date.
    const stored = await readRecord(collection, key, {private: false});
    if (!stored) throw new Error(t.forms.deletedMeanwhile);
    const missing = savedAt && stored.height >= savedAt ? newEdits : edits;
    return [{...toArguments(called, key, stored.value, missing), ...readers, action: called.name}];
  }
  const change = await save(makeActions, {title: t.forms.corrected(titleOf(seen.value) ?? key),
    link: linkToRecord(collection, key), records: [{collection, key}]}, [called]);
  editsOfChanges.set(change, edits);
  watchOverwrites(change, [seen]);
}

/** Saves, or first shows what somebody else has changed since the user saw the record. */
async function submitCorrection(correction: Correction) {
  const {seen, edits} = correction;
  if (!edits.size) return;
  const versions = await unlessOffline(() => readVersions(seen.collection, seen.key, 20)) ?? [];
  const differences = versions[0]?.value === undefined ? []
    : findDifferences(seen.value, versions[0].value).filter(isContent);
  const others = differences.map((one) => ({...one,
    version: versions.find(({changed}) => changed.includes(one.name)) ?? versions[0]}))
    .filter(({version}) => version.wallet !== walletId.value);
  if (!others.length) return saveCorrection(correction);
  showDialog(<ConflictSheet key={versions[0].transaction} others={others}
    correction={{...correction, seen: {...seen, value: versions[0].value}}}/>);
}

type OtherEdit = {name: string; before: unknown; after: unknown; version: Version<unknown>};

const Choice = ({other, own}: {other: OtherEdit; own: unknown}) => <fieldset class="after">
  <legend>{t.forms.whichIsRight(labelOf(other.name))}</legend>
  <label class="tickbox">
    <input type="radio" name={`keep-${other.name}`} value="theirs" defaultChecked/>
    <span><ValueOrEmpty value={other.after}/></span> <small>{other.version.name}</small>
  </label>
  <label class="tickbox">
    <input type="radio" name={`keep-${other.name}`} value="own"/>
    <span><ValueOrEmpty value={own}/></span> <small>{t.forms.you}</small>
  </label>
  <p class="hint">{t.forms.before} <ValueOrEmpty value={other.before}/></p>
</fieldset>;

function ConflictSheet({correction, others}: {correction: Correction; others: OtherEdit[]}) {
  const {edits} = correction;
  const {name: author = t.records.theNetwork, iat} = others[0].version;
  function submit(form: HTMLFormElement) {
    const answers = new FormData(form);
    const kept = new Map(edits);
    for (const {name} of others) if (answers.get(`keep-${name}`) !== "own") kept.delete(name);
    return submitCorrection({...correction, edits: kept});
  }
  return <Sheet title={t.forms.changedToo(author)} action={t.common.save} onSubmit={submit}>
    <p>{t.forms.savedMeanwhile(author, formatTime(iat))}</p>
    {others.map((other) => edits.has(other.name) && !isSame(edits.get(other.name), other.after)
      ? <Choice other={other} own={edits.get(other.name)}/>
      : <p>{other.version.name} <DifferenceInWords {...other}/>. {t.forms.isKept}</p>)}
  </Sheet>;
}

type CorrectSheetProps = {
  /** The name of a function that takes the members of the record, and that the user may call. */
  name: string;
  collection: string; id: string;
  /** The record as the page shows it. */
  value: unknown;
  title?: string;
};

export function CorrectSheet(props: CorrectSheetProps & {readers?: string[]}) {
  const {name, collection, id, value, title, readers = []} = props;
  const [call] = useState(() => {
    const called = findFunction(name)!;
    const values = toArguments(called, id, value, findWaitingEdits(collection, id));
    return new Call(called, values, readers);
  });
  const {called, draft} = call;
  function findEdits(): Edits {
    const wrapper = findWrapper(called.params);
    const unwrap = (values: unknown) => wrapper ? memberOf(values, wrapper) : values;
    const differences = findDifferences(unwrap(draft.initial), unwrap(draft.value));
    return new Map(differences.map((one) => [one.name, one.after]));
  }
  const submit = () => call.submit(() => submitCorrection({called, edits: findEdits(),
    seen: {collection, key: id, value}, readers: call.readersArgument}));
  return <Sheet title={title ?? t.forms.correctTitle(titleOf(value) ?? id)} action={t.common.save}
    onSubmit={submit}>
    <Fields draft={draft} fixed={["id"]}/>
    <ReaderFields called={called} chosen={call.readers}/>
    <p class="hint">{t.forms.staysInHistory}</p>
  </Sheet>;
}
