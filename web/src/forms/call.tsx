// SPDX-License-Identifier: Apache-2.0
// Forms that call a function of a contract.
import {type Signal, signal} from "@preact/signals";
import {ApiError, ArgumentError, FunctionChangedError, RefusedError} from "jotchain";
import type {RegisterType} from "jotchain/api";
import {listCreatedKeys} from "jotchain/outcome";
import {READERS, isRestricted} from "jotchain/schema";
import {sleep} from "jotchain/time";
import type {Action, LedgerFunction} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useState} from "preact/hooks";
import {createsRecord, findSubject, findWrapper} from "../registers/arguments";
import {toCurrentForm} from "../registers/columns";
import {commentOfAction, scopeOf} from "../registers/scope";
import {partsOf, withParts} from "../registers/served_types";
import {makeTitle, showKeyBeside} from "../registers/titles";
import {type Change, type Description, save, unlessOffline} from "../state/changes";
import {describeCollection, isNumbered, memberOf} from "../state/descriptions";
import {findFunction} from "../state/network";
import {linkToList, linkToRecord} from "../state/router";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {OwnKeyNote} from "../widgets/held_keys";
import {Sheet} from "../widgets/sheet";
import {awaitNextVersion, carryOver, compareReaders, findNextVersion} from "./carry_over";
import {Draft} from "./draft";
import {ErasureEffects} from "./erasure_effects";
import {Fields, type FieldsOptions} from "./fields";
import {warnOfLeftOut} from "./left_out";
import {ReaderFields, findObstacle, listNamedReaders} from "./readers";
import {REASON, Reason, ReasonField, withRequiredReason} from "./reason";
import {describeRefusal, locateDoubts, locateRefusal} from "./refusals";
import {ColumnError, warnOfFormerReaders, withoutRevision} from "./revisions";
import {compareWithStoredKeys} from "./typed_keys";
import {resolveNames} from "./typed_names";

/** Only the receipt has a running number.  The record must be the last new one of its change. */
export function describeCreation(
  called: LedgerFunction, collection: string, record: unknown,
): Description {
  const [names, number] = [describeCollection(collection).key, isNumbered(collection)];
  const label = labelOf(called.name);
  const parts = names.map((member) => memberOf(record, member));
  if (number && parts[0] === undefined) return {title: label, link: linkToList(collection),
    describeApplied: (transaction) => describeCreation(called, collection,
      {...record as object, [names[0]]: listCreatedKeys(transaction).at(-1)})};
  const key = parts.join();
  const shown = makeTitle(collection, key, record);
  const title = `${label}: ${[number && showKeyBeside(collection, key, shown), shown]
    .filter(Boolean).join(" · ")}`;
  if (parts.length !== 1) return {title, link: linkToList(collection)};
  return {title, link: linkToRecord(collection, key), records: [{collection, key}]};
}

function withoutReason(parameters: RegisterType): RegisterType {
  const parts = partsOf(parameters);
  parts.delete(REASON);
  return withParts(parameters, parts);
}

/** `draft` has all arguments but the reason. */
type Form = {called: LedgerFunction; draft: Draft; reason: Reason};

function makeForm(called: LedgerFunction, values: unknown): Form {
  const scope = scopeOf(called);
  const reason = new Reason(scope.isDescribed ? [called] : []);
  const {parameters} = called;
  const draft = new Draft(reason.draft ? withoutReason(parameters) : parameters, values, {scope});
  const id = draft.find(["id"]);
  if (id?.isText && !id.scope.isDescribed && !createsRecord(called))
    id.collection = findSubject(called);
  return {called, draft, reason};
}

/** The arguments that the user enters for a function.  They move to its next version when she saves. */
export class Call {
  readonly #form: Signal<Form>;
  #omitted: string[] = [];
  /** The caller holds some of the fields, so they cannot be replaced. */
  isHeld = false;
  /** The organisations that may read the private values, besides that of the user. */
  readonly readers = signal<string[]>([]);

