// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {notify} from "../state/events";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";

export function RejectSheet({numbers, onDone}: {numbers: string[]; onDone: () => void}): VNode {
  const title = t.inbox.rejectTitle(numbers.length, formatNumber(numbers.length));
  async function reject(): Promise<void> {
    const {rejected} = await client
      .request("/v1/inbox/reject", {body: {numbers}})
      .finally(() => notify([":inbox"]));
    if (rejected === numbers.length) return onDone();
    showDialog(
      <Sheet title={title}>
        <Note kind="warn" title={t.inbox.notRejected(formatNumber(numbers.length - rejected))} />
      </Sheet>,
    );
  }
  return (
    <Sheet title={title} action={t.inbox.reject} isDangerous onSubmit={reject}>
      <p>{t.inbox.rejectEffect}</p>
    </Sheet>
  );
}
