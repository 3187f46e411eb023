// SPDX-License-Identifier: Apache-2.0
// Stored records do not get a new formula by themselves, so the page writes each one again.
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {BulkProgress, Monitor, WaitNote} from "../bulk/progress";
import {awaitRefusals, saveEach} from "../bulk/save_each";
import {keyArguments} from "../records/actions";
import {listFormulas} from "../registers/served_columns";
import {describeError} from "../state/errors";
import {useQuery} from "../state/query";
import {VALUES_ONLY, listAllRecords, listRecords} from "../state/records";
import {t} from "../texts";
import "../texts/en/designer";
import {formatNumber, labelOf} from "../texts/format";
import {Button, Loading, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {findAction, mayChange} from "./record_calls";
import {RecordLink} from "./record_link";

const SHOWN_REFUSALS_MAX = 10;

type Result = {saved: number; foreign: number; refusals: Map<string, string>};
type State = {result?: Result; error?: unknown};

async function recompute(
  collection: string,
  signal: AbortSignal,
  monitor: Monitor,
): Promise<Result> {
  const outdated = await listAllRecords(collection, {
    ...VALUES_ONLY,
    outdated: true,
    private: false,
    signal,
  });
  const isOwn = mayChange(collection, "recompute");
  const rows = outdated.filter(({value}) => isOwn(value));
  const action = findAction(collection, "recompute")?.name ?? "";
  const actions = new Map(
    rows.map(({key, value}) => [key, {...keyArguments(collection, value), action}]),
  );
  const title = `${t.designer.recompute.title}: ${labelOf(collection)}`;
  const refusals = await awaitRefusals(
    await saveEach(collection, actions, () => ({title}), {monitor}),
  );
  return {saved: rows.length - refusals.size, foreign: outdated.length - rows.length, refusals};
}

function Outcome({collection, result}: {collection: string; result: Result}): JSX.Element {
  const {saved, foreign, refusals} = result;
  const words = t.designer.recompute;
  return (
    <>
      <Note
        kind={foreign + refusals.size > 0 ? "warn" : "good"}
        title={words.saved(formatNumber(saved), labelOf(collection))}
      >
        {foreign > 0 && words.foreign(formatNumber(foreign))}{" "}
        {refusals.size > 0 && words.refused(formatNumber(refusals.size))}
      </Note>
      <ul class="sentences">
        {[...refusals].slice(0, SHOWN_REFUSALS_MAX).map(([key, why]) => (
          <li key={key}>
            <RecordLink collection={collection} id={key} />: {why}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Begins at once.  It shows nothing while no record is outdated. */
export function Recomputation({collection}: {collection: string}): JSX.Element {
  const [state, setState] = useState<State>();
  const [controller] = useState(() => new AbortController());
  const [monitor] = useState(() => new Monitor());
  const formulas = listFormulas(collection);
  const {data: outdated} = useQuery(
    [collection],
    async (signal) => (await listRecords(collection, {limit: 0, private: false, signal})).outdated,
    [formulas],
  );
  function start(): void {
    setState({});
    recompute(collection, controller.signal, monitor).then(
      (result) => setState({result}),
      (error) => setState({error}),
    );
  }
  useEffect(() => () => controller.abort(), []);
  useEffect(() => void (outdated && !state && start()), [outdated]);
  const words = t.designer.recompute;
  const button = <Button onClick={start}>{words.title}</Button>;
  if (state?.result)
    return (
      <>
        <Outcome collection={collection} result={state.result} />
        {state.result.refusals.size > 0 && button}
      </>
    );
  if (state?.error) return <Note kind="bad" title={describeError(state.error)} buttons={button} />;
  if (state)
    return (
      <>
        <BulkProgress monitor={monitor}>
          <p class="under after">{words.keepOpen}</p>
        </BulkProgress>
        {!monitor.count.value && (
          <>
            <WaitNote />
            <Loading />
          </>
        )}
      </>
    );
  return <></>;
}

export const openRecompute = (collection: string): void =>
  showDialog(
    <Sheet title={t.designer.recompute.title}>
      <div role="status">
        <Recomputation collection={collection} />
      </div>
    </Sheet>,
  );
