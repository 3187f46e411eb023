// SPDX-License-Identifier: Apache-2.0
// One document as it is printed.
import {type ComponentChildren as Children, type VNode, render} from "preact";
import {t} from "../texts";
import {QrCode} from "../ui/qr_code";
import {makeGap} from "./cells";
import {type Content, type Filled, type Table, listProblems} from "./filling";
import {directionOf} from "./locales";
import {type Line, type Piece, type Wording, writeField} from "./wording";

type Props = {wording: Wording; filled: Filled};

/** About this many characters fit into a line, besides the gaps between the columns of a table. */
const LINE_CHARACTERS = 72;
/** A day with its comma, as in `02.01.2027,`. */
const WHOLE_WORD_CHARACTERS = 11;

/** A table breaks only a word that is longer than its column's share of the page. */
function classify(columns: Table["columns"], at: number, text: string): string {
  const max = Math.max(WHOLE_WORD_CHARACTERS, LINE_CHARACTERS / columns.length);
  const isLong = text.split(/\s/).some((word) => word.length > max);
  return [columns[at].class, isLong && "long"].filter(Boolean).join(" ");
}

const showTable = ({columns, rows}: Table): VNode => (
  <table>
    <thead>
      <tr>
        {columns.map(({heading}, at) => (
          <th class={classify(columns, at, heading)}>
            <bdi>{heading}</bdi>
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map((row) => (
        <tr>
          {row.map((cell, at) => (
            <td class={classify(columns, at, cell.kind === "text" ? cell.text : "")}>
              {showContent(cell)}
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

/** In the editor, a new field has no content until it is read. */
function showContent(content?: Content): Children {
  switch (content?.kind) {
    case "text":
      return content.text && <bdi>{content.text}</bdi>;
    case "table":
      return showTable(content);
    case "logo":
      return <img src={content.text} alt="" />;
    case "picture":
      return <img class="picture" src={content.text} alt="" />;
    case "qr":
      return <QrCode text={content.text} />;
    case "gap":
    case undefined:
      return <span class="blank" />;
  }
}

const isField = ({content}: Piece): boolean => typeof content !== "string";

/** A line is left out if it has nothing but optional fields that are empty. */
function showLine({isHeading, pieces}: Line, {contents}: Filled): Children {
  const shown = pieces.map(({content}) =>
    typeof content === "string" ? content : showContent(contents.get(writeField(content))),
  );
  if (pieces.some(isField) && shown.every((one) => typeof one === "string" && !one.trim()))
    return null;
  const children = shown.map((one, at) => (pieces[at].isBold ? <b>{one}</b> : one));
  // A line can be in another script than the document.  Values do not decide its direction.
  const hasLetters = shown.some((one) => typeof one === "string" && /\p{L}/u.test(one));
  const Tag = isHeading ? "h2" : "div";
  return <Tag dir={hasLetters ? "auto" : undefined}>{children}</Tag>;
}

const Address = ({wording, filled}: Props): VNode => (
  <address dir={directionOf(wording.locale)}>
    {wording.addressee.map((line) => showLine(line, filled))}
  </address>
);

export function Paper({wording, filled}: Props): VNode {
  const dir = directionOf(wording.locale);
  return (
    <article class="document" lang={wording.locale}>
      <header>
        {wording.addressee.length > 0 && <Address {...{wording, filled}} />}
        <div dir={dir}>{wording.letterhead.map((line) => showLine(line, filled))}</div>
      </header>
      <div dir={dir}>{wording.wording.map((line) => showLine(line, filled))}</div>
    </article>
  );
}

/** Adds a problem to each document whose address is too large for the window of an envelope. */
export function checkAddresses(wording: Wording, all: Filled[]): Filled[] {
  if (wording.addressee.length === 0) return all;
  const sample = document.body.appendChild(document.createElement("div"));
  Object.assign(sample, {className: "document", lang: wording.locale});
  // The first address is empty, and has the height of the window.
  render([<address />, all.map((filled) => <Address {...{wording, filled}} />)], sample);
  const [limit, ...heights] = [...sample.children].map((one) => one.clientHeight);
  render(null, sample);
  sample.remove();
  const [problem] = listProblems(t.documents.parts.addressee, makeGap("overflow"));
  return all.map((one, at) =>
    heights[at] > limit ? {...one, problems: [...one.problems, problem]} : one,
  );
}
