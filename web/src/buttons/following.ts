// SPDX-License-Identifier: Apache-2.0
// Keeps the draft of a button valid while an admin renames columns.
import {useEffect, useRef} from "preact/hooks";
import {describeCollection, findContract} from "../state/descriptions";
import {readFormulas} from "./formulas";
import {type Steps, listAssignments, withFormulas} from "./steps";
import {withPresentColumns} from "./store";

type Change = (change: (last: Steps) => Steps) => void;

const listTexts = (steps: Steps): string[] =>
  listAssignments("", steps).map(({formula}) => formula);

/**
 * A typed formula has labels, which the node knows only while they last.  So the result, which the
 * editor calls whenever the user leaves a field, notes the source of each formula.
 */
export function useFollowing(table: string, steps: Steps, setSteps: Change): () => void {
  const sources = useRef(new Map<string, string>()).current;
  const version = findContract(describeCollection(table).contract)?.source_id;
  const first = useRef(version).current;
  const {signal} = new AbortController();
  async function noteSources(): Promise<void> {
    const texts = listTexts(steps);
    if (texts.every((text) => !text || sources.has(text))) return;
    for (const [at, {source, fault}] of (
      await readFormulas(table, steps, "text", signal)
    ).entries())
      if (!fault) sources.set(texts[at], source);
  }
  async function follow(): Promise<void> {
    const texts = listTexts(steps);
    const stored = withFormulas(
      withPresentColumns(table, steps),
      texts.map((text) => sources.get(text) ?? ""),
    );
    const present = new Map<string, string>();
    for (const [at, one] of (await readFormulas(table, stored, "source", signal)).entries()) {
      if (one.fault || !sources.has(texts[at])) continue;
      present.set(texts[at], one.text);
      sources.set(one.text, one.source);
    }
    setSteps((last) => {
      const formulas = listTexts(last).map((text) => present.get(text) ?? text);
      const next = withFormulas(withPresentColumns(table, last), formulas);
      return JSON.stringify(next) === JSON.stringify(last) ? last : next;
    });
  }
  // After a failure, saving shows the formulas that do not fit.
  useEffect(() => void (version === first ? noteSources() : follow()).catch(() => {}), [version]);
  return () => void noteSources().catch(() => {});
}
