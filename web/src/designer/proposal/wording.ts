// SPDX-License-Identifier: Apache-2.0
// Says in the user's words what the node proposes for a sheet.
import {FileError, type NodeRemark, valuesOf} from "../../import/preview";
import {describeFailure, describeRemark} from "../../import/remarks";
import {nameType} from "../../registers/type_names";
import {t} from "../../texts";
import "../../texts/en/import";
import {formatNumber, labelOf} from "../../texts/format";
import type {ProposedColumn, RowNote, Sheet} from "../requests";

export const nameColumn = (column: ProposedColumn, index: number): string =>
  column.label || t.import.column(index + 1);

export type TakenColumn = ProposedColumn & {index: number; name: string};

export const listTakenColumns = ({columns}: Sheet): TakenColumn[] =>
  columns.flatMap((one, index) =>
    one.left_out ? [] : {...one, index, name: nameColumn(one, index)},
  );

/** A reference has the number of a sheet, or the name of a table that exists. */
export const nameProposedType = (type: string, sheets: Sheet[]): string =>
  nameType(type, (target) => sheets[Number(target) - 1]?.label ?? labelOf(target));

export const isReference = (type: string): boolean => /^(ref|table)/.test(type);

/** Says whether the register computes a formula, or why it keeps only its values. */
export function describeFormula({code, params}: NodeRemark): string {
  const texts: Record<string, (values: ReturnType<typeof valuesOf>) => string> =
    t.designer.workbookFormulas;
  return [code, ...["today", "decimals", "total", "count"].filter((name) => name in params)]
    .map((name) => texts[name](valuesOf({params})))
    .join(" ");
}

export function describeOmission(remark: NodeRemark): string {
  const texts: Record<string, string> = t.designer.omissions;
  if (Object.hasOwn(texts, remark.code)) return texts[remark.code];
  return ["unreadable", "too_many_cells"].includes(remark.code)
    ? describeFailure(new FileError(remark))
    : describeRemark(remark);
}

/** The text for a faulty row is made to stand beside that row, so it lacks its number. */
export function describeNote({row, remark}: RowNote): string {
  const text = describeRemark({...remark, params: {row, ...remark.params}});
  return ["too_many_cells", "stray_separator", "summary_row"].includes(remark.code)
    ? t.designer.doubt(row, text)
    : text;
}

/** Names the first row that does not fit the type, or that has made the column a text. */
export function describeMisfits(column: ProposedColumn, sheets: Sheet[]): string {
  const {designer} = t;
  const {type, misfits, row} = column.types.find((one) => one.type === column.type)!;
  const blanks = column.optional || column.key || type === "computed" ? 0 : column.blanks;
  if (column.doubt) {
    const doubt = designer.doubt(column.doubt.row, describeRemark(column.doubt.remark));
    return ["string", "choice"].includes(type) ? `${doubt} ${designer.staysText}` : doubt;
  }
  const missed = column.types.find((one) => one.type === column.missed_type);
  if (missed && blanks === 0)
    return [
      designer.missedType(
        nameProposedType(missed.type, sheets),
        formatNumber(missed.misfits),
        missed.row,
      ),
      designer.staysText,
      designer.adjustType,
    ].join(" ");
  if (misfits + blanks === 0) return "";
  const first = Math.min(row || Infinity, blanks > 0 ? column.blank_row : Infinity);
  const limits: Record<string, string | undefined> = misfits > 0 ? designer.textLimits : {};
  return `${designer.misfits(formatNumber(misfits + blanks), first)} ${limits[type] ?? ""}`;
}
