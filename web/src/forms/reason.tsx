// SPDX-License-Identifier: Apache-2.0
// The argument that says why something is changed.  A form asks once for all its actions.
import type {RegisterType} from "jotchain/api";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {describePermanence} from "../registers/audience";
import {changesWithReason} from "../registers/rights";
import {scopeOf} from "../registers/scope";
import {typeOfPart} from "../registers/served_types";
import {describeCollection} from "../state/descriptions";
import {listReadRules} from "../state/rights";
import {t} from "../texts";
import "../texts/en/register";
import {Field} from "../ui/field";
import {Draft} from "./draft";
import {Part} from "./fields";

export const REASON = "reason";

/** Returns the type of the reason, if the function takes one. */
export function findReason(called: LedgerFunction): RegisterType | undefined {
  const type = typeOfPart(called.parameters, REASON);
  const {verb, name} = scopeOf(called);
  const isKey = verb && verb !== "update" && describeCollection(name).key.includes(REASON);
  return ["string", "text"].includes(type.kind) && !type.key && !isKey ? type : undefined;
}

/** The function requires a reason only if all rights to it do. */
export function needsReason(called: LedgerFunction): boolean {
  const {verb, name} = scopeOf(called);
  return (
    !!findReason(called) &&
    (called.parameters.required?.includes(REASON) || (verb === "update" && changesWithReason(name)))
  );
}

/** Returns the function as it is for a step that needs a reason. */
export const withRequiredReason = (called: LedgerFunction): LedgerFunction => ({
  ...called,
  parameters: {
    ...called.parameters,
    required: [...new Set([...(called.parameters.required ?? []), REASON])],
  },
});

/** Adds what a dry run needs besides the arguments that name the record. */
export function completeForDryRun(called: LedgerFunction, action: Action): Action {
  const type = findReason(called);
  const placeholder = type?.private
    ? [{"...": "A".repeat(43)}]
    : "?".repeat(Math.min(type?.min || 1, 1000));
  return {
    ...(needsReason(called) && {[REASON]: placeholder}),
    ...(isRestricted(called.params) && {[READERS]: []}),
    ...action,
  };
}

/** One reason for these functions.  It is required, or public, if it is so for one of them. */
export class Reason {
  /** Is undefined if none of them takes a reason. */
  readonly draft?: Draft;
  /** No reading rule opens a private reason. */
  readonly isClosed: boolean;
  /** The public reason of an erasure is chosen from a list, because a text could name the person. */
  readonly hasGrounds: boolean;
  #names: string[];

  constructor(all: LedgerFunction[]) {
    const taking = all.filter(findReason);
    const shown = taking.find((one) => !findReason(one)!.private) ?? taking.at(0);
    this.#names = taking.map(({name}) => name);
    this.isClosed = taking.some((one) => listReadRules(scopeOf(one).name).length > 0);
    this.hasGrounds = !!shown && scopeOf(shown).verb === "erase" && !findReason(shown)!.private;
    if (!shown) return;
    // A record can have a member `reason` too, so the field of a correction has a longer label.
    const label = scopeOf(shown).verb === "update" ? t.register.reasonForChange : undefined;
    this.draft = new Draft(findReason(shown)!, undefined, {
      name: REASON,
      label,
      isOptional: !taking.some(needsReason),
      scope: {name: shown.name, order: [], isDescribed: true},
    });
  }

  /** Shows a fault at the field, and returns false then. */
  validate(): boolean {
    return this.draft?.validate() ?? true;
  }

  /** Returns a function that adds the present text to the actions that take it. */
  read(): (action: Action) => Action {
    const text = this.draft?.value;
    return (action) =>
      text !== undefined && this.#names.includes(action.action)
        ? {...action, [REASON]: text}
        : action;
  }
}

const ReasonText = ({draft, isClosed}: {draft: Draft; isClosed: boolean}): VNode => (
  <Part
    draft={draft}
    label={draft.label}
    advice={
      draft.isPrivate
        ? isClosed
          ? t.allowed.closedReason
          : ""
        : `${describePermanence()} ${t.register.publicReason}`
    }
  />
);

const OTHER_GROUND = "other";

function Grounds({draft}: {draft: Draft}): VNode {
  const {grounds, otherGround, ground: label} = t.register;
  const [isOther, setOther] = useState(!["", ...grounds].includes(draft.text.value));
  function choose(value: string): void {
    setOther(value === OTHER_GROUND);
    draft.text.value = value === OTHER_GROUND ? "" : value;
    draft.error.value = "";
  }
  return (
    <>
      <Field
        label={label}
        id={isOther ? undefined : draft.id}
        error={isOther ? "" : draft.error.value}
      >
        {(control) => (
          <select
            {...control}
            value={isOther ? OTHER_GROUND : draft.text.value}
            onChange={({currentTarget}) => choose(currentTarget.value)}
          >
            <option value="" />
            {grounds.map((ground) => (
              <option key={ground}>{ground}</option>
            ))}
            <option value={OTHER_GROUND}>{otherGround}</option>
          </select>
        )}
      </Field>
      {isOther && <ReasonText draft={draft} isClosed={false} />}
    </>
  );
}

export const ReasonField = ({
  reason: {draft, isClosed, hasGrounds},
}: {
  reason: Reason;
}): VNode | null =>
  !draft ? null : (
    <div class="fields reason">
      {hasGrounds ? <Grounds draft={draft} /> : <ReasonText draft={draft} isClosed={isClosed} />}
    </div>
  );
