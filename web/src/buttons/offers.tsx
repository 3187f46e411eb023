// SPDX-License-Identifier: Apache-2.0
// The buttons on the pages of a table and of a record.  The code that runs one is loaded on demand.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {useUsable} from "../documents/office_records";
import {reportFailure} from "../records/failure";
import {isForeign} from "../records/offers";
import {TickedButton, type TickedRows} from "../records/ticked";
import {NEW_DAY} from "../registers/derived";
import {hasDocuments} from "../state/documents";
import {collections} from "../state/network";
import {useQuery} from "../state/query";
import {t} from "../texts";
import {Button, Note} from "../ui/basics";
import {applyCondition} from "./condition";
import {forgetRecords, listUnfinishedRuns, readRun} from "./journal";
import {findCalls} from "./rights";
import {BUTTONS, type UsableButton, readSteps} from "./store";
import {loadButtonTexts} from "./texts";

/** Gets the keys of the records that a finished run has left out. */
export type OnDone = (leftOut: string[]) => void;

function useOffered(table: string, isWanted = true): UsableButton[] {
  const {data = [], isLoading} = useUsable(BUTTONS, table, isWanted && hasDocuments(table));
  return (isLoading ? [] : data)
    .flatMap((saved) => {
      const steps = readSteps(table, saved);
      return typeof steps === "string" ? [] : {id: saved.id, name: saved.name, table, steps};
    })
    .filter((button) => findCalls(button));
}

const press = (button: UsableButton, keys: string[], onDone?: OnDone): Promise<void> =>
  Promise.all([import("./run_sheet"), loadButtonTexts()])
    .then(([{showRunSheet}]) => showRunSheet(button, keys, onDone))
    .catch(reportFailure(button.name));

function RecordButton({button, id}: {button: UsableButton; id: string}): VNode | null {
  const {when} = button.steps;
  const {data: isMet = !when} = useQuery(
    when ? [...collections.value, NEW_DAY] : [],
    async (signal) => {
      const verdicts = when && (await applyCondition(button.table, when, [id], signal));
      return !when || verdicts?.get(id) === "met";
    },
    [when, id],
  );
  return isMet ? (
    <Button onClick={() => press(button, [id])}>
      <bdi>{button.name}</bdi>
    </Button>
  ) : null;
}

export function RecordButtons({collection, row}: {collection: string; row: Row<unknown>}): VNode {
  const offered = useOffered(collection, !isForeign({collection, key: row.key, stored: row.value}));
  return (
    <>
      {offered.map((button) => (
        <RecordButton key={`${button.id} ${row.key}`} button={button} id={row.key} />
      ))}
    </>
  );
}

export const TickedButtons = ({ticked, onDone}: {ticked: TickedRows; onDone: OnDone}): VNode => (
  <>
    {useOffered(ticked.collection).map((button) => (
      <TickedButton
        key={button.id}
        ticked={ticked}
        label={button.name}
        run={(keys) => press(button, keys, onDone)}
      />
    ))}
  </>
);

function UnfinishedRun({button, onDone}: {button: UsableButton; onDone: OnDone}): VNode | null {
  const keys = [...readRun(button.id).keys()];
  const {data: hasTexts} = useQuery([], () => loadButtonTexts().then(() => true));
  if (!hasTexts || keys.length === 0) return null;
  const words = t.buttons;
  const buttons = (
    <>
      <Button onClick={() => press(button, keys, onDone)}>{words.continue}</Button>
      <Button onClick={() => forgetRecords(button.id, keys)}>{words.end}</Button>
    </>
  );
  return (
    <Note kind="warn" title={words.unfinished(button.name, keys.length)} buttons={buttons}>
      {words.unfinishedAdvice}
    </Note>
  );
}

export const UnfinishedRuns = ({
  collection,
  onDone,
}: {
  collection: string;
  onDone: OnDone;
}): VNode => (
  <>
    {useOffered(collection, listUnfinishedRuns().length > 0).map((button) => (
      <UnfinishedRun key={button.id} {...{button, onDone}} />
    ))}
  </>
);
