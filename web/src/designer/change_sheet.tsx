// SPDX-License-Identifier: Apache-2.0
// A small dialog that makes the next version of a register, while its table stays on the screen.
import type {ComponentChildren as Children, JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {neededApprovals} from "../members/common";
import type {Column} from "../registers/columns";
import {listFormulas} from "../registers/served_columns";
import {describeCollection, findContract} from "../state/descriptions";
import {useQuery} from "../state/query";
import {t} from "../texts";
import {closeDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import type {Ticks} from "./access";
import {Approval, useOpenChange} from "./approval";
import {Applied, type Sent, useNextVersion} from "./next_version";
import {KeepOn, findKeepable} from "./offers/keep_on";
import type {PublishedView} from "./offers/published";
import {usePresentSource} from "./present_source";
import type {Edit} from "./requests";
import {Objections, describeRefusal, listObstacles} from "./submit";

/** `source` is the version with which the dialog has opened. */
export type ChangeBasis = {title: string; collection: string; source: string};
export type ColumnProps = {basis: ChangeBasis; column: Column};

type Props = {
  basis: ChangeBasis;
  /** It is empty while the user's entries are incomplete, or change nothing. */
  edits: Edit[];
  /** Who gets new roles, unless the user chooses otherwise. */
  ticks?: Ticks;
  /** It replaces the last steps of the dialog, once the network has the version. */
  onDone?: () => void;
  children: Children;
};

export function ChangeSheet({
  basis: {title, collection, source: first},
  edits,
  ticks,
  onDone,
  children,
}: Props): JSX.Element {
  const description = describeCollection(collection);
  const contract = findContract(description.contract)!;
  const [otherChange] = useOpenChange(contract);
  const [isSending, setSending] = useState(false);
  const [sent, setSent] = useState<Sent>();
  const present = usePresentSource(contract, first, isSending || !!sent);
  const {compiled, error, summary, send, ...next} = useNextVersion(present.source, edits, ticks);
  const isLoading = present.isLoading || next.isLoading;
  const keepable = useQuery([], () => findKeepable(compiled), [compiled?.draft?.contract.source]);
  const [ending, setEnding] = useState<PublishedView[]>([]);
  const [formulas] = useState(listFormulas(collection).join());
  const isApplied = sent?.sourceId === contract.source_id;
  const recalculates = edits[0]?.verb === "compute" && listFormulas(collection).join() !== formulas;
  const isDone = isApplied && sent.roles.read.length + ending.length === 0 && !recalculates;
  useEffect(() => (isDone ? (onDone ?? closeDialog)() : undefined), [isDone]);
  async function submit(): Promise<boolean> {
    setSending(true);
    try {
      if (await present.isOvertaken()) return false;
      if (!onDone) setEnding(await findKeepable(compiled));
      setSent(await send());
    } catch (cause) {
      throw new Error(describeRefusal(cause), {cause});
    } finally {
      setSending(false);
    }
    return false;
  }
  const waiting = sent?.change ?? (!isSending && otherChange);
  if (waiting)
    return (
      <Sheet key="sent" title={title}>
        <div class="designer small" role="status">
          {isApplied ? (
            !isDone && <Applied contract={contract} sent={sent} />
          ) : (
            <Approval id={waiting} advice={sent ? undefined : t.column.otherWaits} />
          )}
        </div>
        {isApplied && ending.length > 0 && <KeepOn before={ending} onDone={() => setEnding([])} />}
      </Sheet>
    );
  const changesColumn = edits[0]?.member && edits[0].verb !== "set_certificate";
  const hasLostColumn = changesColumn && !!error && present.source !== first;
  const others = neededApprovals.value - 1;
  const progress = isSending
    ? t.designer.signing
    : isLoading && edits.length > 0 && t.column.checking;
  return (
    <Sheet
      title={title}
      action={others > 0 ? t.designer.proposeChange : t.designer.apply}
      isDangerous={edits[0]?.verb === "remove"}
      isBlocked={isLoading || !compiled || listObstacles(compiled).length > 0}
      onSubmit={submit}
    >
      <div class="designer small">
        <fieldset disabled={isSending}>{children}</fieldset>
        {summary}
        <Objections
          versions={compiled ? [compiled] : []}
          errors={[hasLostColumn ? new Error(t.column.changedMeanwhile) : error]}
          advice={compiled?.errors && changesColumn ? t.column.isUsed : t.designer.cannotChange}
        />
        {!onDone && !!keepable.data?.length && <p>{t.publishing.mayKeepOn}</p>}
        <p class="under" role="status">
          {progress || (others > 0 && t.members.othersApprove(others))}
        </p>
      </div>
    </Sheet>
  );
}
