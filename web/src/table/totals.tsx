// SPDX-License-Identifier: Apache-2.0
// The totals below a list and beside its groups.
import type {MemberTotals} from "jotchain/types";
import type {VNode} from "preact";
import type {Column} from "../registers/columns";
import {findColumn} from "../registers/served_columns";
import {showValue} from "../registers/titles";
import {TOTAL_KINDS, type TotalKind, type View} from "../state/list_views";
import {t} from "../texts";
import "../texts/en/grid";
import {formatNumber} from "../texts/format";
import {formatDecimalIn} from "../texts/locale_spelling";
import {Button} from "../ui/basics";
import {Menu} from "../ui/menu";
import {isKnown} from "./chart/points";
import {isComparable, isDayOrTime} from "./groups";
import {hasUsualSum} from "./usual_total";

export function listTotalKinds(column?: Column): readonly TotalKind[] {
  if (!column?.scope.isDescribed || !isComparable(column)) return [];
  if (isDayOrTime(column)) return ["min", "max", "count"];
  const served = findColumn(column.scope.name, column.name);
  const isName = served?.key || served?.origin === "numbered";
  return column.type.cellClass === "number" && !isName ? TOTAL_KINDS : [];
}

export function findTotals(columns: Column[], chosen: View["totals"]): Map<string, TotalKind> {
  return new Map(
    columns.flatMap((column) => {
      const served = findColumn(column.scope.name, column.name);
      const wanted = chosen.get(column.name) ?? (served && hasUsualSum(served) ? "sum" : "");
      return listTotalKinds(column)
        .filter((kind) => kind === wanted)
        .map((kind) => [column.name, kind] as const);
    }),
  );
}

export function showTotal(column: Column, kind: TotalKind, totals: MemberTotals): string {
  const value = totals[kind];
  if (!isKnown(totals, kind)) return "–";
  if (kind === "mean") return formatDecimalIn(t.locale, String(value));
  return typeof value === "number" && (kind === "sum" || kind === "count")
    ? formatNumber(value)
    : showValue(column, value);
}

type TotalProps = {column: Column; kind: TotalKind; totals?: MemberTotals};

export const Total = ({column, kind, totals}: TotalProps): VNode => (
  <>
    <small>{t.grid.totalKinds[kind]}</small> {totals && showTotal(column, kind, totals)}
    {!!totals?.lacking && (
      <small>
        {" "}
        {totals.count > 0 ? t.grid.lacking(formatNumber(totals.lacking)) : t.grid.allLacking}
      </small>
    )}
    {!!totals?.missing && (totals.count > 0 || !totals.lacking) && (
      <small title={t.grid.whyMissing}> {t.grid.missing(formatNumber(totals.missing))}</small>
    )}
    {!!totals?.erased && <small> {t.grid.erased(formatNumber(totals.erased))}</small>}
  </>
);

type ChoiceProps = Omit<TotalProps, "kind"> & {
  kind?: TotalKind;
  onChoose: (kind: TotalKind | "") => void;
};

export const TotalChoice = ({column, kind, totals, onChoose}: ChoiceProps): VNode => (
  <Menu
    class={kind ? "total" : "total unset"}
    label={kind ? <Total {...{column, kind, totals}} /> : t.grid.total}
  >
    {listTotalKinds(column).map((one) => (
      <Button onClick={() => onChoose(one)}>{t.grid.totalKinds[one]}</Button>
    ))}
    {kind && <Button onClick={() => onChoose("")}>{t.grid.noTotal}</Button>}
  </Menu>
);
