// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {language, t} from "../texts";
import {showDirections} from "../texts/format";
import {type Issue, PaperFrame} from "./paper";
import {CertificateWording, type Shown, type ShownRow} from "./rows";
import {type KindProps, placeOf} from "./status";

type Props = KindProps & {shown: Shown; site?: {name: string; url: string}; issue?: Issue};

const SHORT_LINES_MAX = 14;

export const wordingOf = (kind: KindProps["kind"]): CertificateWording =>
  new CertificateWording(kind, {
    code: language.value,
    locale: t.locale,
    yes: t.common.yes,
    no: t.common.no,
    validUntil: t.certified.validUntil,
    counted: t.certified.counted,
  });

function RowValue({text = "", files, table}: ShownRow): VNode {
  if (files)
    return (
      <>
        {files.map(({name, sha256}) => (
          <p>
            <bdi>{showDirections(name)}</bdi>
            <small>SHA-256 {sha256}</small>
          </p>
        ))}
      </>
    );
  if (!table) return <bdi>{showDirections(text)}</bdi>;
  const [head, ...body] = table;
  return (
    <table>
      <thead>
        <tr>
          {head.map((label) => (
            <th>{label}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {body.map((cells) => (
          <tr>
            {cells.map((cell) => (
              <td>
                <bdi>{showDirections(cell)}</bdi>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function RecordPaper({kind, shown, site, issue}: Props): VNode {
  const [place, wording] = [placeOf(kind), wordingOf(kind)];
  const rows = wording.listRows(shown);
  const lines = rows.reduce((sum, {table}) => sum + (table?.length ?? 1), 0);
  return (
    <PaperFrame
      place={place}
      site={site ?? {name: place.usualName, url: ""}}
      issue={issue}
      title={wording.title}
      seed={shown.record}
      isLong={lines > SHORT_LINES_MAX}
    >
      <p class="big">
        <bdi>{showDirections(wording.nameHolder(shown))}</bdi>
      </p>
      <dl class="shown">
        {rows.map((row) => (
          <div class={row.isLinked ? "listed-rows" : undefined}>
            <dt>{row.label}</dt>
            <dd>
              <RowValue {...row} />
            </dd>
          </div>
        ))}
      </dl>
    </PaperFrame>
  );
}
