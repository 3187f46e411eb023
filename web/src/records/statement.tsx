// SPDX-License-Identifier: Apache-2.0
// The button and the form with which a user makes a statement for an inspector.
import type {VNode} from "preact";
import {useEffect, useId, useState} from "preact/hooks";
import {listDerivedLabels} from "../registers/derived";
import {listCollections} from "../state/collections";
import {describeCollection, hasPrivate} from "../state/descriptions";
import {me, network, organisations} from "../state/network";
import {walletId} from "../state/session";
import {language, t} from "../texts";
import "../texts/en/statement";
import {formatList, formatNumber} from "../texts/format";
import {Button, Copyable, Facts, Note, downloadFile} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {DayField, ZoneField, findOffset, nameZone, readDay} from "./days";
import {type Order, type Summary, requestStatement} from "./statement_request";

const FIRST_PROTOCOL = 3;
const TABLES_MAX = 64;

type ChoiceProps = {name: string; label: string; hint: string; isTicked: boolean};

function Choice({name, label, hint, isTicked}: ChoiceProps): VNode {
  const id = useId();
  return (
    <>
      <label class="tickbox">
        <input type="checkbox" name={name} defaultChecked={isTicked} aria-describedby={id} />
        {label}
      </label>
      <p class="field hint" id={id}>
        {hint}
      </p>
    </>
  );
}

function OwnerField(): VNode {
  return (
    <Field label={t.statement.owner} hint={t.statement.ownerHint}>
      {(control) => (
        <select {...control} name="owner">
          <option value="">{t.statement.allOwners}</option>
          {[...organisations.value].map(([id, {name}]) => (
            <option value={id} selected={id === me.peek()?.organisation}>
              {name}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

function readOrder(
  form: HTMLFormElement,
  collections: string[],
  at?: string,
  from?: string,
): Order {
  const data = new FormData(form);
  const owner = String(data.get("owner") ?? "") || undefined;
  if (at && from && from > at) throw new Error(t.statement.lateBeginning);
  return {
    collections,
    at,
    from,
    utc_offset: findOffset(at),
    owner,
    all_owners: !owner,
    private: data.has("private"),
    files: data.has("files"),
    language: language.value,
  };
}

/** Returns a text such as `2027-03-31 23:59:59 UTC+02:00`, as the workbook has it. */
function writeTime(time: number, offset: number): string {
  const local = new Date((time + offset * 60) * 1000).toJSON();
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${nameZone(offset)}`;
}

function SavedSheet({name, summary}: {name: string; summary: Summary}): VNode {
  const words = t.statement;
  const given = (count: number, withheld: number): string =>
    words.given(formatNumber(count), formatNumber(withheld));
  return (
    <Sheet title={words.title}>
      <Note kind="good" title={words.saved(name)} />
      {summary.at - summary.complete > 1 && <Note kind="warn" title={words.incomplete} />}
      <Facts
        rows={[
          [words.complete, writeTime(summary.complete, summary.utc_offset)],
          [words.rows, formatNumber(summary.rows)],
          [words.changes, formatNumber(summary.changes)],
          [words.privateValues, given(summary.disclosed, summary.withheld)],
          [
            words.removedValues,
            words.removed(formatNumber(summary.erased), formatNumber(summary.expired)),
          ],
          [words.attachedFiles, given(summary.files, summary.missing_files)],
        ]}
      />
      <p>{words.howToCheck}</p>
      <Copyable text={network.value.id} />
    </Sheet>
  );
}

/** With `isArchive`, it proposes all tables, their private values and their files. */
type SheetProps = {collection: string; isArchive?: boolean};

function StatementSheet({collection, isArchive = false}: SheetProps): VNode {
  const words = t.statement;
  const [chosen, setChosen] = useState(
    isArchive ? listCollections().map(({name}) => name) : [collection],
  );
  const [days, setDays] = useState({at: "", from: ""});
  const [faults, setFaults] = useState({at: "", from: ""});
  const [isMaking, setMaking] = useState(false);
  const [closing] = useState(() => new AbortController());
  useEffect(() => () => closing.abort(), []);
  const others = listCollections().filter(({name}) => name !== collection);
  const derived = formatList(chosen.flatMap(listDerivedLabels));
  const toggle = (name: string): void =>
    setChosen(chosen.includes(name) ? chosen.filter((one) => one !== name) : [...chosen, name]);
  async function make(form: HTMLFormElement): Promise<boolean> {
    const [at, from] = (["at", "from"] as const).map((name): ReturnType<typeof readDay> =>
      days[name].trim() ? readDay(days[name], words[name]) : {fault: ""},
    );
    setFaults({at: at.fault, from: from.fault});
    if (at.fault || from.fault) return false;
    if (chosen.length > TABLES_MAX) throw new Error(words.tooManyTables(TABLES_MAX));
    const order = readOrder(form, chosen, at.day, from.day);
    setMaking(true);
    const {file, summary} = await requestStatement(order, closing.signal).finally(() =>
      setMaking(false),
    );
    const name = `${collection}-${writeTime(summary.at, summary.utc_offset).slice(0, 10)}.zip`;
    downloadFile(name, file);
    showDialog(<SavedSheet name={name} summary={summary} />);
    return true;
  }
  return (
    <Sheet title={words.title} action={words.make} onSubmit={make}>
      <div role="status">{isMaking && <p>{words.making}</p>}</div>
      <p class="field">{words.about}</p>
      {derived && <p class="field hint">{t.formula.notStated(derived)}</p>}
      {(["at", "from"] as const).map((name) => (
        <DayField
          key={name}
          label={words[name]}
          text={days[name]}
          error={faults[name]}
          onChange={(text) => setDays({...days, [name]: text})}
        />
      ))}
      <p class="field hint">{words.daysHint}</p>
      <ZoneField />
      {others.length > 0 && (
        <fieldset class="values">
          <legend>{words.collections}</legend>
          {others.map(({name, label}) => (
            <label class="tickbox" key={name}>
              <input
                type="checkbox"
                checked={chosen.includes(name)}
                onChange={() => toggle(name)}
              />
              {label}
            </label>
          ))}
        </fieldset>
      )}
      {chosen.some((name) => describeCollection(name).owned) && <OwnerField />}
      {chosen.some(hasPrivate) && (
        <Choice
          name="private"
          label={words.private}
          hint={words.privateHint}
          isTicked={isArchive}
        />
      )}
      <Choice name="files" label={words.files} hint={words.filesHint} isTicked={isArchive} />
    </Sheet>
  );
}

/** Offers an organisation that leaves a statement of all that it may read. */
export function ArchiveOffer(): VNode | null {
  const first = listCollections().at(0);
  if (!first || network.value.protocol_version < FIRST_PROTOCOL) return null;
  const show = (): void => showDialog(<StatementSheet collection={first.name} isArchive />);
  return (
    <Note
      kind="warn"
      title={t.statement.exportFirst}
      buttons={<Button onClick={show}>{t.statement.export}…</Button>}
    >
      {t.statement.exportAdvice}
    </Note>
  );
}

export function StatementButton({collection}: {collection: string}): VNode | null {
  if (!walletId.value || network.value.protocol_version < FIRST_PROTOCOL) return null;
  return (
    <Button
      class="wide"
      icon="paper"
      onClick={() => showDialog(<StatementSheet collection={collection} />)}
    >
      {t.statement.button}
    </Button>
  );
}
