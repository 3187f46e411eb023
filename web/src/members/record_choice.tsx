// SPDX-License-Identifier: Apache-2.0
// The part of a dialog that enters a wallet in the record of its person.
import type {Action} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {describeNeed} from "../forms/missing_rights";
import {needsReason} from "../forms/reason";
import {findUpdate, makeUpdate} from "../forms/revisions";
import {isActiveWallet, mayEnterWallet} from "../records/invite_button";
import {type OwnRecord, listPersonalTables, readOwnRecords} from "../registers/own_records";
import {memberOf, textOf} from "../state/descriptions";
import {describeError} from "../state/errors";
import {singularOf} from "../state/labels";
import {useQuery} from "../state/query";
import {readRecord} from "../state/records";
import {t} from "../texts";
import "../texts/en/own_record";
import {showInvisible} from "../texts/names";
import {Note} from "../ui/basics";
import {nameMember} from "./common";
import {readTableRights} from "./table_rights";

type RecordChoice = {
  field: VNode;
  isLoading: boolean;
  chosen?: OwnRecord;
  /** Returns no action unless a record is chosen. */
  makeActions: (wallet: string) => Promise<Action[]>;
};

async function enterWallet(record: OwnRecord, wallet: string): Promise<Action> {
  const {collection, column, key} = record;
  const stored = (await readRecord(collection, key, {private: false}))?.value;
  const update = findUpdate(collection);
  if (!stored || !update || textOf(memberOf(stored, column)) !== record.wallet)
    throw new Error(t.ownRecord.changed);
  const reason = needsReason(update) ? t.ownRecord.reason : undefined;
  return makeUpdate(update, stored, new Map([[column, wallet]]), {reason});
}

function explainChoice(record: OwnRecord): string {
  if (mayEnterWallet(record))
    return record.wallet ? t.ownRecord.replaces(nameMember(record.wallet)) : t.ownRecord.opens;
  const roles = readTableRights(record.collection)
    .update.filter(({columns}) => !columns || columns.includes(record.column))
    .flatMap((right) => right.roles);
  return describeNeed(t.ownRecord.entering, roles);
}

/** Offers the records with this key.  It ticks one only if it is the only one, and is free. */
export function useRecordChoice(key?: string, collection?: string): RecordChoice {
  const query = useQuery([], async () => (key ? readOwnRecords([key], collection) : []), [
    key,
    collection,
  ]);
  const records = query.data ?? [];
  const [ticked, setTicked] = useState<string>();
  const chosen = records
    .filter(mayEnterWallet)
    .find((one) =>
      ticked === undefined
        ? records.length === 1 && !isActiveWallet(one.wallet)
        : one.collection === ticked,
    );
  const field = (
    <>
      {!!query.error && <Note kind="bad" title={describeError(query.error)} />}
      {records.length > 0 && (
        <fieldset class="roles">
          <legend>{t.ownRecord.legend}</legend>
          {records.map((one) => (
            <label class="tickbox" key={one.collection}>
              <input
                type="checkbox"
                checked={one === chosen}
                disabled={!mayEnterWallet(one)}
                onChange={() => setTicked(one === chosen ? "" : one.collection)}
              />
              <span>
                {singularOf(one.collection)}: <bdi>{showInvisible(one.title)}</bdi>{" "}
                <small>{explainChoice(one)}</small>
              </span>
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
  return {
    field,
    chosen,
    isLoading: query.isLoading && !!key && listPersonalTables().length > 0,
    makeActions: async (wallet) => (chosen ? [await enterWallet(chosen, wallet)] : []),
  };
}
