// SPDX-License-Identifier: Apache-2.0
// The forms that apply an action to one record, or to each of several.
import type {Action} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {Call} from "../forms/call";
import {Field, Fields} from "../forms/fields";
import {ReaderFields} from "../forms/readers";
import {describeFailure} from "../forms/refusals";
import {makeUpdate, withoutRevision} from "../forms/revisions";
import {takesFiles} from "../registers/schema";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {type Description, save} from "../state/changes";
import {describeCollection, memberOf} from "../state/descriptions";
import {linkToList, linkToRecord, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en_register";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {Sheet, showDialog} from "../widgets/sheet";
import {listErasable} from "./actions";
import {deletionDay} from "./history";
import {type Offer, type StoredRecord, nameRecord} from "./offers";
import {saveEach} from "./save_each";

export type TitledRecord = StoredRecord & {title: string};
type Props = {
  offer: Offer; records: TitledRecord[];
  /** Gets the keys of the records that were refused. */
  onDone?: (refused: string[]) => void;
};

const NAMED_MAX = 10;

const describeRecords = (records: TitledRecord[]): string =>
  records.length === 1 ? records[0].title : t.register.records(records.length);

const Names = ({records}: {records: TitledRecord[]}): VNode | null => records.length < 2 ? null
  : <ul class="names">
    {records.slice(0, NAMED_MAX).map(({title}) => <li><bdi>{title}</bdi></li>)}
    {records.length > NAMED_MAX && <li>{t.register.andMore(records.length - NAMED_MAX)}</li>}
  </ul>;

/** The refusal of a single record stays in its form.  Those of several get a report. */
async function apply(props: Props, makeAction: (record: TitledRecord) => Action): Promise<void> {
  const {offer, records, onDone} = props;
  const [{collection, key}] = records;
  const describe = (what: string, link: string): Description =>
    ({title: `${labelOf(offer.called.name)}: ${what}`, link});
  if (records.length === 1) {
    await save(makeAction(records[0]), {records: [{collection, key}],
      ...describe(records[0].title, linkToRecord(collection, key))}, [offer.called]);
    onDone?.([]);
    return;
  }
  const actions = new Map(records.map((one) => [one.key, makeAction(one)]));
  const outcomes = await saveEach(collection, actions,
    (count) => describe(t.register.records(count), linkToList(collection)), [offer.called]);
  const refused = records.filter((one) => outcomes.get(one.key)?.refusal);
  onDone?.(refused.map((one) => one.key));
  const partly = offer.verb === "delete" ? t.register.partlyDeleted : t.register.partlyDone;
  if (refused.length > 0) showDialog(<Sheet title={offer.label}>
    <Note kind="warn" title={partly(records.length - refused.length, records.length)}>
      {t.register.stillSelected}
    </Note>
    <dl class="reasons">{refused.map((one) =>
      <><dt><bdi>{one.title}</bdi></dt><dd>{outcomes.get(one.key)!.refusal}</dd></>)}
    </dl>
  </Sheet>);
}

/** Asks for the arguments other than the record, if there are any. */
function ArgumentsSheet(props: Props): VNode {
  const {offer, records} = props;
  const {called, verb, label} = offer;
  const [call] =
    useState(() => new Call(called).without(Object.keys(nameRecord(offer, records[0]))));
  const submit = (): unknown => call.submit((action) =>
    apply(props, (record) => ({...action, ...nameRecord(offer, record)})));
  const what = describeRecords(records);
  const deletes = verb === "delete";
  return <Sheet title={deletes ? t.register.deleteTitle(what) : `${label}: ${what}`}
    action={deletes ? t.register.verbs.delete : label} isDangerous={deletes} onSubmit={submit}>
    <Names records={records}/>
    {called.description && <p>{called.description}</p>}
    {deletes && <p>{t.register.deleteEffect}</p>}
    <Fields draft={call.draft}/>
    <ReaderFields called={called} chosen={call.readers}/>
  </Sheet>;
}

function ErasureSheet(props: Props): VNode {
  const {offer, records} = props;
  const scope = scopeOfCollection(records[0].collection);
  const names = [...new Set(records.flatMap(({stored}) => listErasable(stored)))]
    .sort((a, b) => scope.order.indexOf(a) - scope.order.indexOf(b));
  function submit(form: HTMLFormElement): Promise<void> {
    const erased = new FormData(form).getAll("erased");
    if (!erased.length) throw new Error(t.records.nothingTicked);
    return apply(props, (record) =>
      ({action: offer.called.name, ...nameRecord(offer, record), erased}))
      .catch((error: unknown) => Promise.reject(new Error(describeFailure(error))));
  }
  return <Sheet title={t.register.eraseTitle(describeRecords(records))} action={t.register.erase}
    isDangerous onSubmit={submit}>
    <Names records={records}/>
    <p>{t.records.eraseEffect(deletionDay(Date.now() / 1000))}</p>
    <fieldset class="after">
      <legend>{t.records.untick}</legend>
      {names.map((name) => <label class="tickbox">
        <input type="checkbox" name="erased" value={name} defaultChecked/>{labelIn(scope, [name])}
      </label>)}
    </fieldset>
  </Sheet>;
}

/** Gives one member the same value in all records. */
function SameValueSheet(props: Props): VNode {
  const {offer: {called}, records} = props;
  const [call] = useState(() => new Call(withoutRevision(called)));
  const {key} = describeCollection(records[0].collection);
  const [record] = call.draft.parts.value;
  // A private file is uploaded for the readers of one record.
  const [fields] = useState(() => record.parts.value.filter(({name, isPrivate, schema}) =>
    !key.includes(name) && !(isPrivate && takesFiles(schema))));
  const choose = (index: number): unknown => record.parts.value = fields.slice(index, index + 1);
  useState(() => choose(0));
  const [field] = record.parts.value;
  const submit = (): unknown => call.submit(() => apply(props, ({stored}) => ({
    ...makeUpdate(called, stored, new Map([[field.name, memberOf(record.value, field.name)]])),
    ...call.readersArgument})));
  return <Sheet title={t.forms.correctTitle(describeRecords(records))}
    action={field && t.common.save} onSubmit={submit}>
    <Names records={records}/>
    <Field label={t.register.column} hint={t.register.sameValue}>{(control) =>
      <select {...control} onChange={(event) => choose(event.currentTarget.selectedIndex)}>
        {fields.map(({label}) => <option>{label}</option>)}
      </select>}
    </Field>
    <Fields draft={call.draft}/>
    <ReaderFields called={called} chosen={call.readers}/>
  </Sheet>;
}

export function openAction(props: Props): void {
  const {verb} = props.offer;
  showDialog(verb === "erase" ? <ErasureSheet {...props}/>
    : verb === "update" ? <SameValueSheet {...props}/> : <ArgumentsSheet {...props}/>);
}

export function openActionOn(offer: Offer, record: TitledRecord): void {
  // Nothing can be done with a deleted record, so the list follows.
  const leaves = offer.verb === "delete" && !offer.argument;
  const showList = (): void => navigate(linkToList(record.collection));
  openAction({offer, records: [record], onDone: leaves ? showList : undefined});
}
