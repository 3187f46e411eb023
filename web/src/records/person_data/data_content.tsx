// SPDX-License-Identifier: Apache-2.0
// What the page with all data about a person, its erasure and its export say alike.
import type {CellStates, Collection} from "jotchain/types";
import type {VNode} from "preact";
import {isAuthor} from "../../registers/arguments";
import {type Column, isRevision, listColumns} from "../../registers/columns";
import {scopeOfCollection} from "../../registers/scope";
import {makeTitle} from "../../registers/titles";
import {applyStates} from "../../state/cells";
import {isOfCertificate} from "../../state/certificates";
import {isDeclared} from "../../state/descriptions";
import {hasInbox} from "../../state/inbox";
import {isTranscriptTable} from "../../state/network";
import {t} from "../../texts";
import "../../texts/en/forms";
import "../../texts/en/inbox";
import {formatNumber} from "../../texts/format";
import {listParts} from "../column_value";
import {membersOf} from "../differences";
import type {ReferenceSearch, Referrer} from "../references";

/** Its `link` is the key to the published certificate. */
const CERTIFICATE_MEMBERS = ["record", "members", "state", "expires"];
/** The other members contain whole files. */
const TRANSCRIPT_MEMBERS = ["courses", "shows", "state"];

export function listShown(
  {collection, value, ...states}: CellStates & {collection: string; value: unknown},
  collections: Collection[],
): (Column & {value: unknown})[] {
  const scope = scopeOfCollection(collection);
  const only = isOfCertificate(collection)
    ? CERTIFICATE_MEMBERS
    : isTranscriptTable(collection)
      ? TRANSCRIPT_MEMBERS
      : undefined;
  const values = membersOf(applyStates(value, states));
  const columns = listColumns(collection, collections);
  return listParts({parts: columns, scope, path: []}, Object.fromEntries(values))
    .filter((column) =>
      only
        ? only.includes(column.name)
        : scope.isDescribed
          ? !isRevision(column)
          : !isAuthor(column.name),
    )
    .map((column) => Object.assign(column, {value: values.get(column.name)}));
}

export function nameWithTitle({collection, key, value}: Referrer): string {
  const title = isDeclared(collection) ? makeTitle(collection, key, value) : key;
  return title.includes(key) ? title : `${title} ${key}`;
}

export const Remarks = ({record: {isDeleted, doubt}}: {record: Referrer}): VNode => (
  <>
    {isDeleted && <small> {t.records.deletedMark}</small>}
    {doubt && (
      <small>
        {" "}
        <b>{t.records.doubts[doubt]}</b>
      </small>
    )}
  </>
);

/** No reference leads to an entry, so neither the search nor an erasure reaches it. */
export const InboxReminder = (): VNode | null =>
  hasInbox() ? (
    <p>
      {t.inbox.notIncluded}{" "}
      <span class="unprinted">
        {t.inbox.eraseByRejecting} <a href="#inbox">{t.inbox.search}</a>
      </span>
    </p>
  ) : null;

/** Says where this search has ended early. */
export const listGaps = ({isCut, limit, lacksHistory}: ReferenceSearch): string[] => [
  ...(isCut ? [t.records.searchCut(formatNumber(limit))] : []),
  ...(lacksHistory ? [t.records.lacksHistory] : []),
];
