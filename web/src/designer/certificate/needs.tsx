// SPDX-License-Identifier: Apache-2.0
// What a certificate needs before anyone can issue and check it, and whether that is in place.
import type {JSX} from "preact";
import {requestKind} from "../../certificates/declared";
import {readSiteAt} from "../../certificates/site";
import {listEndTables, placeOf} from "../../certificates/status";
import {nameMember, sortedMembers} from "../../members/common";
import {listMembers} from "../../registers/members";
import {findPathEnd} from "../../registers/paths";
import {propertyOf} from "../../registers/properties";
import {takesFiles} from "../../registers/schema";
import {describeCollection, hasPrivate} from "../../state/descriptions";
import {members, status, welcome} from "../../state/network";
import {useQuery} from "../../state/query";
import {t} from "../../texts";
import {formatList, formatTime, labelOf} from "../../texts/format";
import {Note} from "../../ui/basics";
import type {Edit} from "../requests";

const listUsedTables = ({collection, columns = []}: Edit): string[] => [
  ...new Set([collection, ...columns.map((path) => findPathEnd(collection, path).scope.name)]),
];

export const listPrivateTables = (edit: Edit): string[] =>
  [...new Set([...listUsedTables(edit), ...listEndTables(edit.collection, edit.member)])].filter(
    hasPrivate,
  );

function SiteNeed({table}: {table: string}): JSX.Element | null {
  const texts = t.certified;
  const {data} = useQuery([], async (signal) => {
    const kind = await requestKind(table, signal);
    return kind && readSiteAt(placeOf(kind));
  });
  if (data === undefined) return null;
  const {url, published} = data?.value ?? {};
  if (published)
    return (
      <Note kind="good" title={`${texts.site}: ${url}.`}>
        {texts.publishedAt(formatTime(published.time))}
      </Note>
    );
  return (
    <Note kind="warn" title={url ? texts.design.notWritten(url) : texts.noSite}>
      {texts.design.site} {!url && texts.design.addressLater}
    </Note>
  );
}

/** `jotchain site` records each update, by default with the wallet of the node. */
function PublisherNeed({issuers}: {issuers: string[]}): JSX.Element {
  const words = t.certified.design;
  const {wallet} = status.value;
  const roles = members.value.get(wallet)?.roles ?? [];
  if (["publisher", ...issuers].some((role) => roles.includes(role)))
    return <Note kind="good" title={words.nodePublishes} />;
  return (
    <Note kind="warn" title={words.lacksPublisher(nameMember(wallet))}>
      {words.givePublisher}
    </Note>
  );
}

export function Needs({edit}: {edit: Edit}): JSX.Element {
  const words = t.certified.design;
  const issuers = sortedMembers.value
    .filter(({roles, revoked}) => !revoked && edit.roles!.some((role) => roles.includes(role)))
    .map(({id}) => nameMember(id));
  const unread = listPrivateTables(edit).filter(
    (one) => !status.value.private?.reads.includes(one),
  );
  const openFiles = listUsedTables(edit)
    .flatMap((table) => listMembers(table))
    .filter(
      ({scope, name, isPrivate}) =>
        !isPrivate && takesFiles(propertyOf(describeCollection(scope.name).schema, name)),
    );
  return (
    <section>
      <h2>{words.needs}</h2>
      <SiteNeed table={edit.collection} />
      <PublisherNeed issuers={edit.roles!} />
      <Note
        kind={issuers.length > 0 ? "good" : "warn"}
        title={issuers.length > 0 ? words.canIssue(formatList(issuers)) : words.nobodyIssues}
      >
        {words.readers}
      </Note>
      <Note
        kind={unread.length > 0 ? "warn" : "good"}
        title={
          unread.length > 0 ? words.nodeLacks(formatList(unread.map(labelOf))) : words.nodeReads
        }
      />
      {welcome.value?.closed && openFiles.length > 0 && (
        <Note kind="warn" title={words.openFiles(formatList(openFiles.map(({label}) => label)))} />
      )}
    </section>
  );
}