  constructor(called: LedgerFunction, values?: unknown, readers: string[] = []) {
    this.#form = signal(makeForm(called, values));
    // A reader that a member names must not stay when the member changes.
    this.readers.value = readers.filter((one) => !listNamedReaders(called, values).includes(one));
  }

  get called(): LedgerFunction {
    return this.#form.value.called;
  }

  get draft(): Draft {
    return this.#form.value.draft;
  }

  get reason(): Reason {
    return this.#form.value.reason;
  }

  /** Removes arguments that the caller adds to the action. */
  without(names: string[]) {
    this.#omitted = names;
    this.draft.parts.value = this.draft.parts.value.filter(({name}) => !names.includes(name));
    return this;
  }

  get action(): Action {
    return {...this.sharedArguments, ...this.draft.value as object};
  }

  /** The name of the action, its reason and its readers. */
  get sharedArguments(): Action {
    const {name, params} = this.called;
    return this.reason.read()(
      {action: name, ...isRestricted(params) && {[READERS]: this.readers.value}});
  }

  /** Only the reason of a deletion can be private, so any node can take one that has none. */
  get needsReaders(): boolean {
    return this.draft.scope.verb !== "delete" || this.reason.draft?.value !== undefined;
  }

  /** Passes valid arguments to `send`.  Returns false if a field shows a fault instead. */
  async submit<T>(send: (action: Action) => Promise<T>): Promise<T | false> {
    await this.#followVersion();
    const obstacle = this.needsReaders && findObstacle(this.called, this.readers.value);
    if (obstacle) throw new Error(obstacle);
    await unlessOffline(() => resolveNames(this.draft));
    if (!await this.#sendFiles()) return false;
    await compareWithStoredKeys(this.draft);
    // A new version could publish a value that the form has marked as private.
    if (findNextVersion(this.called)) return this.submit(send);
    try {
      return this.#validate() && await send(this.action);
    } catch (error) {
      if (error instanceof FunctionChangedError) await awaitNextVersion(this.called);
      if (error instanceof FunctionChangedError && findNextVersion(this.called))
        return this.submit(send);
      const [field, sentence] = this.#locate(error) ?? [];
      if (!field || !document.getElementById(field.id))
        throw error instanceof RefusedError ? new Error(describeRefusal(error.failure)) : error;
      field.showFault(sentence!);
      return false;
    }
  }

  /** Throws what the user must know first.  She confirms it by saving again. */
  async #followVersion(): Promise<void> {
    if (!findFunction(this.called.name)) throw new Error(t.errors.unknown_action);
    const [last, present] = [this.#form.value, findNextVersion(this.called)];
    if (!present) return;
    const shown = withoutRevision(present);
    const called = last.reason.draft?.isOptional === false ? withRequiredReason(shown) : shown;
    const spell = (one: LedgerFunction): string => JSON.stringify([one.params, one.parameters]);
    if (spell(called) === spell(last.called))
      return void (this.#form.value = {...last, called});
    if (this.isHeld) throw new Error(t.errors.functionReplaced);
    const {initial, scope} = last.draft;
    const record = scope.verb && toCurrentForm(scope.name, memberOf(initial, "record"));
    const next = this.#form.value = makeForm(called, record ? {...initial as object, record} : initial);
    this.without(this.#omitted);
    if (last.reason.draft && next.reason.draft) carryOver(last.reason.draft, next.reason.draft);
    const questions = [...carryOver(last.draft, next.draft), ...compareReaders(last.called, called)];
    if (questions.length > 0) throw new Error([...questions, t.register.carried.saveAgain].join(" "));
    await sleep(0);  // A new field must be on the page before it can show a fault.
  }

  /** The reason is the last field, so another fault takes the focus from it. */
  #validate(): boolean {
    const hasReason = this.reason.validate();
    return this.draft.validate() && hasReason;
  }

  /** Returns false if a field shows a fault instead, or if the user has cancelled an upload. */
  async #sendFiles(): Promise<boolean> {
    const field = this.draft.findUnsent();
    if (!field) return true;
    if (!this.#validate()) return false;
    const fault = await field.attachment!.send(
      {action: this.called.name, argument: field.path.join("."), readers: this.readers.value});
    if (fault) field.showFault(fault);
    return fault === "" && this.#sendFiles();
  }

  #locate(error: unknown): [Draft, string] | undefined {
    if (error instanceof RefusedError) return locateRefusal(this.draft, error.failure);
    if (error instanceof ApiError) return locateDoubts(this.draft, error);
    if (error instanceof ColumnError) {
      const named = this.draft.find(["record", error.member]);
      return named && [named, error.message];
    }
    if (!(error instanceof ArgumentError)) return;
    const field = this.draft.find(error.path);
    return field && [field, `${field.label} ${error.reason}.`];
  }

  describe(): Description {
    const {action, called} = this;
    const {scope} = this.draft;
    if (scope.verb === "create") return describeCreation(called, scope.name, action.record);
    if (scope.isDescribed) return {title: labelOf(called.name)};
    const wrapper = findWrapper(called.parameters);
    const key = memberOf(wrapper ? action[wrapper] : action, "id");
    const collection = findSubject(called);
    if (!collection || typeof key !== "string") return {title: labelOf(called.name)};
    return {title: `${labelOf(called.name)}: ${key}`, records: [{collection, key}]};
  }
}

function FormerReaders({draft}: {draft: Draft}): VNode {
  const edits = new Map(draft.find(["record"])?.parts.value.map((one) => [one.name, one.value]));
  const warning = warnOfFormerReaders(draft.scope.name, memberOf(draft.initial, "record"), edits);
  return <div role="status">{warning && <Note kind="warn" title={warning}/>}</div>;
}

export const CallFields = ({call, ...options}: FieldsOptions & {call: Call}): VNode => <>
  <OwnKeyNote action={call.called.name}/>
  {call.draft.scope.verb === "erase" && <ErasureEffects collections={[call.draft.scope.name]}/>}
  <Fields draft={call.draft} {...options}/>
  <ReasonField reason={call.reason}/>
  {call.needsReaders &&
    <ReaderFields called={call.called} chosen={call.readers} draft={call.draft}/>}
  {call.draft.scope.verb === "update" &&
    describeCollection(call.draft.scope.name).columns.some((one) => one.names_reader) &&
    <FormerReaders draft={call.draft}/>}
</>;

export const ActionComment = ({called}: {called: LedgerFunction}): VNode | null =>
  commentOfAction(called) ? <p><bdi>{commentOfAction(called)}</bdi></p> : null;

type CallSheetProps = {
  /** The name of a function that the user may call. */
  name: string;
  title?: string;
  /** The label of the main button. */
  action?: string;
  /** The initial arguments, and the names of the fields that cannot be changed. */
  values?: object; fixed?: string[];
  isDangerous?: boolean;
  describe?: (action: Action) => Description;
  onSaved?: (change: Change, action: Action) => void;
  children?: Children;
};

export function CallSheet({name, title, action, values, fixed, ...props}: CallSheetProps) {
  const [call] = useState(() => new Call(findFunction(name)!, values));
  const submit = () => call.submit(async (entered) => {
    const change = await save(entered, props.describe?.(entered) ?? call.describe());
    if (call.draft.scope.verb === "create") void warnOfLeftOut(call.draft.scope.name, change);
    props.onSaved?.(change, entered);
  });
  return <Sheet title={title ?? labelOf(name)} action={action ?? t.common.save}
    isDangerous={props.isDangerous} onSubmit={submit}>
    {props.children}
    <CallFields call={call} fixed={fixed}/>
  </Sheet>;
}

/** The button of an action that a contract describes has its name, unless it adds a record. */
export function openCall(name: string, values?: object) {
  const called = findFunction(name)!;
  const {isDescribed, verb} = scopeOf(called);
  const isOwn = isDescribed && !verb;
  showDialog(<CallSheet name={name} values={values} action={isOwn ? labelOf(name) : undefined}>
    {isOwn && <ActionComment called={called}/>}
  </CallSheet>);
}
