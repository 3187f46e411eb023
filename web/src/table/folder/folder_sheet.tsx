// SPDX-License-Identifier: Apache-2.0
// Attaches the files of a folder to the records of a list.
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {WaitNote} from "../../bulk/progress";
import {Reason, ReasonField} from "../../forms/reason";
import type {TitledRecord} from "../../records/action_sheets";
import {readTitledRecords} from "../../records/bulk";
import {listGivenSignOffs} from "../../records/offers";
import {readTitles} from "../../registers/titles";
import {staySignedIn} from "../../state/activity";
import {describeError} from "../../state/errors";
import {useQuery} from "../../state/query";
import {useLeaveWarning} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/transfer";
import {formatNumber, showDirections} from "../../texts/format";
import {Button, Icon, Loading, Note} from "../../ui/basics";
import {Field} from "../../ui/field";
import {Progress} from "../../ui/progress";
import {Pager} from "../../ui/table";
import {openDialog, showDialog} from "../../widgets/dialog";
import {Sheet} from "../../widgets/sheet";
import type {ShownList} from "../shown_list";
import {readDropped, selectFiles} from "./folder_files";
import {
  type Match,
  type Matching,
  attachFiles,
  listFileColumns,
  listFiles,
  listMatchings,
  planFolder,
} from "./folder_plan";

const PAGE_SIZE = 50;
const KINDS = ["new", "replaces", "missed", "attached"] as const;

type Folder = {records: TitledRecord[]; matchings: Matching[]};
type Props = {list: ShownList; called: LedgerFunction; dropped?: Promise<File[]>};

async function readFolder(
  {collection, options, columns}: ShownList,
  files: File[],
): Promise<Folder> {
  const records = await readTitledRecords(collection, options);
  if (records.length === 0) throw new Error(t.common.nothingFound);
  const titles = await readTitles(
    columns,
    records.map(({shown}) => shown),
  );
  return {records, matchings: listMatchings(files, records, columns, titles)};
}

function Chooser({onChoose}: {onChoose: (files: Promise<File[]>) => void}): VNode {
  const [folder, files] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    folder.current!.webkitdirectory = true;
    // The dialog opens after this effect.
    queueMicrotask(() => box.current?.querySelector("button")!.focus());
  }, []);
  function take({currentTarget: input}: {currentTarget: HTMLInputElement}): void {
    onChoose(Promise.resolve([...(input.files ?? [])]).then(selectFiles));
    input.value = "";
  }
  return (
    <div class="drop" ref={box}>
      <Icon name="import" />
      <h3>{t.folder.drop}</h3>
      <p>{t.folder.advice}</p>
      <input ref={folder} type="file" hidden onChange={take} />
      <input ref={files} type="file" multiple hidden onChange={take} />
      <div class="row">
        <Button class="main" onClick={() => folder.current!.click()}>
          {t.folder.choose}
        </Button>
        <Button onClick={() => files.current!.click()}>{t.folder.chooseFiles}</Button>
      </div>
    </div>
  );
}

type MatchesProps = {matches: Match[]; matching: Matching; first: Match["kind"]};

function nameRecord(record: TitledRecord, {listTexts}: Matching): string {
  const text = listTexts(record).at(-1) ?? "";
  return record.title.includes(text) ? record.title : `${record.title} · ${text}`;
}

