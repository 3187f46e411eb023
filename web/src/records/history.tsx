// SPDX-License-Identifier: Apache-2.0
// Who has changed a record, how and when.
import {isSealed} from "jotchain";
import type {Version} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useState} from "preact/hooks";
import {isEmptyList} from "../registers/arguments";
import {isForPeople, isTechnical, listColumns} from "../registers/columns";
import {nameStepBetween} from "../registers/rights";
import {
  findLineage, joinColumns, listConverted, listStoredDefaults, withoutNumber,
} from "../registers/served_columns";
import {type Titles, readTitles} from "../registers/titles";
import {
  describeAction, describeCollection, hasHistory, hasPrivate, memberOf,
} from "../state/descriptions";
import {network, showWalletName} from "../state/network";
import {useQuery} from "../state/query";
import {listVersions} from "../state/records";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/register";
import {formatDay, formatNumber, formatTime} from "../texts/format";
import {Avatar, Button} from "../ui/basics";
import {SignedByNode} from "../widgets/held_keys";
import {Loaded} from "../widgets/loaded";
import {Affiliation, HeightBadge} from "../widgets/values";
import {AuthorName} from "./author_name";
import {Reasons, nameActions} from "./authorship";
import {
  type Difference, DifferencesInWords, findDifferences, isContent, isSame,
} from "./differences";
import {VersionNotes} from "./findings";

const PAGE_SIZE = 20;

type VersionOptions = {private?: boolean; isLast?: (version: Version<unknown>) => boolean};

/** Returns the newest `count` versions, the newest first.  `isLast` can end them earlier. */
export async function readVersions(
  collection: string, key: string, count = Infinity, {isLast, ...options}: VersionOptions = {},
) {
  const versions: Version<unknown>[] = [];
  let after: string | undefined;
  do {
    const limit = Math.min(100, count - versions.length);
    const page = await listVersions(collection, key, {...options, limit, after});
    const last = isLast ? page.versions.findIndex(isLast) : -1;
    if (last >= 0) return [...versions, ...page.versions.slice(0, last + 1)];
    versions.push(...page.versions);
    after = page.next;
  } while (after && versions.length < count);
  return versions;
}

function usePrivateColumns(collection: string) {
  const {data} = useQuery([collection], () => client.collections());
  const members = data?.find(({name}) => name === collection)?.members ?? [];
  return members.filter((member) => member.private).map(({name}) => name);
}

/** The day on which nodes delete a private value that was replaced at this time. */
export const deletionDay = (time: number) =>
  formatDay(time + network.value.params.private_keep_seconds);

/**
 * Compares two stored versions.  The first change under a new version of the contract also renames,
 * drops and fills members.  That is not the work of its author, so it is left out.
 */
export function compareVersions(collection: string, older: unknown, newer: unknown): Difference[] {
  const {removed} = describeCollection(collection);
  const defaults = new Map(listStoredDefaults(collection));
  const isByContract = ({name, before, after}: Difference) => removed.includes(name)
    ? after === undefined : before === undefined && isSame(after, defaults.get(name));
  // A private value that was emptied is `[]`, until the contract drops its member.
  const staysEmpty = ({before, after}: Difference) => isEmptyList(before) && after === undefined;
  const findFormerName = (name: string) => findLineage(collection, name)?.former_names
    .filter((former) => memberOf(newer, former) !== undefined)
    .map((former) => withoutNumber(collection, former)).at(0);
  const [from, to] = [older, newer].map((value) => joinColumns(collection, value));
  const converted = listConverted(collection, older, newer);
  return findDifferences(from, to, listColumns(collection), converted)
    .filter((one) => isContent(one) && !isByContract(one) && !staysEmpty(one))
    .map((one) => ({...one, formerName: findFormerName(one.name)}));
}

type EntryProps = {
  collection: string; version: Version<unknown>; older: unknown; privateNames: string[];
  titles: Titles; hasDetails: boolean; children: Children;
};

