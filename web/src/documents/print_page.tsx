// SPDX-License-Identifier: Apache-2.0
// Prints documents.  The page has only those that shall be printed, so that the browser's own
// command prints no gap either.
import type {VNode} from "preact";
import {useMemo, useState} from "preact/hooks";
import {SelectField, Tick} from "../designer/controls";
import {showKey} from "../registers/titles";
import {changes} from "../state/change_list";
import {lastWordings} from "../state/documents";
import {linkTo, linkToList, linkToRecord} from "../state/router";
import {t} from "../texts";
import {formatNumber, labelOf} from "../texts/format";
import {Button, Heading, Loading, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import type {Filled, Job} from "./filling";
import {Paper} from "./paper";
import type {SavedWording} from "./store";
import {useDocuments} from "./use_documents";
import {type Wording, parseWording} from "./wording";

const DOCUMENTS_MAX = 2000;

const Incomplete = ({table, all}: {table: string; all: Filled[]}): VNode => (
  <>
    <Note kind="warn" title={t.documents.incomplete(all.length)} />
    <ul class="incomplete" tabIndex={0}>
      {all.map(({key, problems}) => (
        <li key={key}>
          <a href={linkToRecord(table, key)}>
            <bdi>{showKey(table, key)}</bdi>
          </a>{" "}
          {problems.join(", ")}
        </li>
      ))}
    </ul>
  </>
);

const WaitingNote = (): VNode | null =>
  changes.value.some(({state}) => state.value === "waiting") ? (
    <Note kind="warn" title={t.documents.changesWait} />
  ) : null;

function Papers({table, wording, all}: {table: string; wording: Wording; all: Filled[]}): VNode {
  const incomplete = all.filter(({problems}) => problems.length > 0);
  // The user accepts exactly the listed gaps, so a new one ends that consent.
  const gaps = JSON.stringify(incomplete.map(({key, problems}) => [key, problems]));
  const [accepted, setAccepted] = useState("");
  const printed = all.filter(({problems}) => accepted === gaps || problems.length === 0);
  return (
    <>
      <section class="unprinted">
        <WaitingNote />
        {incomplete.length > 0 && (
          <>
            <Incomplete table={table} all={incomplete} />
            <Tick
              label={t.documents.printIncomplete}
              value={accepted === gaps}
              onChange={(isTicked) => setAccepted(isTicked ? gaps : "")}
            />
          </>
        )}
        <div class="buttons">
          <Button class="main" icon="print" disabled={printed.length === 0} onClick={() => print()}>
            {t.documents.print(printed.length)}
          </Button>
          <small>{t.documents.printAdvice}</small>
        </div>
      </section>
      <div class="document-stack">
        {printed.map((filled) => (
          <Paper key={filled.key} {...{wording, filled}} />
        ))}
      </div>
    </>
  );
}

function Documents({wording, job}: {wording: Wording; job: Job}): VNode {
  const query = useDocuments(wording, job);
  if (query.isLoading) return <Loading />;
  return <Loaded query={query}>{(all) => <Papers table={job.table} {...{wording, all}} />}</Loaded>;
}

type Props = Omit<Job, "office"> & {wordings: SavedWording[]};

export function PrintPage({table, keys, only, wordings}: Props): VNode {
  const words = t.documents;
  const [id, setId] = useState(lastWordings.get(table) ?? wordings[0].id);
  const chosen = wordings.find((one) => one.id === id) ?? wordings[0];
  const version = `${chosen.id} ${chosen.revision}`;
  const wording = useMemo(() => parseWording(chosen), [version]);
  function choose(next: string): void {
    lastWordings.set(table, next);
    setId(next);
  }
  return (
    <div class="document-job">
      <div class="unprinted short">
        <Heading title={t.navigation.documents} back={[linkToList(table), labelOf(table)]}>
          <Button href={linkTo("documents", table)}>{words.wordings}</Button>
        </Heading>
        <SelectField
          label={words.template.one}
          value={chosen.id}
          options={wordings.map((one) => [one.id, one.name])}
          onChange={choose}
        />
        {only && <p class="hint">{words.onlyAdded}</p>}
      </div>
      {typeof wording === "string" ? (
        <Note kind="bad" title={words.faults[wording]} />
      ) : keys.length > DOCUMENTS_MAX ? (
        <Note kind="bad" title={words.tooMany(formatNumber(DOCUMENTS_MAX))} />
      ) : (
        <Documents
          key={version}
          wording={wording}
          job={{table, keys, only, office: chosen.office}}
        />
      )}
    </div>
  );
}
