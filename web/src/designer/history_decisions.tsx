// SPDX-License-Identifier: Apache-2.0
// Asks about each table that forgets its earlier private values although no admin has said so.
import type {JSX} from "preact";
import {listUndecidedTables} from "../state/known_faults";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {type Edits, withEdit} from "./collection_edits";
import {type Option, SelectField} from "./controls";

const VERBS = ["keep_history", "decline_history"] as const;

type Props = {contract: string; edits: Edits; onChange: (edits: Edits) => void};

export function HistoryDecisions({contract, edits, onChange}: Props): JSX.Element | null {
  const tables = listUndecidedTables(contract);
  if (tables.length === 0) return null;
  const words = t.missingHistory;
  const options: Option[] = [
    ["", words.later],
    ...VERBS.map((verb): Option => [verb, words[verb]]),
  ];
  function choose(collection: string, chosen: string): void {
    const verb = VERBS.find((one) => one === chosen);
    onChange(withEdit(edits, `history ${collection}`, verb && {verb, collection}));
  }
  return (
    <section>
      <Note kind="warn" title={words.loss}>
        {words.effect}
      </Note>
      {tables.map((table) => (
        <SelectField
          key={table}
          label={words.of(labelOf(table))}
          value={edits.get(`history ${table}`)?.verb ?? ""}
          options={options}
          onChange={(chosen) => choose(table, chosen)}
        />
      ))}
    </section>
  );
}
