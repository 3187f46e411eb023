// SPDX-License-Identifier: Apache-2.0
// The dialog that takes a retirement as far as this user can.
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../../bulk/progress";
import {Reason, ReasonField} from "../../forms/reason";
import {mayAdminister, neededApprovals} from "../../members/common";
import {type KeptRecord, KeptRecords} from "../../records/erasure/erasure_summary";
import {attention, mayCall} from "../../state/network";
import {useQuery} from "../../state/query";
import {t} from "../../texts";
import {formatList, labelOf} from "../../texts/format";
import {Button, Loading, Note} from "../../ui/basics";
import {closeDialog} from "../../widgets/dialog";
import {Sheet} from "../../widgets/sheet";
import {Approval} from "../approval";
import type {Compiled} from "../requests";
import {Objections} from "../submit";
import {SwitchedOff} from "../switched_off";
import {Effects, WaitingEntries} from "./effects";
import {
  closeTables,
  eraseRecords,
  findErase,
  isOpenPart,
  readUnerased,
  removeTables,
  reopenTables,
  requireUnused,
} from "./steps";
import {type RetiredPart, listRetiredParts} from "./tables";
import type {Unerased} from "./unerased";
import {UnusedRoles, listRolesOf} from "./unused_roles";

const findWaitingChange = (parts: RetiredPart[]): string | undefined =>
  attention.value.changes.find(({contracts}) =>
    contracts?.some(({name}) => parts.some(({contract}) => contract.name === name)),
  )?.id;

type Survey = {records: Unerased[]; versions: Compiled[]};

/** Throws what stands against the retirement. */
async function survey(tables: string[], signal: AbortSignal): Promise<Survey> {
  const parts = listRetiredParts(tables);
  const versions = mayAdminister() ? await requireUnused(parts, signal) : [];
  const records = await readUnerased(parts, signal);
  const stuck = records.find(({collection}) => !findErase(collection));
  if (stuck) throw new Error(t.retiring.noErase(labelOf(stuck.collection)));
  return {records, versions};
}

type FormProps = {tables: string[]; title: string; parts: RetiredPart[]};

function RetireForm({tables, title, parts}: FormProps): JSX.Element {
  const [controller] = useState(() => new AbortController());
  const [monitor] = useState(() => new Monitor());
  const [reason] = useState(() => new Reason(tables.flatMap((one) => findErase(one) ?? [])));
  const [isBusy, setBusy] = useState(false);
  const [last, setLast] = useState<{runs: number; kept?: KeptRecord[]; error?: unknown}>({runs: 0});
  const query = useQuery([], (signal) => survey(tables, signal), [last.runs]);
  useEffect(() => () => controller.abort(), []);
  const {signal} = controller;
  const records = query.data?.records ?? [];
  const forbidden = records.filter(({collection}) => !mayCall(findErase(collection)?.name ?? ""));
  const waiting = findWaitingChange(parts);
  const mayChange = mayAdminister() && !waiting;
  const isOpen = parts.some(isOpenPart);
  const isErasureNext = !isOpen && records.length > 0;
  const onlyProposes = neededApprovals.value > 1 && !isErasureNext;
  const needsReason = !onlyProposes && forbidden.length < records.length;
  const canGoOn = isErasureNext ? needsReason : mayChange;

  async function advance(): Promise<KeptRecord[]> {
    if (!(await closeTables(parts, signal))) return [];
    const kept = await eraseRecords((await survey(tables, signal)).records, {
      addReason: reason.read(),
      monitor,
      signal,
    });
    if (kept.length === 0 && mayChange) await removeTables(listRetiredParts(tables), signal);
    return kept;
  }
  async function reopen(): Promise<undefined> {
    if (await reopenTables(parts, signal)) closeDialog();
  }
  /** It shows a failure itself, because the sheet would add that nothing has changed. */
  async function run(task: () => Promise<KeptRecord[] | undefined>): Promise<boolean> {
    setBusy(true);
    const outcome = await task().then(
      (kept) => ({kept}),
      (error: unknown) => ({error}),
    );
    setLast({runs: last.runs + 1, ...outcome});
    setBusy(false);
    return false;
  }

  const words = t.retiring;
  const action = onlyProposes
    ? t.designer.proposeChange
    : mayChange
      ? words.confirm
      : t.records.eraseTicked;
  return (
    <Sheet
      title={title}
      action={query.data && (canGoOn || isBusy) ? action : undefined}
      confirmation={query.data && canGoOn && !isBusy ? words.isFinal : undefined}
      isDangerous
      isBlocked={isBusy || query.isLoading}
      onSubmit={(form) =>
        canGoOn && (!needsReason || reason.validate()) && form.reportValidity() && run(advance)
      }
    >
      <div class="designer small">
        <BulkProgress monitor={monitor} />
        {(query.isLoading || (isBusy && !monitor.count.value)) && <Loading />}
        {!isBusy && (
          <>
            <Objections versions={[]} errors={[query.error ?? last.error]} advice="" />
            {waiting && <Approval id={waiting} advice={words.comeBack} />}
            <KeptRecords
              title={words.waitsFor}
              records={last.kept?.length ? last.kept : forbidden}
            />
            {query.data && (
              <>
                <p>
                  {mayAdminister() ? words.steps : words.adminFinishes}{" "}
                  {neededApprovals.value > 1 && words.twoApprovals}
                </p>
                <SwitchedOff versions={query.data.versions} />
                <Effects tables={tables} records={records} />
                {needsReason && <ReasonField reason={reason} />}
              </>
            )}
            {!isOpen && mayChange && (
              <p class="after">
                <Button onClick={() => run(reopen)}>{words.reopen}</Button>
              </p>
            )}
          </>
        )}
      </div>
    </Sheet>
  );
}

export function RetireSheet({tables}: {tables: string[]}): JSX.Element {
  // A removed table loses its label and its roles.
  const [title] = useState(t.retiring.title(formatList(tables.map((one) => labelOf(one)))));
  const parts = listRetiredParts(tables);
  const [roles] = useState(() => listRolesOf(parts.flatMap(({collections}) => collections)));
  if (parts.length > 0) return <RetireForm {...{tables, title, parts}} />;
  return (
    <Sheet title={title}>
      <Note
        kind="good"
        title={t.retiring.done}
        buttons={<Button href="#">{t.navigation.home}</Button>}
      >
        {t.retiring.again}
      </Note>
      <WaitingEntries tables={tables} />
      <UnusedRoles roles={roles} />
    </Sheet>
  );
}
