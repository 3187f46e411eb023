// SPDX-License-Identifier: Apache-2.0
// Shows the value of a column as its type asks for.
import {isSealed} from "jotchain/disclosures";
import {isObject} from "jotchain/encoding";
import {isFile} from "jotchain/file_values";
import type {VNode} from "preact";
import {FileName} from "../files/file_name";
import {FileCard, FileLink} from "../files/file_value";
import {type Column, findOrMakeColumn} from "../registers/columns";
import {findMark} from "../registers/derived_values";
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
  column: Column;
  value: unknown;
  titles?: Titles;
  /** A reference or a file is not a link. */
  isPlain?: boolean;
};

/** For choices without a colour of their own.  None of these looks like a verdict. */
const NEUTRAL_COLOURS = ["blue", "purple", "brown", "grey"];

/** Returns the columns that an object has, in their order. */
export function listParts(
  {parts, scope, path}: Pick<Column, "scope" | "parts" | "path">,
  value: unknown,
): Column[] {
  const names = entriesOf(value).map(([name]) => name);
  return [...new Set([...parts.map(({name}) => name), ...names])]
    .filter((name) => names.includes(name))
    .map((name) => findOrMakeColumn(parts, scope, [...path, name]));
}

function SimpleValue({column, value, titles, isPlain}: ValueProps & {value: string}): VNode {
  const {choices, target, isOwner, isPrivate} = column;
  if (isOwner) return <Affiliation id={value} />;
  if (!target && !column.type.show && !choices) return <Value value={showValue(column, value)} />;
  const text = <bdi>{showDirections(showValue(column, value, titles))}</bdi>;
  if (choices)
    return (
      <span
        class="choice"
        data-colour={
          colourChoice(column.scope, column.path, value) ??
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
export function ColumnValue(props: ValueProps): VNode {
  const {column, value} = props;
  const mark = column.isDerived && findMark(value);
  const {marks} = t.formula;
  if (mark) return <span class="sealed">{textOf(memberOf(marks, mark)) || marks.invalid}</span>;
  if (typeof value === "string") return <SimpleValue {...props} value={value} />;
  if (isFile(value)) return props.isPlain ? <FileName file={value} /> : <FileLink file={value} />;
  const inner = {...column, isList: false};
  if (Array.isArray(value) && value.length > 0 && !isSealed(value))
    return (
      <>
        {value.map((item, index) => (
          <>
            {index > 0 && (isObject(item) && !isFile(item) ? "; " : ", ")}
            <ColumnValue {...props} column={inner} value={item} />
          </>
        ))}
      </>
    );
  if (!isObject(value)) return <Value value={value} isPrivate={column.isPrivate} />;
  return (
    <>
      {listParts(column, value).map((part, index) => (
        <>
          {index > 0 && ", "}
          {part.label}:{" "}
          <ColumnValue
            {...props}
            column={{...part, isPrivate: part.isPrivate || column.isPrivate}}
            value={memberOf(value, part.name)}
          />
        </>
      ))}
    </>
  );
}

export const alignOf = (column: Column): string | undefined =>
  column.type.cellClass === "number" && !column.isList ? "number" : undefined;

/** Like `ColumnValue`, but with a table for objects, buttons for a file, and a link for an address. */
export function FullValue(props: ValueProps): VNode {
  const {
    column: {parts, isPrivate, target, choices},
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
  if (!Array.isArray(value) || isSealed(value) || !value.some(isObject) || !parts.length)
    return <ColumnValue {...props} />;
  return (
    <div class="scroller" tabIndex={0}>
      <table class="items">
        <thead>
          <tr>
            {parts.map((one) => (
              <th class={alignOf(one)}>{one.label}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {value.map((item) => (
            <tr>
              {parts.map((one) => (
                <td class={alignOf(one)}>
                  <ColumnValue
                    {...props}
                    column={{...one, isPrivate: isPrivate || one.isPrivate}}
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
