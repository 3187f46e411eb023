// SPDX-License-Identifier: Apache-2.0
// Who has changed a record, how and when.
import {isSealed} from "jotchain";
import type {Version} from "jotchain/types";
import {useState} from "preact/hooks";
import {isEmptyList} from "../forms/schema";
import {network} from "../state/network";
import {useQuery} from "../state/query";
import {listVersions} from "../state/records";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatDay, formatNumber, formatTime} from "../texts/format";
import {Avatar, Button, Loaded} from "../ui/basics";
import {Affiliation, HeightBadge} from "../ui/values";
import {DifferencesInWords, findDifferences, isContent} from "./differences";

const PAGE_SIZE = 20;

/** Returns the newest `count` versions, the newest first. */
export async function readVersions(collection: string, key: string, count = Infinity) {
  const versions: Version<unknown>[] = [];
  let after: string | undefined;
  do {
    const limit = Math.min(100, count - versions.length);
    const page = await listVersions(collection, key, {limit, after});
    versions.push(...page.versions);
    after = page.next;
  } while (after && versions.length < count);
  return versions;
}

export function usePrivateMembers(collection: string) {
  const {data} = useQuery([collection], () => client.collections());
  const members = data?.find(({name}) => name === collection)?.members ?? [];
  return members.filter((member) => member.private).map(({name}) => name);
}

/** The day on which nodes delete a private value that was replaced at this time. */
export const deletionDay = (time: number) =>
  formatDay(time + network.value.params.private_keep_seconds);

type EntryProps = {version: Version<unknown>; older: unknown; privateNames: string[]};

function Entry({version, older, privateNames}: EntryProps) {
  const {name, value, iat, height} = version;
  const author = name ?? t.records.theNetwork;
  const differences = findDifferences(older, value).filter(isContent);
  const hasOldSecret = differences.some(({name, before}) => privateNames.includes(name) &&
    before !== undefined && !isSealed(before) && !isEmptyList(before));
  const words = value === undefined ? t.records.deletedRecord
    : older === undefined ? t.records.added
    : differences.length ? <DifferencesInWords differences={differences}/> : t.records.savedAgain;
  return <li>
    <Avatar name={author}/>
    <div>
      {version.from_snapshot ? <p>{t.records.fromSnapshot}</p>
        : <p><b><bdi>{author}</bdi></b><Affiliation id={version.organisation}/> {words}</p>}
      <p class="under">
        {formatTime(iat)}{" · "}
        <a href={linkTo("network", "block", height)}>{t.records.block(formatNumber(height))}</a>
        {" "}<HeightBadge height={height}/>
      </p>
      {hasOldSecret && <p class="under">{t.records.oldValueUntil(deletionDay(iat))}</p>}
    </div>
  </li>;
}

export function History({collection, id}: {collection: string; id: string}) {
  const [count, setCount] = useState(PAGE_SIZE);
  // The last entry needs one more version to compare with.
  const query = useQuery([collection], () => readVersions(collection, id, count + 1), [id, count]);
  const privateNames = usePrivateMembers(collection);
  return <section>
    <h2>{t.records.history}</h2>
    <Loaded query={query}>{(versions) => <>
      <ol class="history">{versions.slice(0, count).map((version, index) =>
        <Entry version={version} older={versions[index + 1]?.value} privateNames={privateNames}/>)}
      </ol>
      {versions.length > count &&
        <Button onClick={() => setCount(2 * count)}>{t.records.older}</Button>}
    </>}</Loaded>
  </section>;
}
