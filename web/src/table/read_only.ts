// SPDX-License-Identifier: Apache-2.0
// Says why the grid does not let the user change a cell.  The contract has the last word.
import {isSealed} from "jotchain/disclosures";
import {sleep} from "jotchain/time";
import type {Row} from "jotchain/types";
import {makeCellDraft} from "../forms/cells";
import {describeNeed, explainFixedColumn} from "../forms/missing_rights";
import {describeRefusal} from "../forms/refusals";
import {findCreate, findUpdate} from "../forms/revisions";
import {nameGenerated} from "../records/actions";
import {findRefusal} from "../records/offers";
import {type Column, isSignOff} from "../registers/columns";
import {showFormula} from "../registers/derived";
import {listFirstStates, mayChange} from "../registers/rights";
import {isComputed, isGivenNumber} from "../registers/served_columns";
import {isSimple, partsOf, typeOfRecord} from "../registers/served_types";
import {showValue} from "../registers/titles";
import {describeCollection, hasDividedUpdate, memberOf} from "../state/descriptions";
import {findFunction, me} from "../state/network";
import {readRecord} from "../state/records";
import {t} from "../texts";
import "../texts/en/grid";
import {lacksOwnKey} from "../widgets/held_keys";

/** The cursor must rest in a row for this long before the node is asked about it. */
const REST_SECONDS = 0.3;

/** Says why the user may not change a column of any record. */
function explainMissingRight(collection: string, {name, label}: Column): string {
  const words = t.grid.readOnly;
  if (describeCollection(collection).key.includes(name)) return words.key;
  if (hasDividedUpdate(collection)) return explainFixedColumn(collection, name);
  const update = findFunction(nameGenerated(collection, "update") ?? "");
  return update ? describeNeed(t.allowed.changing(label), update.roles) : words.byActions;
}

/** Returns "" if the user can type into this column, in a new row or in that of a record. */
export function explainColumn(collection: string, isNew: boolean, column?: Column): string {
  const words = t.grid.readOnly;
  const {key} = describeCollection(collection);
  const name = column?.name ?? "";
  if (isComputed(collection, name) || column?.isDerived)
    return words.computed(showFormula(collection, name));
  if (isGivenNumber(collection, name) && (isNew || key.includes(name))) return words.number;
  const called = isNew ? findCreate(collection) : findUpdate(collection);
  if (!me.value) return words.signIn;
  if (!column) return words.byActions;
  if (!called) return explainMissingRight(collection, column);
  if (lacksOwnKey(called.name)) return t.held.needsOwnKey;
  const draft = makeCellDraft(called, name, undefined);
  if (draft) return isSimple(draft) ? "" : words.needsForm;
  if (key.includes(name)) return words.key;
  if (isSignOff(column)) return words.signOff;
  const first = isNew && listFirstStates(collection).get(name);
  if (first) return t.allowed.firstState(column.label, showValue(column, first));
  const isTaken = partsOf(typeOfRecord(called)).has(name);
  return isTaken && !mayChange(collection, name)
    ? explainFixedColumn(collection, name)
    : words.byActions;
}

/** A value that the user cannot read would be replaced unseen. */
export const explainValue = ({name}: Column, row?: Row<unknown>): string =>
  isSealed(memberOf(row?.value, name)) ? t.grid.readOnly.hidden : "";

/** Asks for the conditions that only the contract knows, such as "only a draft can be changed". */
export async function explainRecord(
  collection: string,
  key: string,
  signal: AbortSignal,
): Promise<string> {
  await sleep(REST_SECONDS, signal);
  const called = findUpdate(collection);
  const row = called && (await readRecord(collection, key, {private: false, signal}));
  const refusal =
    row &&
    (await findRefusal(
      {called, verb: "update", label: ""},
      {collection, key, stored: row.value},
      signal,
    ));
  return refusal ? describeRefusal(refusal) : "";
}
