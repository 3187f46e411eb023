// SPDX-License-Identifier: Apache-2.0
// What a certificate needs before anyone can issue and check it, and whether that is in place.
import type {JSX} from "preact";
import {listEndTables} from "../../certificates/status";
import {nameMember, sortedMembers} from "../../members/common";
import {listColumns} from "../../registers/columns";
import {findPathEnd} from "../../registers/paths";
import {findCertificateKind} from "../../state/certificates";
import {hasPrivate} from "../../state/descriptions";
import {status, welcome} from "../../state/network";
import {t} from "../../texts";
import {formatList, labelOf} from "../../texts/format";
import {Note} from "../../ui/basics";
import type {Edit} from "../requests";

const listUsedTables = ({collection, columns = []}: Edit): string[] => [
  ...new Set([collection, ...columns.map((path) => findPathEnd(collection, path).scope.name)]),
];

export const listPrivateTables = (edit: Edit): string[] =>
  [...new Set([...listUsedTables(edit), ...listEndTables(edit.collection, edit.member)])].filter(
    hasPrivate,
  );

export function Needs({edit}: {edit: Edit}): JSX.Element {
  const words = t.certified.design;
  const issuers = sortedMembers.value
    .filter(({roles, revoked}) => !revoked && edit.roles!.some((role) => roles.includes(role)))
    .map(({id}) => nameMember(id));
  const unread = listPrivateTables(edit).filter(
    (one) => !status.value.private?.reads.includes(one),
  );
  const openFiles = listUsedTables(edit)
    .flatMap((table) => listColumns(table))
    .filter(({declared, isPrivate}) => !isPrivate && declared.kind === "file");
  return (
    <section>
      <details>
        <summary>{words.needs}</summary>
        {!findCertificateKind(edit.collection) && <p>{words.site}</p>}
        <p>
          {issuers.length > 0 && words.canIssue(formatList(issuers))} {words.readers}
        </p>
      </details>
      {issuers.length === 0 && <Note kind="warn" title={words.nobodyIssues} />}
      {unread.length > 0 && (
        <Note kind="warn" title={words.nodeLacks(formatList(unread.map(labelOf)))} />
      )}
      {welcome.value?.closed && openFiles.length > 0 && (
        <Note kind="warn" title={words.openFiles(formatList(openFiles.map(({label}) => label)))} />
      )}
    </section>
  );
}
