// SPDX-License-Identifier: Apache-2.0
// Shows what a row changes in one member, in the words that the page of the record has.
import {findDigests} from "jotchain/disclosures";
import type {JSX} from "preact";
import {MemberValue} from "../records/member_value";
import {findMember, listMembers} from "../registers/members";
import {labelIn, scopeOf} from "../registers/scope";
import {readTitles} from "../registers/titles";
import {useQuery} from "../state/query";
import {t} from "../texts";
import type {Difference} from "./preview";
import type {Source} from "./source";

type Props = Difference & {source: Source};

export function MemberChange({source, member: name, before, after}: Props): JSX.Element {
  const scope = scopeOf(source.target);
  const path = [name || "value"];
  const member = findMember(scope.verb ? listMembers(scope.name) : [], scope, path);
  const records = [{[name]: before}, {[name]: after}];
  const {data: titles} = useQuery(
    [],
    (signal) => readTitles(scope.verb ? [member] : [], records, {signal}),
    records,
  );
  const show = (value: unknown): JSX.Element => (
    <MemberValue member={member} value={value} titles={titles} isPlain />
  );
  return (
    <p class="hint">
      {labelIn(scope, path)}:{" "}
      {findDigests(before).length > 0 ? `(${t.import.notComparable})` : <del>{show(before)}</del>}{" "}
      <ins>{after === undefined ? t.import.removed : show(after)}</ins>
    </p>
  );
}
