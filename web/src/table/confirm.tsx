// SPDX-License-Identifier: Apache-2.0
// The grid saves without a form.  It asks only for a required reason, and where a form would warn.
import type {Action, LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {ReaderFields} from "../forms/readers";
import {Reason, ReasonField, needsReason} from "../forms/reason";
import {listGivenSignOffs} from "../records/offers";
import {isAccepted} from "../state/readers";
import {route} from "../state/router";
import {walletId} from "../state/session";
import {t} from "../texts";
import {formatList} from "../texts/format";
import {Note} from "../ui/basics";
import {isComposing} from "../ui/keyboard";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";

export type Question = {title: string; functions: LedgerFunction[]; warnings: string[]};
export type AddReason = (action: Action) => Action;

/** Twenty corrections in one list often have one reason. */
let lastReason = "";
route.subscribe(() => (lastReason = ""));
walletId.subscribe(() => (lastReason = ""));

type SheetProps = Question & {reason: Reason; onAnswer: (answer?: AddReason) => void};

function ConfirmSheet({title, functions, warnings, reason, onAnswer}: SheetProps): VNode {
  useLayoutEffect(() => {
    (document.activeElement as HTMLInputElement).select?.();
    return onAnswer;
  }, []);
  function submit(): boolean {
    if (!functions.every(isAccepted)) throw new Error(t.readers.notAccepted);
    if (!reason.validate()) return false;
    lastReason = reason.draft?.text.value ?? lastReason;
    onAnswer(reason.read());
    return true;
  }
  function submitAtEnter(event: KeyboardEvent): void {
    if (event.key !== "Enter" || event.shiftKey || isComposing(event)) return;
    event.preventDefault();
    (event.currentTarget as Element).closest("form")!.requestSubmit();
  }
  return (
    <Sheet title={title} action={t.common.save} onSubmit={submit}>
      {warnings.map((warning) => (
        <Note kind="warn" title={warning} />
      ))}
      <div onKeyDown={submitAtEnter}>
        <ReasonField reason={reason} />
      </div>
      {functions
        .filter(({opened}) => opened)
        .map((called) => (
          <ReaderFields called={called} />
        ))}
    </Sheet>
  );
}

export const needsAnswer = ({functions, warnings}: Question): boolean =>
  warnings.some(Boolean) || functions.some(needsReason) || !functions.every(isAccepted);

/** Returns nothing if the user cancels. */
export async function confirmWrite(question: Question): Promise<AddReason | undefined> {
  const {functions} = question;
  const warnings = [...new Set(question.warnings)].filter(Boolean);
  if (!needsAnswer(question)) return (action) => action;
  const reason = new Reason(functions);
  if (functions.some(needsReason)) reason.draft!.text.value = lastReason;
  return new Promise((onAnswer) =>
    showDialog(<ConfirmSheet key={question} {...question} {...{warnings, reason, onAnswer}} />),
  );
}

/** Returns "" if a correction of the record removes no sign-off. */
export function warnOfSignOffs(collection: string, value: unknown): string {
  const meanings = listGivenSignOffs(collection, value).map(({meaning}) => meaning);
  return meanings.length > 0 ? t.signs.changeRemoves(formatList(meanings)) : "";
}
