// SPDX-License-Identifier: Apache-2.0
// A file without the key of its table can still name records, by a unique column.  Its rows are then
// either changes of those records, or new ones.
import type {RegisterColumn} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {findCreate, findUpdate} from "../forms/revisions";
import {scopeOf} from "../registers/scope";
import {describeCollection} from "../state/descriptions";
import {t} from "../texts";
import {Note} from "../ui/basics";
import {QuestionField} from "./questions";
import {describeFailure} from "./remarks";
import {Source} from "./source";

type Purposes = {column: RegisterColumn; create: LedgerFunction; update: LedgerFunction};

const pathOf = ({name}: RegisterColumn): string => `record.${name}`;

/** Returns nothing unless the user can import this file in both ways. */
function findPurposes(source: Source): Purposes | undefined {
  const {verb, name} = scopeOf(source.target);
  const [create, update] = [findCreate(name), findUpdate(name)];
  if ((verb !== "create" && verb !== "update") || !create || !update) return undefined;
  const columns = source.layout.value!.columns.flatMap(({field}) =>
    describeCollection(name).columns.filter((one) => pathOf(one) === field),
  );
  // The node takes the first unique column of the file.
  const column = columns.find(({unique}) => unique);
  return column && !columns.some(({key}) => key) ? {column, create, update} : undefined;
}

const retarget = ({name, file, options}: Source, target: LedgerFunction): Source =>
  new Source(target, name, file, options);

/** A new record gets its number from the contract, so rows that have one mean present records. */
export function findUsualUpdate(source: Source): Source | undefined {
  const found = findPurposes(source);
  return found?.column.origin === "numbered" && source.target.name === found.create.name
    ? retarget(source, found.update)
    : undefined;
}

type Props = {source: Source; onChange: (source: Source) => void};

export function PurposeQuestion({source, onChange}: Props): VNode | null {
  const [next, setNext] = useState<Source>();
  // A reading ends when the user chooses again, or leaves this step.
  const pending = useRef<Source | undefined>(undefined);
  useLayoutEffect(() => () => pending.current?.stop(), []);
  const found = findPurposes(source);
  if (!found) return null;
  const words = t.import.purpose;
  const {column, create, update} = found;
  async function choose(name: string): Promise<void> {
    const chosen = retarget(source, name === create.name ? create : update);
    pending.current?.stop();
    setNext((pending.current = chosen));
    await chosen.read();
    if (pending.current !== chosen) return;
    pending.current = undefined;
    if (!chosen.error.value) onChange(chosen);
  }
  const error = next?.error.value;
  return (
    <>
      <QuestionField
        name="purpose"
        legend={words.question}
        question={{
          answer: (next && !error ? next : source).target.name,
          choices: [update, create].map(({name}) => ({value: name, examples: []})),
        }}
        nameOf={(name) =>
          name === create.name ? words.adds : words.changes(source.findField(pathOf(column))!.label)
        }
        onChoose={choose}
      />
      {!!error && <Note kind="bad" title={describeFailure(error)} />}
    </>
  );
}
