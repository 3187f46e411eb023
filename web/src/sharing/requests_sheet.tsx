// SPDX-License-Identifier: Apache-2.0
// The dialog that shows how a program reads and writes one table.
import {apiPath, fitsInPath} from "jotchain/transport";
import type {JSX} from "preact";
import {useRef, useState} from "preact/hooks";
import {useQuery} from "../state/query";
import {nodeAddress} from "../state/session";
import {t} from "../texts";
import "../texts/en/sharing";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {CopyField} from "./copy_field";
import {isApiKey, writeCurl} from "./curl";
import {type Examples, makeExamples} from "./examples";

const KEY_CHARACTERS_MAX = 256;

const linkToTable = (...parts: string[]): string => nodeAddress + apiPath("tables", ...parts);

type KeyProps = {
  label: string;
  hint: string;
  error?: string;
  value: string;
  onChange: (value: string) => void;
};

/** With `autocomplete`, the browser would store what is typed. */
const KeyField = ({value, onChange, ...field}: KeyProps): JSX.Element => (
  <Field {...field}>
    {(control) => (
      <input
        {...control}
        value={value}
        maxLength={KEY_CHARACTERS_MAX}
        autocomplete="off"
        spellcheck={false}
        onInput={({currentTarget}) => onChange(currentTarget.value)}
      />
    )}
  </Field>
);

type WritesProps = {table: string; apiKey: string; examples: Examples};

function Writes({
  table,
  apiKey,
  examples: {create, refusal, key, change},
}: WritesProps): JSX.Element {
  const words = t.programs;
  const [changed, setChanged] = useState(key ?? "");
  const url = fitsInPath(changed) ? linkToTable(table, changed) : undefined;
  return (
    <>
      {create && (
        <CopyField
          label={words.create}
          text={writeCurl({url: linkToTable(table), body: create}, apiKey)}
        >
          <p class="hint">{words.isReal}</p>
          {refusal && (
            <Note kind="warn" title={words.adapt}>
              {refusal}
            </Note>
          )}
        </CopyField>
      )}
      {change && (
        <CopyField
          label={words.change}
          text={url && writeCurl({url, method: "PATCH", body: change}, apiKey)}
        >
          <KeyField
            label={words.record}
            hint={words.recordHint}
            value={changed}
            onChange={setChanged}
          />
        </CopyField>
      )}
    </>
  );
}

function RequestsSheet({table}: {table: string}): JSX.Element {
  const words = t.programs;
  const [apiKey, setApiKey] = useState("");
  // The query can run again, but the example must stay the same between two commands.
  const made = useRef<Examples | undefined>(undefined);
  const examples = useQuery([], async () => (made.current ??= await makeExamples(table)));
  const url = linkToTable(table);
  return (
    <Sheet title={`${t.grid.useFromProgram}: ${labelOf(table)}`} onSubmit={() => false}>
      <div class="sharing roomy">
        <p>
          {words.introduction} <a href="#service-accounts">{t.navigation["service-accounts"]}</a>
        </p>
        <KeyField
          label={t.accounts.key}
          hint={words.keyHint}
          error={apiKey && !isApiKey(apiKey) ? words.badKey : ""}
          value={apiKey}
          onChange={(text) => setApiKey(text.trim())}
        />
        <CopyField label={words.read} text={writeCurl({url}, apiKey)} />
        <CopyField label={words.csv} text={writeCurl({url: `${url}?format=csv`}, apiKey)} />
        <Loaded query={examples}>
          {(data) => <Writes table={table} apiKey={apiKey} examples={data} />}
        </Loaded>
        <p class="under">
          {words.spreadsheets}{" "}
          <a href="docs/API.md" target="_blank">
            {t.navigation.documentation}
          </a>
        </p>
      </div>
    </Sheet>
  );
}

export const showRequests = (table: string): void => showDialog(<RequestsSheet table={table} />);
