// SPDX-License-Identifier: Apache-2.0
import type {CellStates} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {isConcealed} from "../registers/concealed";
import {showFormula} from "../registers/derived";
import {type Member, findMember, isRevision, isSignOff} from "../registers/members";
import {hintIn, scopeOfCollection} from "../registers/scope";
import type {Titles} from "../registers/titles";
import {applyStates} from "../state/cells";
import {entriesOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en_columns";
import "../texts/en_forms";
import "../texts/en_register";
import {Button, Facts, Icon} from "../ui/basics";
import {membersOf} from "./differences";
import {type Signatures, UnsignedMark} from "./findings";
import {FullValue} from "./member_value";

type Props = CellStates & {
  collection: string;
  members: Member[];
  value?: unknown;
  /** The results of the derived columns.  Without it, they have no lines. */
  derived?: unknown;
  titles?: Titles;
  signatures?: Signatures;
  /** Selects the members.  By default, it leaves out the revision, sign-offs and concealed ones. */
  shows?: (member: Member) => boolean;
};

const isOrdinary = (member: Member): boolean =>
  !isRevision(member) && !isSignOff(member) && !isConcealed(member);

/** What the author of the contract says about a table or a column. */
export const Comment = ({text}: {text: string}): VNode | null =>
  text ? (
    <p class="under comment">
      <bdi>{text}</bdi>
    </p>
  ) : null;

/** The members of a record.  A declared member also has its line while it is empty. */
export function MemberFacts(props: Props): VNode {
  const {collection, members, value, titles, shows = isOrdinary} = props;
  const [showsFormulas, setShowsFormulas] = useState(false);
  const scope = scopeOfCollection(collection);
  const values = membersOf(applyStates(value, props));
  for (const [name, result] of entriesOf(props.derived))
    if (result !== null) values.set(name, result);
  const names = new Set([...members.map(({name}) => name), ...values.keys()]);
  const shown = [...names]
    .filter((name) => scope.isDescribed || values.has(name))
    .map((name) => findMember(members, scope, [name]))
    .filter((member) => shows(member) && (!member.isDerived || props.derived));
  const lock = (
    <span role="img" aria-label={t.forms.private}>
      <Icon name="lock" />
    </span>
  );
  return (
    <>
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
            ) : props.missing?.[member.name] === "not_converted" ? (
              <span class="sealed">{t.formula.marks.not_converted}</span>
            ) : (
              <span class="under">{t.records.empty}</span>
            )}
            {showsFormulas && member.isDerived && (
              <small class="under formula unprinted">
                = {showFormula(collection, member.name)}
              </small>
            )}
            <UnsignedMark name={member.name} signatures={props.signatures} />
            {values.has(member.name) && <Comment text={hintIn(scope, member.path)} />}
          </>,
        ])}
      />
      {shown.some(({isDerived}) => isDerived) && (
        <Button
          class="quiet unprinted"
          icon="function"
          onClick={() => setShowsFormulas(!showsFormulas)}
        >
          {showsFormulas ? t.register.hideFormulas : t.register.showFormulas}
        </Button>
      )}
    </>
  );
}
