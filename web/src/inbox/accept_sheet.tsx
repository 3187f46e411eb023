// SPDX-License-Identifier: Apache-2.0
// The form for a new record, filled with the values of an entry.
import {hasStatus} from "jotchain/errors";
import type {Action, LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {Call, CallFields} from "../forms/call";
import {warnOfLeftOut} from "../forms/left_out";
import {listMembers} from "../registers/members";
import {save, waitUntil} from "../state/changes";
import {notify} from "../state/events";
import {navigate} from "../state/router";
import {t} from "../texts";
import {showDirections} from "../texts/format";
import {Note} from "../ui/basics";
import {Sheet} from "../widgets/sheet";
import {type Entry, listFilled, readEntry} from "./entries";
import {Publicity} from "./publicity";

/** Shows the values that no field can take. */
export function Unplaced(props: Pick<Entry, "collection" | "values">): VNode | null {
  const members = listFilled(props);
  return members.length === 0 ? null : (
    <Note kind="warn" title={t.inbox.unplaced}>
      {members.map(({name, label}) => (
        <span key={name}>
          <br />
          {label}: <bdi>{showDirections(String(props.values[name]))}</bdi>
        </span>
      ))}
    </Note>
  );
}

/** Adds the answers that the dialog has no field for, or that their field has dropped. */
function findUnplaced({values, unplaced}: Entry, {draft}: Call): Entry["values"] {
  const lost = Object.entries(values).filter(([name]) => {
    const field = draft.find(["record", name]);
    return !field?.isAsked || field.value === undefined;
  });
  return {...unplaced, ...Object.fromEntries(lost)};
}

async function explainConflict(error: unknown, number: string): Promise<never> {
  if (!hasStatus(error, 409)) throw error;
  const entry = await readEntry(number);
  notify([":inbox"]);
  if (entry && !entry.claimed) throw error;
  throw new Error(`${t.inbox.notSaved} ${entry ? t.inbox.acceptedFirst : t.inbox.gone}`);
}

export function AcceptSheet({entry, called}: {entry: Entry; called: LedgerFunction}): VNode {
  const {collection, mark, number} = entry;
  const [call] = useState(() => new Call(called, {record: entry.values}));
  const [unplaced] = useState(() => findUnplaced(entry, call));
  async function accept(action: Action): Promise<void> {
    const change = await save(action, {...call.describe(), mark}, [called]).catch(
      (error: unknown) => explainConflict(error, number),
    );
    void warnOfLeftOut(collection, change);
    void waitUntil(() => !change.isOpen || change.state.value === "alone").then(() =>
      notify([":inbox"]),
    );
    navigate("#inbox");
  }
  const filled = listMembers(collection).filter(({name}) => {
    const field = call.draft.find(["record", name]);
    return field?.isAsked && (!field.isOptional || field.text.value !== "");
  });
  return (
    <Sheet
      title={t.inbox.acceptTitle(number)}
      action={t.inbox.accept}
      onSubmit={() => call.submit(accept)}
    >
      <Unplaced collection={collection} values={unplaced} />
      <Publicity filled={filled} />
      <CallFields call={call} />
    </Sheet>
  );
}
