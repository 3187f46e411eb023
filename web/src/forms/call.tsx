// SPDX-License-Identifier: Apache-2.0
// Forms that call a function of a contract.
import {signal} from "@preact/signals";
import {ArgumentError} from "jotchain";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";
import {type Change, type Description, save} from "../state/changes";
import {findFunction} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Sheet} from "../ui/sheet";
import {Draft} from "./draft";
import {Fields} from "./fields";
import {ReaderFields, findObstacle} from "./readers";
import {createsRecord, findSubject, findWrapper, memberOf} from "./schema";
import {compareWithStoredKeys, warnOfLookAlikes} from "./typed_keys";

/** The arguments that the user enters for one version of a function. */
export class Call {
  readonly draft: Draft;
  /** The organisations that may read the private values, besides that of the user. */
  readonly readers = signal<string[]>([]);

  constructor(readonly called: LedgerFunction, values?: unknown, readers: string[] = []) {
    this.draft = new Draft(called.params, values);
    this.readers.value = readers;
    const id = this.draft.find(["id"]);
    if (id?.kind === "string" && !createsRecord(called)) id.collection = findSubject(called);
  }

  get action(): Action {
    return {action: this.called.name, ...this.draft.value as object, ...this.readersArgument};
  }

  get readersArgument() {
    return isRestricted(this.called.params) ? {[READERS]: this.readers.value} : {};
  }

  /** Passes valid arguments to `send`.  Returns false if a field shows a fault instead. */
  async submit<T>(send: (action: Action) => Promise<T>) {
    const obstacle = findObstacle(this.called, this.readers.value);
    if (obstacle) throw new Error(obstacle);
    const matches = await compareWithStoredKeys(this.draft);
    // A new version could publish a value that the form has marked as private.
    const current = findFunction(this.called.name);
    if (current?.version !== this.called.version)
      throw new Error(current ? t.forms.replaced : t.errors.unknown_action);
    try {
      return this.draft.validate() &&
        !warnOfLookAlikes(this.draft, matches, this.called.collections) && await send(this.action);
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error;
      const field = this.draft.find(error.path);
      if (!field || !document.getElementById(field.id)) throw error;
      field.error.value = `${field.label} ${error.reason}.`;
      field.focus();
      return false;
    }
  }

  describe(): Description {
    const {action, called} = this;
    const wrapper = findWrapper(called.params);
    const key = memberOf(wrapper ? action[wrapper] : action, "id");
    const collection = findSubject(called);
    if (!collection || typeof key !== "string") return {title: labelOf(called.name)};
    return {title: `${labelOf(called.name)}: ${key}`, records: [{collection, key}]};
  }
}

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
    props.onSaved?.(change, entered);
  });
  return <Sheet title={title ?? labelOf(name)} action={action ?? t.common.save}
    isDangerous={props.isDangerous} onSubmit={submit}>
    {props.children}
    <Fields draft={call.draft} fixed={fixed}/>
    <ReaderFields called={call.called} chosen={call.readers}/>
  </Sheet>;
}
