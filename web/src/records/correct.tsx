// SPDX-License-Identifier: Apache-2.0
// Corrects a record that others may change at the same time.
//
// A function such as `update_book` replaces the whole record.  So only the fields that the user
// has edited come from the form, and the others are read just before the transaction is signed.
import {RefusedError} from "jotchain/errors";
import type {LedgerFunction, Version} from "jotchain/types";
import {useState} from "preact/hooks";
import {Call, CallFields} from "../forms/call";
import {describeFailure, isAboutRevision} from "../forms/refusals";
import {makeUpdate, revisionOf, takesRevision, withoutRevision} from "../forms/revisions";
import {findWrapper, titleOf} from "../registers/arguments";
import {type Column, findOrMakeColumn, listColumns, toCurrentForm} from "../registers/columns";
import {scopeOfCollection} from "../registers/scope";
import {partsOf, typeOfPart} from "../registers/served_types";
import {findChange, isFromThisTab} from "../state/change_list";
import {type Change, save, unlessOffline} from "../state/changes";
import {describeCollection, entriesOf, memberOf} from "../state/descriptions";
import {offlineSince} from "../state/events";
import {findFunction} from "../state/network";
import {readRecord} from "../state/records";
import {linkToRecord} from "../state/router";
import {waitUntil} from "../state/wait_until";
import {t} from "../texts";
import "../texts/en/register";
import {formatList, formatTime} from "../texts/format";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {
  type Difference, DifferenceInWords, ValueOrEmpty, findDifferences, isContent, isSame,
} from "./differences";
import {readVersions} from "./history";
import {listGivenSignOffs} from "./offers";
import {type SeenRecord, watchOverwrites} from "./overwrites";
import {rememberSent} from "./steps";

/** The new values of columns.  An undefined value removes its column. */
type Edits = Map<string, unknown>;
type Correction = {
  called: LedgerFunction; seen: SeenRecord; edits: Edits; title: string;
  /** The reason and the readers. */
  shared: object;
};

const editsOfChanges = new WeakMap<Change, Edits>();

/** Returns the user's earlier edits that the record does not have yet. */
function findWaitingEdits(collection: string, key: string): Edits {
  const change = findChange(collection, key);
  return change?.state.value === "waiting" && editsOfChanges.get(change) || new Map();
}

/** Returns the argument that has the columns, unless they are the arguments. */
const findRecordArgument = (called: LedgerFunction): string | undefined =>
  takesRevision(called) ? "record" : findWrapper(called.parameters);

function toArguments(called: LedgerFunction, key: string, record: unknown, edits: Edits) {
  const wrapper = findRecordArgument(called);
  const parts = partsOf(wrapper ? typeOfPart(called.parameters, wrapper) : called.parameters);
  const values = Object.fromEntries([["id", key] as const, ...entriesOf(record), ...edits]
    .filter(([name]) => parts.has(name)));
  return wrapper ? {[wrapper]: values} : values;
}

/** This tab's own changes since the form was opened are no conflict. */
async function findRevision({collection, key, value}: SeenRecord, stored: unknown) {
  const count = revisionOf(stored) - revisionOf(value);
  const later = count > 0 ? await readVersions(collection, key, count) : [];
  return revisionOf(later.every(isFromThisTab) ? stored : value);
}

/** A colleague can still be faster while the change waits for the node or for a block. */
async function watchRefusal(change: Change, title: string) {
  await waitUntil(() => !change.isOpen);
  const refused = change.error instanceof RefusedError ? change.error : change.transaction;
  if (!isAboutRevision(refused?.failure)) return;
  change.note.value = t.register.hasChanged;
  change.warnings.value = [{title: t.register.notSaved(title), details: t.register.hasChanged,
    link: change.description.link!}];
}

async function saveCorrection({called, seen, edits: newEdits, shared, title}: Correction) {
  const {collection, key} = seen;
  const edits = new Map([...findWaitingEdits(collection, key), ...newEdits]);
  const earlier =
    offlineSince.value || takesRevision(called) ? findChange(collection, key) : undefined;
  async function makeActions() {
    // To repeat earlier edits would replace their private values before other nodes have them.
    const savedAt = await earlier?.waitUntilSaved() && earlier?.transaction?.height;
    // Unchanged private values keep their digests, so proofs of them remain up to date.
    const stored = await readRecord(collection, key, {private: false});
    if (!stored) throw new Error(t.forms.deletedMeanwhile);
    const missing = savedAt && stored.height >= savedAt ? newEdits : edits;
    if (takesRevision(called)) return [{
      ...makeUpdate(called, stored.value, missing, {shown: seen.value}), ...shared,
      revision: await findRevision(seen, stored.value)}];
    return [{...toArguments(called, key, stored.value, missing), ...shared, action: called.name}];
  }
  const change = await save(makeActions, {title: t.forms.corrected(title),
    link: linkToRecord(collection, key), records: [{collection, key}]}, [called]);
  editsOfChanges.set(change, edits);
  if (!takesRevision(called)) return void watchOverwrites(change, [seen]);
  rememberSent(collection, change.description.title, [{key, before: seen.value}]);
  watchRefusal(change, title);
}

