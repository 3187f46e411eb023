// SPDX-License-Identifier: Apache-2.0
// The forms that apply an action to one record, or to each of several.
import type {RegisterStep} from "jotchain/api";
import {READERS} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../bulk/progress";
import {awaitRefusals, saveEach} from "../bulk/save_each";
import {ActionComment, Call, CallFields} from "../forms/call";
import {ErasureEffects} from "../forms/erasure_effects";
import {Field} from "../forms/fields";
import {useOwnRecords} from "../forms/own_records";
import {ReaderFields, findObstacle, listFurtherReaders} from "../forms/readers";
import {Reason, ReasonField} from "../forms/reason";
import {describeFailure, describeRefusal} from "../forms/refusals";
import {makeUpdate, withoutRevision} from "../forms/revisions";
import {fitsStep} from "../registers/rights";
import {labelChoice, labelIn, rankIn, scopeOf, scopeOfCollection} from "../registers/scope";
import {takesFiles} from "../registers/served_types";
import {type Change, type Description, save, unlessOffline} from "../state/changes";
import {describeCollection, hasPrivate, memberOf, textsOf} from "../state/descriptions";
import {linkToList, linkToRecord, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en/transfer";
import {labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {hasBecomePublic, listErasable} from "./actions";
import {isSame} from "./differences";
import {deletionDay} from "./history";
import {
  type Offer,
  type StoredRecord,
  listGivenSignOffs,
  listOffers,
  makeStep,
  nameRecord,
} from "./offers";
import {OrphanNote} from "./erasure/orphan_note";
import {rememberSent} from "./steps";

/** `shown` has the private values that the user can read. */
export type TitledRecord = StoredRecord & {title: string; shown?: unknown};
/** Gets the keys of the records that were refused. */
export type OnDone = (refused: string[]) => void;
type Task = {offer: Offer; records: TitledRecord[]; onDone?: OnDone};
type Props = Task & {monitor: Monitor};
/** A record that needs no change gets no actions. */
type MakeActions = (record: TitledRecord) => Action | Action[];

const NAMED_MAX = 10,
  REFUSALS_MAX = 200;

const describeRecords = (records: TitledRecord[]): string =>
  records.length === 1 ? records[0].title : t.register.records(records.length);

function Names({records}: {records: TitledRecord[]}): VNode | null {
  return records.length < 2 ? null : (
    <ul class="names">
      {records.slice(0, NAMED_MAX).map(({title}) => (
        <li>
          <bdi>{title}</bdi>
        </li>
      ))}
      {records.length > NAMED_MAX && <li>{t.register.andMore(records.length - NAMED_MAX)}</li>}
    </ul>
  );
}

function showRefusals({offer, records}: Props, refusals: Map<string, string>): void {
  const left = records.filter(({key}) => refusals.has(key));
  const refused = left.filter(({key}) => refusals.get(key) !== t.batches.stopped);
  const partly = offer.verb === "delete" ? t.register.partlyDeleted : t.register.partlyDone;
  showDialog(
    <Sheet title={offer.label}>
      <Note kind="warn" title={partly(records.length - left.length, records.length)}>
        {left.length > refused.length && `${t.register.stopped} `}
        {refused.length > 0 && t.register.stillSelected}
      </Note>
      <dl class="reasons" tabIndex={0}>
        {refused.slice(0, REFUSALS_MAX).map(({key, title}) => (
          <>
            <dt>
              <bdi>{title}</bdi>
            </dt>
            <dd>{refusals.get(key)}</dd>
          </>
        ))}
      </dl>
      {refused.length > REFUSALS_MAX && <p>{t.register.andMore(refused.length - REFUSALS_MAX)}</p>}
    </Sheet>,
  );
}

/** Closing the sheet stops it.  Returns why it is not done, for each such record. */
async function applyToEach(
  {offer, records, monitor}: Props,
  makeActions: MakeActions,
  describe: (count: number) => Description,
  seen: LedgerFunction[],
): Promise<Map<string, string>> {
  const [actions, refusals] = [new Map<string, Action[]>(), new Map<string, string>()];
  for (const record of records) {
    try {
      const own = [makeActions(record)].flat();
      if (own.length > 0) actions.set(record.key, own);
    } catch (error) {
      refusals.set(record.key, describeFailure(error));
    }
  }
  const outcomes = await saveEach(records[0].collection, actions, describe, {seen, monitor});
  const changeOf = (key: string): Change | undefined => outcomes.get(key)?.change;
  remember(
    offer,
    records.filter(({key}) => changeOf(key)),
    changeOf,
  );
  // The message at the bottom tells only what becomes of the last transaction.
  const count = new Set([...outcomes.values()].flatMap(({change}) => change ?? [])).size;
  const refused = count > 1 ? await unlessOffline(() => awaitRefusals(outcomes)) : undefined;
  for (const key of actions.keys()) {
    const refusal = refused?.get(key) ?? outcomes.get(key)!.refusal;
    if (refusal) refusals.set(key, refusal);
  }
  return refusals;
}

function remember(
  {called, label, step}: Offer,
  records: TitledRecord[],
  changeOf?: (key: string) => Change | undefined,
): void {
  const {verb, name} = scopeOf(called);
  // Only another step of the contract leads back from a step.
  if (step || (verb !== "update" && verb !== "delete")) return;
  rememberSent(
    name,
    `${label}: ${describeRecords(records)}`,
    records.map(({key, shown, stored}) => ({
      key,
      before: shown ?? stored,
      isDeleted: verb === "delete",
    })),
    changeOf,
  );
}

/** The refusal of a single record stays in its form.  Those of several get a report. */
async function apply(props: Props, makeActions: MakeActions, also?: Offer): Promise<void> {
  const {offer, records, onDone} = props;
  const [{collection, key}] = records;
  const seen = also ? [offer.called, also.called] : [offer.called];
  const describe = (what: string, link: string): Description => ({
    title: `${offer.step?.label ?? labelOf(offer.called.name)}: ${what}`,
    link,
  });
  if (records.length === 1) {
    const actions = [makeActions(records[0])].flat();
    if (actions.length === 0) return onDone?.([]);
    await save(
      actions,
      {records: [{collection, key}], ...describe(records[0].title, linkToRecord(collection, key))},
      seen,
    );
    remember(offer, records);
    onDone?.([]);
    return;
  }
  const refusals = await applyToEach(
    props,
    makeActions,
    (count) => describe(t.register.records(count), linkToList(collection)),
    seen,
  );
  onDone?.([...refusals.keys()]);
  if (refusals.size > 0) showRefusals(props, refusals);
}

/** Says what becomes of the private values. */
function DeletionEffect(props: Props): VNode {
  const [{collection}] = props.records;
  const years = describeCollection(collection).history_years;
  const erasure = listOffers(collection).find(({verb}) => verb === "erase");
  const button = erasure && (
    <Button
      class="danger"
      onClick={() => showDialog(<ErasureSheet {...props} offer={erasure} deletion={props.offer} />)}
    >
      {t.register.deleteAndErase}…
    </Button>
  );
  return (
    <>
      <p>{t.register.deleteEffect}</p>
      {years !== undefined && hasPrivate(collection) && (
        <Note kind="warn" title={t.register.valuesStay(years)} buttons={button}>
          {!erasure && t.register.othersErase}
        </Note>
      )}
    </>
  );
}

/** The call can have moved to a later version. */
const withCall = (props: Props, {called}: Call): Props => ({
  ...props,
  offer: {...props.offer, called: {...props.offer.called, version: called.version}},
});

/** Asks for the arguments other than the record, if there are any. */
function ArgumentsSheet(props: Props): VNode {
  const {offer, records} = props;
  const {called, verb, label} = offer;
  // The reason of a generated action has the readers of the record.
  const readers = verb && records.length === 1 ? listFurtherReaders(records[0].stored) : [];
  const [call] = useState(() =>
    new Call(called, undefined, readers).without(Object.keys(nameRecord(offer, records[0]))),
  );
  useOwnRecords(call.draft);
  const submit = (): unknown =>
    call.submit((action) =>
      apply(withCall(props, call), (record) => ({...action, ...nameRecord(offer, record)})),
    );
  const what = describeRecords(records);
  const deletes = verb === "delete";
  return (
    <Sheet
      title={deletes ? t.register.deleteTitle(what) : `${label}: ${what}`}
      action={deletes || verb === "unsign" ? t.register.verbs[verb] : label}
      isDangerous={deletes}
      onSubmit={submit}
    >
      <BulkProgress monitor={props.monitor} />
      {!props.monitor.count.value && <Names records={records} />}
      <ActionComment called={called} />
      {deletes && <DeletionEffect {...props} />}
      <CallFields call={call} />
    </Sheet>
  );
}

/** With `deletion`, each record is first deleted, in the same transaction. */
function ErasureSheet({deletion, ...props}: Props & {deletion?: Offer}): VNode {
  const {offer, records} = props;
  const [{collection}] = records;
  const scope = scopeOfCollection(collection);
  const offers = deletion ? [deletion, offer] : [offer];
  const [reason] = useState(() => new Reason(offers.map(({called}) => called)));
  const names = [...new Set(records.flatMap((record) => listErasable(offer.called, record)))].sort(
    (a, b) => rankIn(scope, [a]) - rankIn(scope, [b]),
  );
  const isPublic = (name: string): boolean => hasBecomePublic(collection, name);
  async function submit(form: HTMLFormElement): Promise<boolean> {
    const erased = new FormData(form).getAll("erased");
    if (!erased.length) throw new Error(t.records.nothingTicked);
    if (!reason.validate()) return false;
    const addReason = reason.read();
    const makeActions = (record: TitledRecord): Action[] =>
      offers.map((one) =>
        addReason({
          action: one.called.name,
          ...nameRecord(one, record),
          ...(one === offer && {erased}),
        }),
      );
    await apply({...props, offer: offers[0]}, makeActions, deletion && offer).catch(
      (error: unknown) => Promise.reject(new Error(describeFailure(error))),
    );
    return true;
  }
  const what = describeRecords(records);
  return (
    <Sheet
      title={deletion ? t.register.deleteAndEraseTitle(what) : t.register.eraseTitle(what)}
      action={deletion ? t.register.deleteAndErase : t.register.erase}
      isDangerous
      onSubmit={submit}
    >
      <BulkProgress monitor={props.monitor} />
      {!props.monitor.count.value && <Names records={records} />}
      <ErasureEffects collections={[collection]} />
      <p>{t.records.eraseEffect(deletionDay(Date.now() / 1000))}</p>
      <p>{t.records.linkedStay}</p>
      <fieldset class="after">
        <legend>{t.records.untick}</legend>
        {names.map((name) => (
          <label class="tickbox">
            <input type="checkbox" name="erased" value={name} defaultChecked />
            {isPublic(name)
              ? t.records.onlyEarlier(labelIn(scope, [name]))
              : labelIn(scope, [name])}
          </label>
        ))}
      </fieldset>
      <OrphanNote records={records} name={what} onErased={() => props.onDone?.([])} />
      <ReasonField reason={reason} />
    </Sheet>
  );
}

/** Gives one member the same value in all records. */
function SameValueSheet(props: Props): VNode {
  const {
    offer: {called},
    records,
  } = props;
  const [call] = useState(() => Object.assign(new Call(withoutRevision(called)), {isHeld: true}));
  const {key} = describeCollection(records[0].collection);
  const [record] = call.draft.parts.value;
  // A private file is uploaded for the readers of one record.
  const [fields] = useState(() =>
    record.parts.value.filter(
      ({name, isFixed, isPrivate, declared}) =>
        !isFixed && !key.includes(name) && !(isPrivate && takesFiles(declared)),
    ),
  );
  const choose = (index: number): unknown => (record.parts.value = fields.slice(index, index + 1));
  useState(() => choose(0));
  const [field] = record.parts.value;
  function submit(): unknown {
    const added = call.readers.value;
    return call.submit(() =>
      apply(withCall(props, call), ({stored, shown}) => {
        const value = memberOf(record.value, field.name);
        // Only further readers need a private value again.
        if (added.length === 0 && isSame(value, memberOf(shown ?? stored, field.name))) return [];
        const edits = new Map([[field.name, value]]);
        const update = call.reason.read()(makeUpdate(called, stored, edits, {shown}));
        // Each record keeps its own readers.
        return added.length === 0
          ? update
          : {...update, [READERS]: [...new Set([...textsOf(update[READERS]), ...added])]};
      }),
    );
  }
  return (
    <Sheet
      title={t.forms.correctTitle(describeRecords(records))}
      action={field && t.common.save}
      onSubmit={submit}
    >
      <BulkProgress monitor={props.monitor} />
      {!props.monitor.count.value && <Names records={records} />}
      <Field label={t.register.column} hint={t.register.sameValue}>
        {(control) => (
          <select {...control} onChange={(event) => choose(event.currentTarget.selectedIndex)}>
            {fields.map(({label}) => (
              <option>{label}</option>
            ))}
          </select>
        )}
      </Field>
      {records.some(({collection, stored}) => listGivenSignOffs(collection, stored).length > 0) && (
        <Note kind="warn" title={t.signs.someAreSigned} />
      )}
      <CallFields call={call} />
    </Sheet>
  );
}

/** Takes the step in those of the records that it fits. */
function StepSheet({step, ...props}: Props & {step: RegisterStep}): VNode {
  const {called, label} = props.offer;
  const [{collection}] = props.records;
  const records = props.records.filter(({stored}) => fitsStep(collection, step, stored));
  const leftOut = props.records.length - records.length;
  const [reason] = useState(() => new Reason(step.needs_reason ? [called] : []));
  async function submit(): Promise<boolean> {
    const obstacle = findObstacle(called);
    if (obstacle) throw new Error(obstacle);
    if (!reason.validate()) return false;
    const addReason = reason.read();
    await apply({...props, records}, ({stored}) => addReason(makeStep(called, step, stored))).catch(
      (error: unknown) => Promise.reject(new Error(describeFailure(error))),
    );
    return true;
  }
  const [scope, path] = [scopeOfCollection(collection), [step.column]];
  return (
    <Sheet
      title={`${label}: ${describeRecords(records)}`}
      action={records.length > 0 ? label : undefined}
      onSubmit={submit}
    >
      <BulkProgress monitor={props.monitor} />
      {!props.monitor.count.value && <Names records={records} />}
      <p>{t.allowed.stepEffect(labelIn(scope, path), labelChoice(scope, path, step.to))}</p>
      {leftOut > 0 && <Note kind="warn" title={t.allowed.leftOut(leftOut)} />}
      {records.some(({stored}) => listGivenSignOffs(collection, stored).length > 0) && (
        <Note kind="warn" title={t.signs.someAreSigned} />
      )}
      <ReasonField reason={reason} />
      {called.opened && <ReaderFields called={called} />}
    </Sheet>
  );
}

export function openAction(task: Task): void {
  const props = {...task, monitor: new Monitor()};
  const {verb, step} = props.offer;
  if (step) return showDialog(<StepSheet {...props} step={step} />);
  showDialog(
    verb === "erase" ? (
      <ErasureSheet {...props} />
    ) : verb === "update" ? (
      <SameValueSheet {...props} />
    ) : (
      <ArgumentsSheet {...props} />
    ),
  );
}

export function openActionOn(offer: Offer, record: TitledRecord): void {
  if (offer.refusal)
    return showDialog(
      <Sheet title={`${offer.label}: ${record.title}`}>
        <Note kind="lock" title={describeRefusal(offer.refusal)} />
      </Sheet>,
    );
  // Nothing can be done with a deleted record, so the list follows.
  const leaves = offer.verb === "delete" && !offer.argument;
  const showList = (): void => navigate(linkToList(record.collection));
  openAction({offer, records: [record], onDone: leaves ? showList : undefined});
}
