// SPDX-License-Identifier: Apache-2.0
// The records that a check of their table refuses as they are, such as one with an empty required
// column.  A change of type must save each record, so it could not end.
import {RefusedError} from "jotchain/errors";
import type {JSX} from "preact";
import {checkFirst} from "../bulk/check";
import {describeFailure} from "../forms/refusals";
import {makeUpdate} from "../forms/revisions";
import {ACTIONS_MAX} from "../state/batch";
import {describeCollection} from "../state/descriptions";
import {functions} from "../state/network";
import {type Query, useQuery} from "../state/query";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import type {Cell, Survey} from "./conversion/conversion_survey";
import {findAction} from "./record_calls";
import {RecordLinks} from "./record_link";

const LINES_MAX = 10;

type Refusal = {key: string; text: string};

/** A check with its own message has no code. */
const isFailedCheck = (error: unknown): boolean =>
  error instanceof RefusedError && (error.failure.code ?? "record_invalid") === "record_invalid";

/** Tries an update that changes nothing. */
async function findRefusals(
  collection: string,
  cells: Cell[],
  signal: AbortSignal,
): Promise<Refusal[]> {
  const update = findAction(collection, "update");
  if (!update || describeCollection(collection).checks.length === 0) return [];
  const {reason} = t.designer.conversion;
  const refusals: Refusal[] = [];
  for (let at = 0; at < cells.length;) {
    signal.throwIfAborted();
    const rows = cells
      .slice(at, at + ACTIONS_MAX)
      .map(({value}) => ({actions: [makeUpdate(update, value, new Map(), {reason})]}));
    // oxlint-disable-next-line no-await-in-loop -- the answer says where the next request begins
    for (const {error} of await checkFirst(rows, functions.value)) {
      const {key} = cells[at++];
      if (isFailedCheck(error)) refusals.push({key, text: describeFailure(error)});
    }
  }
  return refusals;
}

export const useRefusals = (collection: string, {id, cells}: Survey): Query<Refusal[]> =>
  useQuery([], (signal) => findRefusals(collection, cells, signal), [
    id,
    describeCollection(collection).checks,
  ]);

type Props = {collection: string; query: Query<Refusal[]>};

export function RefusedRecords({collection, query}: Props): JSX.Element {
  const words = t.designer.conversion;
  return (
    <Loaded query={query}>
      {(refusals) =>
        refusals.length > 0 && (
          <>
            <Note kind="bad" title={words.refused(formatNumber(refusals.length))}>
              {words.refusedAdvice}
            </Note>
            <ul class="sentences">
              {[...Map.groupBy(refusals, ({text}) => text)]
                .slice(0, LINES_MAX)
                .map(([text, same]) => (
                  <li key={text}>
                    <RecordLinks collection={collection} records={same} />: {text}
                  </li>
                ))}
            </ul>
          </>
        )
      }
    </Loaded>
  );
}
