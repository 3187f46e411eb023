// SPDX-License-Identifier: Apache-2.0
// Shows the value of a member as its type asks for.
import {isSealed} from "jotchain/disclosures";
import {isObject} from "jotchain/encoding";
import {isFile} from "jotchain/file_values";
import type {VNode} from "preact";
import {FileName} from "../files/file_name";
import {FileCard, FileLink} from "../files/file_value";
import {findMark} from "../registers/derived_values";
import {type Member, findMember} from "../registers/members";
import {colourChoice} from "../registers/scope";
import {type Titles, showValue} from "../registers/titles";
import {entriesOf, memberOf, textOf} from "../state/descriptions";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/columns";
import {showDirections} from "../texts/format";
import {Value} from "../widgets/untyped_value";
import {Affiliation} from "../widgets/values";
import {isWebAddress} from "./web_address";

export type ValueProps = {
  member: Member;
  value: unknown;
  titles?: Titles;
  /** A reference or a file is not a link. */
  isPlain?: boolean;
};

/** For choices without a colour of their own.  None of these looks like a verdict. */
const NEUTRAL_COLOURS = ["blue", "purple", "brown", "grey"];

/** Returns the members that an object has, in their order. */
export function listParts(
  {members, scope, path}: Pick<Member, "members" | "scope" | "path">,
  value: unknown,
): Member[] {
  const names = entriesOf(value).map(([name]) => name);
  return [...new Set([...members.map(({name}) => name), ...names])]
    .filter((name) => names.includes(name))
    .map((name) => findMember(members, scope, [...path, name]));
}

function SimpleValue({member, value, titles, isPlain}: ValueProps & {value: string}): VNode {
  const {choices, target, isOwner, isPrivate} = member;
  if (isOwner) return <Affiliation id={value} />;
  if (!target && !member.type.show && !choices) return <Value value={showValue(member, value)} />;
  const text = <bdi>{showDirections(showValue(member, value, titles))}</bdi>;
  if (choices)
    return (
      <span
        class="choice"
        data-colour={
          colourChoice(member.scope, member.path, value) ??
          NEUTRAL_COLOURS[choices.indexOf(value) % NEUTRAL_COLOURS.length]
        }
      >
        {text}
      </span>
    );
  // A private value never becomes a link, because browsers keep addresses.
  const isLink = target && !isPlain && !isPrivate && titles?.has(`${target}/${value}`);
  return isLink ? <a href={linkToRecord(target, value)}>{text}</a> : text;
}

/** Shows any value in one line. */
export function MemberValue(props: ValueProps): VNode {
  const {member, value} = props;
  const mark = member.isDerived && findMark(value);
  const {marks} = t.formula;
  if (mark) return <span class="sealed">{textOf(memberOf(marks, mark)) || marks.invalid}</span>;
  if (typeof value === "string") return <SimpleValue {...props} value={value} />;
  if (isFile(value)) return props.isPlain ? <FileName file={value} /> : <FileLink file={value} />;
  const inner = {...member, isList: false};
  if (Array.isArray(value) && value.length > 0 && !isSealed(value))
    return (
      <>
        {value.map((item, index) => (
          <>
            {index > 0 && (isObject(item) && !isFile(item) ? "; " : ", ")}
            <MemberValue {...props} member={inner} value={item} />
          </>
        ))}
      </>
    );
  if (!isObject(value)) return <Value value={value} isPrivate={member.isPrivate} />;
  return (
    <>
      {listParts(member, value).map((part, index) => (
        <>
          {index > 0 && ", "}
          {part.label}:{" "}
          <MemberValue
            {...props}
            member={{...part, isPrivate: part.isPrivate || member.isPrivate}}
            value={memberOf(value, part.name)}
          />
        </>
      ))}
    </>
  );
}

export const alignOf = (member: Member): string | undefined =>
  member.type.cellClass === "number" && !member.isList ? "number" : undefined;

/** Like `MemberValue`, but with a table for objects, buttons for a file, and a link for an address. */
export function FullValue(props: ValueProps): VNode {
  const {
    member: {members, isPrivate, target, choices},
    value,
  } = props;
  if (typeof value === "string" && !target && !choices && isWebAddress(value))
    return (
      <a href={value} target="_blank" rel="noopener noreferrer">
        <Value value={value} />
      </a>
    );
  const files = [value].flat();
  if (files.length > 0 && files.every(isFile))
    return (
      <>
        {files.map((file) => (
          <FileCard file={file} place={files.length > 1 ? "listed" : "alone"} />
        ))}
      </>
    );
  if (!Array.isArray(value) || isSealed(value) || !value.some(isObject) || !members.length)
    return <MemberValue {...props} />;
  return (
    <div class="scroller" tabIndex={0}>
      <table class="items">
        <thead>
          <tr>
            {members.map((one) => (
              <th class={alignOf(one)}>{one.label}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {value.map((item) => (
            <tr>
              {members.map((one) => (
                <td class={alignOf(one)}>
                  <MemberValue
                    {...props}
                    member={{...one, isPrivate: isPrivate || one.isPrivate}}
                    value={memberOf(item, one.name)}
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
