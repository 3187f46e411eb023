// SPDX-License-Identifier: Apache-2.0
// The columns of a table as they will be.  One that no picture shows also has its first rows.
import type {JSX} from "preact";
import {t} from "../../texts";
import "../../texts/en/import";
import type {Sheet} from "../requests";
import {type TakenColumn, isReference, listTakenColumns, nameProposedType} from "./wording";

type Shown = Pick<TakenColumn, "name" | "type" | "key" | "public" | "index">;

function ColumnHeading({column, sheets}: {column: Shown; sheets: Sheet[]}): JSX.Element {
  const type = nameProposedType(column.type, sheets);
  const isMarked = column.type === "computed" || isReference(column.type);
  return (
    <th scope="col">
      <bdi>{column.name}</bdi>
      <span class="marks">
        {isMarked ? (
          <bdi class="pill" data-kind="good">
            {type}
          </bdi>
        ) : (
          <span>{type}</span>
        )}{" "}
        {column.key && (
          <span class="pill" data-kind="good">
            {t.designer.key}
          </span>
        )}{" "}
        {column.public && (
          <span class="pill" data-kind="warn">
            {t.import.public}
          </span>
        )}
      </span>
    </th>
  );
}

export function TablePreview({sheet, sheets}: {sheet: Sheet; sheets: Sheet[]}): JSX.Element {
  const number = {name: t.designer.numberLabel, type: "number", key: true, public: true, index: -1};
  const columns: Shown[] = [...(sheet.number ? [number] : []), ...listTakenColumns(sheet)];
  const rows = sheet.joined || sheet.list_of ? sheet.sample : [];
  return (
    <div class="table-preview" role="group" aria-label={sheet.label} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <ColumnHeading column={column} sheets={sheets} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, at) => (
            <tr>
              {columns.map((column) => (
                <td data-key={column.key}>
                  <bdi>{column === number ? at + 1 : cells[column.index]}</bdi>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