function Entry({collection, version, older, privateNames, titles, hasDetails, children}: EntryProps) {
  const {name, value, iat, height, actions = []} = version;
  const author = showWalletName(name ?? t.records.theNetwork);
  const differences = compareVersions(collection, older, value);
  const isErasure = actions.some((action) => describeAction(action.name)?.verb === "erase");
  const isKept = hasHistory(collection) && !isErasure;
  const hasOldSecret = !isKept && differences.some(({name, column, before}) =>
    (column.isPrivate || privateNames.includes(name)) &&
    before !== undefined && !isSealed(before) && !isEmptyList(before));
  // A conversion to a public status looks like a step from the first state.
  const isStep = actions.length === 1 && describeAction(actions[0].name)?.verb === "update" &&
    differences.length === 1 && memberOf(older, differences[0].name) !== undefined;
  const label = isStep && nameStepBetween(collection, older, value) || nameActions(version);
  const shown = differences.filter(({column}) => hasDetails || (isForPeople(column) && !isTechnical(column)));
  const words = value === undefined ? t.records.deletedRecord
    : older === undefined ? t.records.added
    : shown.length ? <DifferencesInWords differences={shown} titles={titles}/>
    : differences.length ? t.register.changedTechnical
    : isErasure ? t.register.erasedEarlier : t.records.savedAgain;
  return <li>
    <Avatar name={author}/>
    <div>
      {version.from_snapshot ? <p>{t.records.fromSnapshot}</p>
        : <p><b><bdi><AuthorName name={author} wallet={version.wallet}/></bdi></b>
          <Affiliation id={version.organisation}/>
          <SignedByNode held={version.held} name={version.name}/> {words}</p>}
      <Reasons version={version}/>
      <p class="under">
        {actions.length > 0 && <><b class="action">{label}</b>{" · "}</>}
        {formatTime(iat)}
        {hasDetails && <>{" · "}
          <a href={linkTo("network", "block", height)}>{t.records.block(formatNumber(height))}</a></>}
        {" "}<HeightBadge height={height}/>
      </p>
      {hasOldSecret && <p class="under">{t.records.oldValueUntil(deletionDay(iat))}</p>}
      <VersionNotes collection={collection} version={version}/>
      {children}
    </div>
  </li>;
}

type HistoryProps = {
  collection: string; id: string;
  /** Returns a button for each version but the newest. */
  offer?: (version: Version<unknown>) => Children;
};

export function History({collection, id, offer}: HistoryProps) {
  const [count, setCount] = useState(PAGE_SIZE);
  // The last entry needs one more version to compare with.
  const query = useQuery([collection], async (signal) => {
    const versions = await readVersions(collection, id, count + 1);
    const records = versions.map(({value}) => joinColumns(collection, value));
    return {versions, titles: await readTitles(listColumns(collection), records, {signal})};
  }, [id, count]);
  const [hasDetails, setDetails] = useState(false);
  const privateNames = usePrivateColumns(collection);
  const years = describeCollection(collection).history_years;
  return <section>
    <div class="between">
      <h2>{t.records.history}</h2>
      <button type="button" class="quiet unprinted" aria-pressed={hasDetails} onClick={() => setDetails(!hasDetails)}>
        {t.register.details}
      </button>
    </div>
    {years !== undefined && hasPrivate(collection) &&
      <p class="under">{t.register.valuesStay(years)}</p>}
    <Loaded query={query}>{({versions, titles}) => <>
      <ol class="history">{versions.slice(0, count).map((version, index) =>
        <Entry key={`${version.height} ${version.transaction}`}
          {...{collection, version, privateNames, titles, hasDetails}}
          older={versions[index + 1]?.value}>{index > 0 && offer?.(version)}</Entry>)}
      </ol>
      {versions.length > count &&
        <>
          <Button onClick={() => setCount(2 * count)}>{t.records.older}</Button>
          <p class="under printed">{t.register.olderNotPrinted}</p>
        </>}
    </>}</Loaded>
  </section>;
}
