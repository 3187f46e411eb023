// SPDX-License-Identifier: Apache-2.0
// The dialog that runs a button.  A first run and its continuation take the same way: each plans
// from the journal and the present records.
import type {VNode} from "preact";
import {useEffect, useRef, useState} from "preact/hooks";
import {BulkProgress, Monitor, WaitNote} from "../bulk/progress";
import {Tick} from "../designer/controls";
import {ReaderFields, findObstacle} from "../forms/readers";
import {Reason, ReasonField} from "../forms/reason";
import {warnOfFormerReaders} from "../forms/revisions";
import {listGivenSignOffs} from "../records/offers";
import {describePermanence} from "../registers/audience";
import {describeCollection, findContract} from "../state/descriptions";
import {type ListedRows, openDocuments} from "../state/documents";
import {describeError} from "../state/errors";
import {type Query, useQuery} from "../state/query";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {forgetRecords, readRun} from "./journal";
import type {OnDone} from "./offers";
import {type Job, type Plan, makePlan} from "./plan";
import {Changes, Reasons} from "./preview";
import {RecentChoice} from "./recent_choice";
import {findCalls} from "./rights";
import {
  type FurtherSteps,
  type Issued,
  issueCertificates,
  prepareFurtherSteps,
  readAddedRows,
  saveChanges,
} from "./run";
import type {UsableButton} from "./store";

/** The page issues that many certificates at once. */
const RECORDS_MAX = 1000;

type FullPlan = Plan & FurtherSteps;
type Result = {plan: FullPlan; changed: string[]; rows?: ListedRows; issued?: Issued};

/** Unlike other queries, it keeps its answer, so that nothing changes just before the user signs. */
function usePlan(job: Job, reason: Reason, attempt: number): Query<FullPlan> {
  const plans = useRef<FullPlan[]>([]);
  async function load(signal: AbortSignal): Promise<FullPlan> {
    const [plan, further] = await Promise.all([
      makePlan(job, reason.read(), signal),
      prepareFurtherSteps(job, signal),
    ]);
    return {...plan, ...further};
  }
  const query = useQuery([], async (signal) => (plans.current[attempt] ??= await load(signal)), [
    attempt,
  ]);
  return query.isLoading ? {isLoading: true} : query;
}

function listWarnings({table}: Job, {planned, obstacles, exposures, doubts}: FullPlan): string[] {
  const isSigned = planned.some(({stored}) => listGivenSignOffs(table, stored).length > 0);
  const readers = planned.map(({stored, edits}) => warnOfFormerReaders(table, stored, edits));
  return [
    ...new Set([
      ...doubts,
      ...exposures,
      ...obstacles,
      isSigned ? t.signs.someAreSigned : "",
      ...readers,
    ]),
  ].filter(Boolean);
}

type PreviewProps = {job: Job; plan: FullPlan; reason: Reason; onInclude: (keys: string[]) => void};

function Preview({job, plan, reason, onInclude}: PreviewProps): VNode {
  const words = t.buttons;
  const {planned, done, issuer, wording} = plan;
  const leftOut = plan.leftOut.filter(({isRecent}) => !isRecent);
  return (
    <>
      {done.length > 0 && <Note kind="good" title={words.alreadyDone(done.length)} />}
      {listWarnings(job, plan).map((warning) => (
        <Note kind="warn" title={warning} />
      ))}
      <Reasons title={words.leftOut(leftOut.length)} all={leftOut} />
      <RecentChoice all={plan.leftOut.filter(({isRecent}) => isRecent)} onInclude={onInclude} />
      {planned.length > 0 && (
        <section>
          <h2>{words.willChange(planned.length)}</h2>
          <Changes job={job} plan={plan} />
        </section>
      )}
      {planned.length + done.length > 0 && (
        <ul class="sentences">
          {issuer && <li>{`${words.thenCertificates} ${t.certified.ticked.reveals}`}</li>}
          {wording && <li>{words.thenLetters(wording.name)}</li>}
        </ul>
      )}
      {planned.length + done.length > 0 && issuer?.statesEnd && (
        <Note kind="warn" title={t.certified.end.isPublic}>
          {describePermanence()}
        </Note>
      )}
      {planned.length > 0 && <ReasonField reason={reason} />}
      {[...new Set(job.calls)].map((called) => called.opened && <ReaderFields called={called} />)}
    </>
  );
}

function ResultSheet({job, plan, changed, rows, issued}: Result & {job: Job}): VNode {
  const words = t.buttons;
  const {wording, leftOut} = plan;
  const isWhole = leftOut.length === 0 && !issued?.refused.length;
  return (
    <Sheet
      title={job.name}
      action={wording && words.openLetters}
      onSubmit={() => wording && openDocuments(job.table, changed, wording.id, rows)}
    >
      <div class="button-run" role="status">
        <Note kind={isWhole ? "good" : "warn"} title={words.changed(changed.length)}>
          {issued && t.certified.ticked.done(formatNumber(issued.count))}
        </Note>
        <Reasons title={words.leftOut(leftOut.length)} all={leftOut} />
        {issued && <Reasons title={t.certified.ticked.refused} all={issued.refused} />}
      </div>
    </Sheet>
  );
}

/** The reason of the changes is the name of the button, until the user changes it. */
function makeReason({name, calls}: Job): Reason {
  const reason = new Reason(calls);
  if (reason.draft) reason.draft.text.value = name;
  return reason;
}

