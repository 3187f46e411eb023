// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {type Member, findMember, isRevision, isSignOff} from "../registers/members";
import {scopeOfCollection} from "../registers/scope";
import type {Titles} from "../registers/titles";
import {t} from "../texts";
import "../texts/en_forms";
import {Facts, Icon} from "../ui/basics";
import {membersOf} from "./differences";
import {type Signatures, UnsignedMark} from "./findings";
import {FullValue} from "./member_value";

type Props = {
  collection: string;
  members: Member[];
  value?: unknown;
  titles?: Titles;
  signatures?: Signatures;
  /** These members are `[]`, but were not erased. */
  emptied?: string[];
  /** Selects the members.  By default, only the revision and the sign-offs are left out. */
  shows?: (member: Member) => boolean;
};

const isOrdinary = (member: Member): boolean => !isRevision(member) && !isSignOff(member);

/** The members of a record.  A declared member also has its line while it is empty. */
export function MemberFacts(props: Props): VNode {
  const {collection, members, value, titles, shows = isOrdinary} = props;
  const scope = scopeOfCollection(collection);
  const values = membersOf(value);
  for (const name of props.emptied ?? []) values.delete(name);
  const names = new Set([...members.map(({name}) => name), ...values.keys()]);
  const shown = [...names]
    .filter((name) => scope.isDescribed || values.has(name))
    .map((name) => findMember(members, scope, [name]))
    .filter(shows);
  const lock = (
    <span role="img" aria-label={t.forms.private}>
      <Icon name="lock" />
    </span>
  );
  return (
    <Facts
      class="members"
      rows={shown.map((member) => [
        <>
          {member.label}
          {member.isPrivate && lock}
        </>,
        <>
          {values.has(member.name) ? (
            <FullValue member={member} value={values.get(member.name)} titles={titles} />
          ) : (
            <span class="under">{t.records.empty}</span>
          )}
          <UnsignedMark name={member.name} signatures={props.signatures} />
        </>,
      ])}
    />
  );
}
