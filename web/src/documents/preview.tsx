// SPDX-License-Identifier: Apache-2.0
// A wording with a real record, beside the editor.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {RecordPicker} from "../forms/pickers";
import {findKeys} from "../state/keys";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {readsSomeRows} from "../state/rights";
import {t} from "../texts";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Loaded} from "../widgets/loaded";
import type {Filled} from "./filling";
import {ownOffice} from "./office_records";
import {Paper} from "./paper";
import {useDocuments} from "./use_documents";
import type {Wording} from "./wording";

const NO_RECORD: Filled = {key: "", contents: new Map(), problems: []};

/** Returns the typed key if it exists, or else the first one of the user's list, if there is any. */
async function findSample(table: string, typed: string, signal: AbortSignal): Promise<string[]> {
  const matches = await findKeys([typed], signal);
  if (matches.some((one) => one.collection === table && one.key === typed && one.exists))
    return [typed];
  const options = {limit: 1, private: readsSomeRows(table), linked: undefined, signal};
  return (await listRecords(table, options)).records.map(({key}) => key);
}

export function Preview({table, wording}: {table: string; wording: Wording}): VNode {
  const [typed, setTyped] = useState("");
  const {data: keys = []} = useQuery([], (signal) => findSample(table, typed, signal), [typed]);
  const query = useDocuments(wording, {table, keys, office: ownOffice()});
  return (
    <>
      <Field label={t.documents.sample}>
        {(control) => (
          <RecordPicker
            control={control}
            collection={table}
            value={typed}
            onChange={setTyped}
            isCertain
          />
        )}
      </Field>
      <Loaded query={query}>
        {([filled = NO_RECORD]) => (
          <>
            {filled.problems.length > 0 && (
              <Note kind="warn" title={t.documents.missingHere}>
                {filled.problems.join(", ")}
              </Note>
            )}
            <div class="document-stack">
              <Paper {...{wording, filled}} />
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