/** Another version of the register can lack the columns or the view of the plan. */
const findVersion = ({table}: Job): string | undefined =>
  findContract(describeCollection(table).contract)?.source_id;

/** `isWider` says that the job has records which the user has not chosen now. */
type Props = {job: Job; isWider: boolean; onDone?: OnDone};

function RunSheet({job, isWider, onDone}: Props): VNode {
  const words = t.buttons;
  const [{monitor, reason, closing, version}] = useState(() => ({
    monitor: new Monitor(),
    reason: makeReason(job),
    closing: new AbortController(),
    version: findVersion(job),
  }));
  useEffect(() => () => closing.abort(), []);
  const [failures, setFailures] = useState<string[]>([]);
  const [phase, setPhase] = useState<"saving" | "issuing">();
  const [repeated, setRepeated] = useState<string[]>([]);
  const onInclude = (keys: string[]): void => setRepeated([...repeated, ...keys]);
  const query = usePlan({...job, repeated}, reason, failures.length + repeated.length);
  const [agreed, setAgreed] = useState("");
  const guessed = query.data?.guessedKeys.join(", ") ?? "";

  /** Throws unless all changes are saved. */
  async function run(plan: FullPlan): Promise<Result> {
    setPhase("saving");
    const unsaved = await saveChanges(job, plan.planned, reason.read(), monitor);
    if (unsaved.length > 0) throw new Error(`${unsaved[0].title}: ${unsaved[0].why}`);
    const leftOut = new Set(plan.leftOut.map(({key}) => key));
    const changed = job.keys.filter((key) => !leftOut.has(key));
    const rows = await readAddedRows(job, changed, closing.signal);
    closing.signal.throwIfAborted();
    if (!plan.issuer) return {plan, changed, rows};
    setPhase("issuing");
    const issued = await issueCertificates(
      plan.titles,
      plan.issuer,
      changed,
      monitor,
      closing.signal,
    );
    closing.signal.throwIfAborted();
    return {plan, changed, rows, issued};
  }

  function finish(result: Result): void {
    const {plan, changed, rows, issued} = result;
    if (issued?.isComplete !== false) forgetRecords(job.id, job.keys);
    onDone?.(plan.leftOut.map(({key}) => key));
    if (plan.wording && plan.leftOut.length === 0 && !issued?.refused.length)
      openDocuments(job.table, changed, plan.wording.id, rows);
    else showDialog(<ResultSheet job={job} {...result} />);
  }

  async function submit(): Promise<false> {
    if (findVersion(job) !== version) throw new Error(words.registerChanged);
    const obstacle = job.calls.map((called) => findObstacle(called)).find(Boolean);
    if (obstacle) throw new Error(obstacle);
    if (!reason.validate()) return false;
    await run(query.data!).then(finish, (error: unknown) => {
      setFailures([...failures, describeError(error)]);
      setPhase(undefined);
    });
    return false;
  }

  const {planned = [], done = []} = query.data ?? {};
  const isEmpty = planned.length + done.length === 0;
  const noted = readRun(job.id);
  // All that is left of the run is left out.
  const ends = !!query.data && isEmpty && job.keys.some((key) => noted.has(key));
  return (
    <Sheet
      title={job.name}
      action={
        ends ? words.end : planned.length === 0 && done.length > 0 ? words.continue : job.name
      }
      isBlocked={(isEmpty && !ends) || (!!guessed && agreed !== guessed)}
      onSubmit={ends ? () => forgetRecords(job.id, job.keys) : submit}
    >
      <div class="button-run">
        <BulkProgress monitor={monitor} />
        <p role="status">
          {phase ? words.phases[phase] : query.isLoading && words.phases.planning}
        </p>
        {(phase || query.isLoading) && !monitor.count.value && <WaitNote />}
        {!phase && isWider && <Note kind="warn" title={words.continuesAll} />}
        {!phase && failures.length > 0 && (
          <Note kind="bad" title={words.interrupted}>
            {failures.at(-1)}
          </Note>
        )}
        {!phase && (
          <Loaded query={query}>{(plan) => <Preview {...{job, plan, reason, onInclude}} />}</Loaded>
        )}
        {!phase && guessed && (
          <Tick
            label={words.agreeToKeys(guessed)}
            advice={words.guessedKeys}
            value={agreed === guessed}
            onChange={(to) => setAgreed(to ? guessed : "")}
          />
        )}
      </div>
    </Sheet>
  );
}

/** If an unfinished run has one of the records, all of it continues, so that it ends as a whole. */
export function showRunSheet(button: UsableButton, chosen: string[], onDone?: OnDone): void {
  const calls = findCalls(button);
  if (!calls) throw new Error(t.buttons.notAllowed);
  const run = readRun(button.id);
  const fresh = chosen.filter((key) => !run.has(key));
  if (fresh.length > RECORDS_MAX) throw new Error(t.batches.tooMany(formatNumber(RECORDS_MAX)));
  const keys = fresh.length < chosen.length ? [...new Set([...chosen, ...run.keys()])] : chosen;
  showDialog(
    <RunSheet
      key={keys}
      job={{...button, keys, calls}}
      isWider={keys.length > chosen.length}
      onDone={onDone}
    />,
  );
}