function Matches({matches, matching, first}: MatchesProps): VNode {
  const [{chosen, offset}, setPlace] = useState({chosen: first, offset: 0});
  const lists = KINDS.map((kind) => ({
    kind,
    all: matches.filter((one) => one.kind === kind),
  })).filter(({all}) => all.length > 0);
  const shown = lists.find(({kind}) => kind === chosen) ?? lists[0];
  const start = offset < shown.all.length ? offset : 0;
  return (
    <>
      <div class="segments">
        {lists.map(({kind, all}) => (
          <button
            key={kind}
            type="button"
            aria-pressed={kind === shown.kind}
            onClick={() => setPlace({chosen: kind, offset: 0})}
          >
            {formatNumber(all.length)} {t.folder.lists[kind]}
          </button>
        ))}
      </div>
      <table class="matches">
        <thead>
          <tr>
            <th>{t.folder.file}</th>
            <th>{t.folder.record}</th>
          </tr>
        </thead>
        <tbody>
          {shown.all.slice(start, start + PAGE_SIZE).map(({file, record, note}) => (
            <tr>
              <th scope="row">
                <bdi>{showDirections(file.name)}</bdi>
              </th>
              <td>
                {record && <bdi>{showDirections(nameRecord(record, matching))}</bdi>}{" "}
                {note && <p class="hint warning">{showDirections(note)}</p>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {shown.all.length > PAGE_SIZE && (
        <Pager
          offset={start}
          total={shown.all.length}
          size={PAGE_SIZE}
          onMove={(next) => setPlace({chosen: shown.kind, offset: next})}
        />
      )}
    </>
  );
}

type SelectProps = {
  label: string;
  options: string[];
  index: number;
  onChange: (index: number) => void;
};

const Select = ({label, options, index, onChange}: SelectProps): VNode => (
  <Field label={label}>
    {(control) => (
      <select
        {...control}
        value={index}
        onChange={(event) => onChange(event.currentTarget.selectedIndex)}
      >
        {options.map((option, at) => (
          <option value={at}>{option}</option>
        ))}
      </select>
    )}
  </Field>
);

type Run = {controller: AbortController; done: number; all: number};

function MatchSheet({list, called, folder}: Props & {folder: Folder}): VNode {
  const columns = listFileColumns(called, list.columns);
  const [columnIndex, setColumn] = useState(0),
    [target, setTarget] = useState(0);
  const [replaces, setReplaces] = useState(false);
  const [reason] = useState(() => new Reason([called]));
  const [run, setRun] = useState<Run>();
  const [result, setResult] = useState<{count: number; matches: Match[]}>();
  const [column, matching] = [columns[target], folder.matchings[columnIndex]];
  const plan = useQuery([], () => planFolder(matching, {called, column}), [columnIndex, target]);
  const matches = plan.data ?? [];
  const replacing = matches.filter(({kind}) => kind === "replaces");
  const chosen = [...matches.filter(({kind}) => kind === "new"), ...(replaces ? replacing : [])];
  useLeaveWarning(!!run && t.folder.keepOpen);
  useLayoutEffect(() => () => run?.controller.abort(), [run?.controller]);
  async function submit(): Promise<false> {
    if (plan.isLoading || run || result || chosen.length === 0 || !reason.validate()) return false;
    const started = {controller: new AbortController(), done: 0, all: chosen.length};
    setRun(started);
    const results = await staySignedIn(
      attachFiles(chosen, {
        called,
        column,
        addReason: reason.read(),
        signal: started.controller.signal,
        onUploaded: () => setRun({...started, done: ++started.done}),
      }),
    );
    setRun(undefined);
    setResult({
      count: [...results.values()].filter((refusal) => !refusal).length,
      matches: matches.map((one) =>
        !results.has(one.file)
          ? one
          : {
              ...one,
              kind: results.get(one.file) ? "missed" : "attached",
              note: results.get(one.file),
            },
      ),
    });
    return false;
  }
  const matched = new Set(matches.filter(({kind}) => kind !== "missed").map(({record}) => record));
  const without = folder.records.filter(
    (one) => !matched.has(one) && listFiles(one.shown, column).length === 0,
  ).length;
  const isOpen = !run && !result;
  return (
    <Sheet
      title={t.folder.attach}
      onSubmit={submit}
      action={!result && chosen.length > 0 ? t.folder.start(chosen.length) : undefined}
    >
      <div class="folder roomy" aria-busy={plan.isLoading}>
        <div role="status">
          {result && (
            <Note
              kind={result.count < chosen.length ? "warn" : "good"}
              title={t.folder.done(result.count)}
            />
          )}
        </div>
        {run && (
          <Progress {...run} describe={t.folder.progress}>
            <WaitNote />
            <p class="hint">{t.folder.keepOpen}</p>
          </Progress>
        )}
        {isOpen && (
          <div class="row">
            <Select
              label={t.folder.matchWith}
              index={columnIndex}
              onChange={setColumn}
              options={folder.matchings.map(({label, count}) => t.folder.fits(label, count))}
            />
            {columns.length > 1 && (
              <Select
                label={t.folder.attachAs}
                index={target}
                onChange={setTarget}
                options={columns.map(({label}) => label)}
              />
            )}
          </div>
        )}
        {isOpen && plan.data && (
          <>
            {replacing.length > 0 && (
              <label class="tickbox">
                <input type="checkbox" checked={replaces} onChange={() => setReplaces(!replaces)} />
                {t.folder.replace(replacing.length)}
              </label>
            )}
            {chosen.some(
              ({record}) => listGivenSignOffs(list.collection, record!.stored).length > 0,
            ) && <Note kind="warn" title={t.signs.someAreSigned} />}
            {reason.draft?.isOptional === false && <ReasonField reason={reason} />}
            <Matches matches={matches} matching={matching} first="new" />
            {without > 0 && <p class="under after">{t.folder.without(without)}</p>}
          </>
        )}
        {result && <Matches matches={result.matches} matching={matching} first="missed" />}
      </div>
    </Sheet>
  );
}

export function FolderSheet(props: Props): VNode {
  const [state, setState] = useState<{folder?: Folder; refusal?: string; isReading?: boolean}>({});
  function read(files: Promise<File[]>): void {
    setState({isReading: true});
    files
      .then((all) => readFolder(props.list, all))
      .then(
        (folder) => setState({folder}),
        (error: unknown) => setState({refusal: describeError(error)}),
      );
  }
  useLayoutEffect(() => props.dropped && read(props.dropped), []);
  if (state.folder) return <MatchSheet {...props} folder={state.folder} />;
  return (
    <Sheet title={t.folder.attach}>
      {state.refusal && <Note kind="bad" title={state.refusal} />}
      {state.isReading ? <Loading /> : <Chooser onChoose={read} />}
    </Sheet>
  );
}

/** While the component is shown, a folder can be dropped anywhere on the page. */
export function useFolderDrop(list: ShownList, called?: LedgerFunction): void {
  useLayoutEffect(() => {
    function take(event: DragEvent): void {
      // A form has its own fields for files.
      const isFree = !openDialog.value || document.querySelector("dialog .drop");
      if (!called || !isFree || !event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      if (event.type === "drop")
        showDialog(
          <FolderSheet
            key={event.timeStamp}
            {...{list, called}}
            dropped={readDropped(event.dataTransfer)}
          />,
        );
    }
    const types = ["dragover", "drop"] as const;
    for (const type of types) addEventListener(type, take);
    return () => types.forEach((type) => removeEventListener(type, take));
  });
}
