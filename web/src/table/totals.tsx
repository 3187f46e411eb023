// SPDX-License-Identifier: Apache-2.0
// The totals below a list and beside its groups.
import type {MemberTotals} from "jotchain/types";
import type {VNode} from "preact";
import {findColumn} from "../registers/columns";
import type {Member} from "../registers/members";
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

export function listTotalKinds(member?: Member): readonly TotalKind[] {
  if (!member?.scope.isDescribed || !isComparable(member)) return [];
  if (isDayOrTime(member)) return ["min", "max", "count"];
  const column = findColumn(member.scope.name, member.name);
  const isName = column?.key || column?.origin === "numbered";
  return member.type.cellClass === "number" && !isName ? TOTAL_KINDS : [];
}

export function findTotals(members: Member[], chosen: View["totals"]): Map<string, TotalKind> {
  return new Map(
    members.flatMap((member) => {
      const column = findColumn(member.scope.name, member.name);
      const wanted = chosen.get(member.name) ?? (column && hasUsualSum(column) ? "sum" : "");
      return listTotalKinds(member)
        .filter((kind) => kind === wanted)
        .map((kind) => [member.name, kind] as const);
    }),
  );
}

export function showTotal(member: Member, kind: TotalKind, totals: MemberTotals): string {
  const value = totals[kind];
  if (!isKnown(totals, kind)) return "–";
  if (kind === "mean") return formatDecimalIn(t.locale, String(value));
  return typeof value === "number" && (kind === "sum" || kind === "count")
    ? formatNumber(value)
    : showValue(member, value);
}

type TotalProps = {member: Member; kind: TotalKind; totals?: MemberTotals};

export const Total = ({member, kind, totals}: TotalProps): VNode => (
  <>
    <small>{t.grid.totalKinds[kind]}</small> {totals && showTotal(member, kind, totals)}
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

export const TotalChoice = ({member, kind, totals, onChoose}: ChoiceProps): VNode => (
  <Menu
    class={kind ? "total" : "total unset"}
    label={kind ? <Total {...{member, kind, totals}} /> : t.grid.total}
  >
    {listTotalKinds(member).map((one) => (
      <Button onClick={() => onChoose(one)}>{t.grid.totalKinds[one]}</Button>
    ))}
    {kind && <Button onClick={() => onChoose("")}>{t.grid.noTotal}</Button>}
  </Menu>
);