/** Saves, or first shows what somebody else, or another tab, has changed since the user saw the record. */
async function submitCorrection(correction: Correction, mayRepeat = true): Promise<void> {
  const {seen, edits} = correction;
  if (!edits.size) return;
  const {collection, key} = seen;
  const versions = await unlessOffline(() => readVersions(collection, key, 20)) ?? [];
  const newest = toCurrentForm(collection, versions[0]?.value);
  const columns = listColumns(collection);
  // After a new version of the register, one revision can have two forms.
  const isSeen = newest === undefined ||
    (takesRevision(correction.called) && revisionOf(newest) === revisionOf(seen.value));
  const others = (isSeen ? [] : findDifferences(toCurrentForm(collection, seen.value), newest, columns))
    .filter(isContent).map((one) => ({...one,
      column: findOrMakeColumn(columns, scopeOfCollection(collection), [one.name]),
      version: versions.find(({changed}) => changed.includes(one.name)) ?? versions[0]}))
    .filter(({version}) => !isFromThisTab(version));
  const updated = {...correction, seen: {...seen, value: newest ?? seen.value}};
  if (others.length > 0)
    return showDialog(<ConflictSheet key={versions[0].transaction} others={others}
      correction={updated}/>);
  try {
    await saveCorrection(takesRevision(correction.called) ? updated : correction);
  } catch (error) {
    if (!mayRepeat || !(error instanceof RefusedError) || !isAboutRevision(error.failure))
      throw error;
    await submitCorrection(correction, false);
  }
}

type OtherEdit = Difference & {column: Column; version: Version<unknown>};

function Choice({other, own}: {other: OtherEdit; own: unknown}) {
  const {name, column, before, after, version} = other;
  return <fieldset class="after">
    <legend>{t.forms.whichIsRight(column.label)}</legend>
    <label class="tickbox">
      <input type="radio" name={`keep-${name}`} value="theirs" defaultChecked/>
      <span><ValueOrEmpty column={column} value={after}/></span> <small>{version.name}</small>
    </label>
    <label class="tickbox">
      <input type="radio" name={`keep-${name}`} value="own"/>
      <span><ValueOrEmpty column={column} value={own}/></span> <small>{t.forms.you}</small>
    </label>
    <p class="hint">{t.forms.before} <ValueOrEmpty column={column} value={before}/></p>
  </fieldset>;
}

function ConflictSheet({correction, others}: {correction: Correction; others: OtherEdit[]}) {
  const {edits} = correction;
  const {name: author = t.records.theNetwork, iat} = others[0].version;
  function submit(form: HTMLFormElement) {
    const answers = new FormData(form);
    const kept = new Map(edits);
    for (const {name} of others) if (answers.get(`keep-${name}`) !== "own") kept.delete(name);
    return submitCorrection({...correction, edits: kept})
      .catch((error: unknown) => Promise.reject(new Error(describeFailure(error))));
  }
  return <Sheet title={t.forms.changedToo(author)} action={t.common.save} onSubmit={submit}>
    <p>{t.forms.savedMeanwhile(author, formatTime(iat))}</p>
    {others.map((other) => edits.has(other.name) && !isSame(edits.get(other.name), other.after)
      ? <Choice other={other} own={edits.get(other.name)}/>
      : <p>{other.version.name} <DifferenceInWords {...other}/>. {t.forms.isKept}</p>)}
  </Sheet>;
}

type CorrectSheetProps = {
  /** The name of a function that takes the columns of the record, and that the user may call. */
  name: string;
  collection: string; id: string;
  /** The record as the page shows it. */
  value: unknown;
  title?: string;
  recordTitle?: string;
};

export function CorrectSheet(props: CorrectSheetProps & {readers?: string[]}) {
  const {name, collection, id, value, title, readers = []} = props;
  const recordTitle = props.recordTitle ?? titleOf(value) ?? id;
  const [call] = useState(() => {
    const called = withoutRevision(findFunction(name)!);
    const values = toArguments(called, id, value, findWaitingEdits(collection, id));
    return new Call(called, values, readers);
  });
  function findEdits(): Edits {
    const {called, draft} = call;
    const wrapper = findRecordArgument(called);
    const unwrap = (values: unknown) => wrapper ? memberOf(values, wrapper) : values;
    const differences = findDifferences(unwrap(draft.initial), unwrap(draft.value));
    return new Map(differences.map((one) => [one.name, one.after]));
  }
  const submit = () => call.submit(() => submitCorrection({called: call.called, edits: findEdits(),
    seen: {collection, key: id, value: toCurrentForm(collection, value)},
    shared: call.sharedArguments, title: recordTitle}));
  const given = listGivenSignOffs(collection, value).map(({meaning}) => meaning);
  return <Sheet title={title ?? t.forms.correctTitle(recordTitle)} action={t.common.save}
    onSubmit={submit}>
    {given.length > 0 && <Note kind="warn" title={t.signs.changeRemoves(formatList(given))}/>}
    <CallFields call={call} record={value}
      fixed={takesRevision(call.called) ? describeCollection(collection).key : ["id"]}/>
    <p class="hint">{t.forms.staysInHistory}</p>
  </Sheet>;
}
