// SPDX-License-Identifier: Apache-2.0
// The dialog that turns an entry into new records, or into corrections of present ones.
import type {VNode} from "preact";
import {useMemo, useState} from "preact/hooks";
import {CallFields} from "../forms/call";
import {RecordPicker} from "../forms/pickers";
import {findCreate, revisionOf} from "../forms/revisions";
import {memberOf, textOf} from "../state/descriptions";
import {singularOf} from "../state/labels";
import {useQuery} from "../state/query";
import {t} from "../texts";
import {showDirections} from "../texts/format";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {acceptEntry} from "./acceptance";
import {CorrectionFields} from "./correction_fields";
import {type Entry, listFilled} from "./entries";
import {type Downloads, readFiles} from "./entry_files";
import {type Part, type Parts, listInOrder, splitEntry} from "./parts";
import {Publicity} from "./publicity";
import {type Decision, findPickedPart, labelWay, listWays} from "./ways";
import {Correction, Creation, type PresentRecord, type Write, readPresent} from "./writes";

/** Shows the values that no field can take. */
export function Unplaced(props: Pick<Entry, "collection" | "values">): VNode | null {
  const columns = listFilled(props);
  return columns.length === 0 ? null : (
    <Note kind="warn" title={t.inbox.unplaced}>
      {columns.map(({name, label}) => (
        <span key={name}>
          <br />
          {label}: <bdi>{showDirections(String(props.values[name]))}</bdi>
        </span>
      ))}
    </Note>
  );
}

type ByPart<T> = {own?: T; linked?: T};

/** A correction of the own record can also correct the one to which it refers. */
async function readRecords(
  {own, linked}: Parts,
  {way, key}: Decision,
  signal: AbortSignal,
): Promise<ByPart<PresentRecord>> {
  if (way === "create") return {};
  if (way !== "correct_own") return {linked: await readPresent(linked!.collection, key, signal)};
  const record = await readPresent(own.collection, key, signal);
  if (!record || !linked) return {own: record};
  const referred = textOf(memberOf(record.shown, linked.reference));
  return {own: record, linked: await readPresent(linked.collection, referred, signal)};
}

function makeCreations({own, linked}: Parts, downloads: Downloads): ByPart<Creation> {
  function make(part: Part, reference?: string): Creation | undefined {
    const create = findCreate(part.collection);
    return create && new Creation(create, part, downloads, reference);
  }
  return {own: make(own, linked?.reference), linked: linked && make(linked)};
}

/** The ticks end when the record changes, because the user has seen other values. */
const useCorrection = (
  part: Part | undefined,
  downloads: Downloads,
  record?: PresentRecord,
): Correction | undefined =>
  useMemo(
    () => record && new Correction(part!, downloads, record),
    [record?.key, revisionOf(record?.shown)],
  );

type WayProps = {parts: Parts; value: Decision; onChange: (value: Decision) => void};

function WayFields({parts, value, onChange}: WayProps): VNode {
  const ways = listWays(parts);
  const picked = findPickedPart(parts, value.way);
  return (
    <>
      <fieldset hidden={ways.length < 2}>
        <legend>{t.inbox.acceptAs}</legend>
        {ways.map((way) => (
          <label key={way} class="tickbox">
            <input
              type="radio"
              name="way"
              checked={way === value.way}
              onChange={() =>
                onChange({way, key: findPickedPart(parts, way) === picked ? value.key : ""})
              }
            />
            {labelWay(parts, way)}
          </label>
        ))}
      </fieldset>
      {picked && (
        <Field key={picked.collection} label={singularOf(picked.collection)} hint={t.forms.search}>
          {(control) => (
            <RecordPicker
              control={control}
              collection={picked.collection}
              value={value.key}
              onChange={(key) => onChange({...value, key})}
              isCertain
            />
          )}
        </Field>
      )}
    </>
  );
}

function WriteFields({write, isAlone}: {write: Write; isAlone: boolean}): VNode {
  const isNew = write instanceof Creation;
  const table = singularOf(write.collection);
  const fields = (
    <>
      <Unplaced collection={write.collection} values={write.unplaced} />
      <Publicity filled={write.filled} />
      {isNew ? <CallFields call={write.call} /> : <CorrectionFields correction={write} />}
    </>
  );
  return isNew && isAlone ? (
    fields
  ) : (
    <fieldset class="group after">
      <legend>
        {isNew ? t.inbox.newRecord(table) : <bdi>{`${table}: ${write.record.title}`}</bdi>}
      </legend>
      {fields}
    </fieldset>
  );
}

type Props = {entry: Entry; first: Decision};

function AcceptForm({entry, first, downloads}: Props & {downloads: Downloads}): VNode {
  const [parts] = useState(() => splitEntry(entry));
  const [creations] = useState(() => makeCreations(parts, downloads));
  const [decision, setDecision] = useState(first);
  const {way} = decision;
  const query = useQuery(
    listInOrder(parts).map(({collection}) => collection),
    (signal) => readRecords(parts, decision, signal),
    [findPickedPart(parts, way) === parts.own, decision.key],
  );
  const present = (way !== "create" && !query.isLoading && query.data) || {};
  const corrected = useCorrection(parts.own, downloads, present.own);
  const used = useCorrection(parts.linked, downloads, present.linked);
  const own = way === "create" || way === "use_linked" ? creations.own : corrected;
  const linked = way === "create" ? creations.linked : used;
  const isPicked = way === "create" || !!(corrected ?? used);
  const unsaved = !isPicked ? undefined : !own ? parts.own : linked ? undefined : parts.linked;
  function submit(): Promise<unknown> {
    if (!isPicked) throw new Error(t.inbox.pickRecord);
    return acceptEntry(entry, own, linked);
  }
  return (
    <Sheet title={t.inbox.acceptTitle(entry.number)} action={t.inbox.accept} onSubmit={submit}>
      <WayFields parts={parts} value={decision} onChange={setDecision} />
      {!!query.error && <Loaded query={query}>{() => null}</Loaded>}
      {linked && <WriteFields key={linked.call?.draft.id} write={linked} isAlone={false} />}
      {own && <WriteFields key={own.call?.draft.id} write={own} isAlone={!parts.linked} />}
      {unsaved && listFilled(unsaved).length + unsaved.files.length > 0 && (
        <p class="under after">{t.inbox.notTaken(singularOf(unsaved.collection))}</p>
      )}
    </Sheet>
  );
}

/** It loads the files first, which the records then get like any others. */
export function AcceptSheet({entry, first}: Props): VNode {
  const query = useQuery([], (signal) => readFiles(entry, signal));
  const downloads = entry.files?.length ? query.data : new Map();
  return downloads ? (
    <AcceptForm {...{entry, first, downloads}} />
  ) : (
    <Sheet title={t.inbox.acceptTitle(entry.number)}>
      <Loaded query={query}>{() => null}</Loaded>
    </Sheet>
  );
}
