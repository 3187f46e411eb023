// SPDX-License-Identifier: Apache-2.0
// The name of an author.  For a wallet that is named by its record, it is that record's title.
import {sleep} from "jotchain/time";
import type {VNode} from "preact";
import {type OwnRecord, listPersonalTables, readOwnRecords} from "../registers/own_records";
import {useQuery} from "../state/query";
import {showDirections} from "../texts/format";

type Props = {wallet?: string; name: string};

const wanted = new Set<string>();
let nextRead: Promise<OwnRecord[]> | undefined;

async function readWanted(): Promise<OwnRecord[]> {
  await sleep(0);
  const keys = [...wanted];
  wanted.clear();
  nextRead = undefined;
  return readOwnRecords(keys);
}

/** All lines of a page share one request. */
function readTogether(key: string): Promise<OwnRecord[]> {
  wanted.add(key);
  return (nextRead ??= readWanted());
}

/** Anyone can choose a key as a name, so the record must have the wallet too. */
function RecordTitle({wallet, name}: Props): VNode {
  const {data} = useQuery(listPersonalTables(), () => readTogether(name), [name]);
  const own = data?.find((one) => one.key === name && one.wallet === wallet);
  return <>{own ? showDirections(own.title) : name}</>;
}

export const AuthorName = (props: Props): VNode =>
  props.wallet && listPersonalTables().length > 0 ? <RecordTitle {...props} /> : <>{props.name}</>;
