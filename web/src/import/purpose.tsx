// SPDX-License-Identifier: Apache-2.0
// A file from another system names records by a unique column, or by their running numbers.  Its rows
// are then either changes of those records, or new ones.
import type {RegisterColumn} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {findCreate, findUpdate} from "../forms/revisions";
import {scopeOf} from "../registers/scope";
import {describeCollection} from "../state/descriptions";
import {listRecords} from "../state/records";
import {t} from "../texts";
import "../texts/en/import";
import {formatList} from "../texts/format";
import {Note} from "../ui/basics";
import {checkChanges, isOwnExport, leaveOutOverwriting} from "./overwriting";
import {QuestionField, nameColumn} from "./questions";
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
  const column = columns.find(({key}) => key) ?? columns.find(({unique}) => unique);
  if (!column || (column.key && (column.origin !== "numbered" || isOwnExport(source))))
    return undefined;
  return {column, create, update};
}

/** The columns that the page has left out of changes can belong to new records. */
function retarget({name, file, options, overwriting}: Source, target: LedgerFunction): Source {
  const maps = options.maps?.filter((map) => !overwriting.some((at) => map === `#${at + 1}=`));
  return new Source(target, name, file, {...options, maps});
}

/**
 * A new record gets its number from the contract, so rows that have one mean present records.  But the
 * first list of a table brings its own keys, and so does one that fits it and has only new ones.
 */
export async function findUsualUpdate(source: Source): Promise<Source | undefined> {
  const found = findPurposes(source);
  if (found?.column.origin !== "numbered" || source.target.name !== found.create.name)
    return undefined;
  const isEmpty = async (): Promise<boolean> =>
    (await listRecords(scopeOf(source.target).name, {limit: 0, private: false})).total === 0;
  const isNew = async (): Promise<boolean> =>
    source.layout.value!.fits &&
    (await checkChanges(source, found.update.name)).rows.every(
      ({fault}) => fault?.code === "no_record",
    );
  if (found.column.key && ((await isEmpty()) || (await isNew()))) return undefined;
  return retarget(source, found.update);
}

function OverwritingNote({source}: {source: Source}): VNode | null {
  const {columns} = source.layout.value!;
  const names = source.overwriting
    .filter((at) => columns.at(at) && !columns[at].field)
    .map((at) => nameColumn(source, at));
  return names.length === 0 ? null : (
    <Note kind="warn" title={t.import.purpose.leftOut(formatList(names))}>
      {t.import.purpose.replaces}
    </Note>
  );
}

type Props = {source: Source; onChange: (source: Source) => void};

export function PurposeQuestion({source, onChange}: Props): VNode | null {
  const [next, setNext] = useState<Source>();
  // A reading ends when the user chooses again, or leaves this step.
  const pending = useRef<Source | undefined>(undefined);
  useLayoutEffect(() => () => pending.current?.stop(), []);
  const found = findPurposes(source);
  if (!found) return <OverwritingNote source={source} />;
  const words = t.import.purpose;
  const {column, create, update} = found;
  async function choose(name: string): Promise<void> {
    const chosen = retarget(source, name === create.name ? create : update);
    pending.current?.stop();
    setNext((pending.current = chosen));
    await chosen.read();
    await leaveOutOverwriting(chosen).catch((error: unknown) => (chosen.error.value = error));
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
      <OverwritingNote source={source} />
      {!!error && <Note kind="bad" title={describeFailure(error)} />}
    </>
  );
}
