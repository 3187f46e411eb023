// SPDX-License-Identifier: Apache-2.0
// Says which part of a table the user does not see, and who can change that.
import type {ReadingRule} from "jotchain/api";
import type {VNode} from "preact";
import {listConcealed} from "../registers/concealed";
import {findPathEnd} from "../registers/paths";
import {describeCollection} from "../state/descriptions";
import {listReadRules, readsSomeRows, rights} from "../state/rights";
import {t} from "../texts";
import "../texts/en_allowed";
import {formatList, labelOf, showDirections} from "../texts/format";
import {Note} from "../ui/basics";
import {HiddenNote, askManager} from "../widgets/hidden_note";
import {listAdmins} from "../widgets/values";
import {describeCondition} from "./filters";

export function describeRule(collection: string, {where}: Pick<ReadingRule, "where">): string {
  return formatList(
    where.map((condition) => {
      const member = findPathEnd(collection, condition.member ?? "");
      return `${member.label} ${describeCondition(member, condition)}`;
    }),
  );
}

function isNarrower({where}: ReadingRule, other: ReadingRule): boolean {
  const own = new Set(where.map((condition) => JSON.stringify(condition)));
  return own.size > other.where.length && other.where.every((one) => own.has(JSON.stringify(one)));
}

function describePart(collection: string): string {
  const rules = listReadRules(collection);
  const opensRows = (rule: ReadingRule): boolean =>
    readsSomeRows(collection) && !rules.some((other) => isNarrower(rule, other));
  const describe = (some: ReadingRule[]): string =>
    formatList(
      some.flatMap((rule) => describeRule(collection, rule) || []),
      "disjunction",
    );
  const rows = describe(rules.filter(opensRows));
  const values = describe(rules.filter((rule) => !opensRows(rule)));
  const columns = formatList(listConcealed(collection).map(({label}) => label));
  return [
    rows && t.allowed.onlyRows(rows),
    values && t.allowed.moreInRows(values),
    columns && t.allowed.hiddenColumns(columns),
  ]
    .filter(Boolean)
    .join(" ");
}

function explainClosedValues(why?: string): string | undefined {
  switch (why) {
    case "not_accepted":
      return `${t.allowed.notAccepted} ${askManager() ?? ""}`;
    case "other_organisation":
      return t.staff.otherNode;
    case "unconfirmed":
      return t.staff.needsConfirmation;
    case "node_lacks_role":
      return t.allowed.nodeLacks;
    default:
      return undefined;
  }
}

export function ReadingNote({collection}: {collection: string}): VNode | null {
  const {access, why} = rights.value.get(collection)?.read ?? {};
  const {privacy, rights: declared} = describeCollection(collection);
  const obstacle = declared ? explainClosedValues(why) : undefined;
  if (obstacle)
    return (
      <Note kind="lock" title={t.allowed.hiddenTitle(labelOf(collection))}>
        {obstacle}
      </Note>
    );
  if (access !== "part")
    return <HiddenNote collection={collection} isForOwners={privacy === "owner"} />;
  const part = describePart(collection);
  return !part ? null : (
    <Note kind="lock" title={showDirections(part)}>
      {askManager() ?? t.allowed.toSeeMore(listAdmins())}
    </Note>
  );
}
