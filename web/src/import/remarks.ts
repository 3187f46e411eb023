// SPDX-License-Identifier: Apache-2.0
// Says the remarks of the node in the user's language, with the labels and controls of the page.
import {hasStatus} from "jotchain/errors";
import type {CodedText} from "jotchain/types";
import {describeMissingRight} from "../forms/missing_rights";
import {type Refusal, describeRefusal, findRefusedColumn} from "../forms/refusals";
import {labelIn, scopeOf} from "../registers/scope";
import {describeError, describeMessage} from "../state/errors";
import {t} from "../texts";
import {toPlainText} from "../texts/coded_text";
import "../texts/en/import";
import {formatList} from "../texts/format";
import {FileError, type NodeRemark} from "./preview";
import type {Finding, Remark} from "./row";
import type {Source} from "./source";

const keyOf = (record: unknown = "") => String(record).replace(/^[^/]*\//, "");

const refusalOf = ({message, params}: NodeRemark): Refusal | undefined =>
  params.refusal ? {code: String(params.refusal), message, values: Object(params)} : undefined;

/** These say only that a text is no value of the type. */
export const MISFIT_CODES = ["invalid", "not_a_date", "not_a_whole_number"];

export function describeRemark(remark: NodeRemark, source?: Source): string {
  const {code, message, params} = remark;
  const field = source?.findField(params.field);
  if (params.sentence) return toPlainText(params.sentence as CodedText, t.nodeSentences);
  const members = [params.member ?? params.members ?? []].flat().map(String);
  const label =
    field?.label ??
    (source && members.length > 0
      ? formatList(members.map((member) => labelIn(scopeOf(source.target), member.split("."))))
      : String(params.label ?? ""));
  if (field && MISFIT_CODES.includes(code)) return field.describeLimits();
  const refusal = refusalOf(remark);
  const missingRight = refusal && describeMissingRight(refusal);
  if (missingRight) return missingRight;
  if (refusal && findRefusedColumn(refusal)) return describeRefusal(refusal);
  if (code === "missing") return t.forms.missing(label);
  if (code === "no_such_day") return t.forms.noSuchDay(label);
  if (code === "early_year") return t.forms.earlyYear(label);
  if (code === "too_many_bytes") return t.forms.tooManyBytes(label);
  const texts: Record<string, (values: Record<string, string>) => string> = t.import.remarks;
  if (!Object.hasOwn(texts, code)) return describeMessage(message);
  const values = {...params, label, key: keyOf(params.record), other: keyOf(params.other)};
  return texts[code](values) + (params.further ? ` ${texts.further(values)}` : "");
}

/** A remark about a key stands beside the first cell that is a part of the key. */
export function describeRow(remarks: NodeRemark[], {cells}: Finding, source: Source): Remark {
  const [{column, params}] = remarks;
  const key = `/${keyOf(params.record)}/`;
  const member = findRefusedColumn(refusalOf(remarks[0]));
  return {
    text: remarks.map((remark) => describeRemark(remark, source)).join(" "),
    column:
      column ??
      source.findColumns(member && `record.${member}`).at(0) ??
      cells.findIndex((cell) => cell && key.includes(`/${cell}/`)),
  };
}

export function describeFailure(error: unknown): string {
  if (hasStatus(error, 413)) return t.import.refusedSize;
  if (!(error instanceof FileError)) return describeError(error);
  const {code, params, message} = error.remark;
  return t.import.unreadable(String(params.reason ?? code), message);
}
