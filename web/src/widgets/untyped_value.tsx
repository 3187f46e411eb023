// SPDX-License-Identifier: Apache-2.0
import {isSealed} from "jotchain/disclosures";
import type {VNode} from "preact";
import {ERASED} from "../state/cells";
import {me, members, nameOf, nameOrganisation} from "../state/network";
import {missingValues} from "../state/records";
import {t} from "../texts";
import {formatList, labelOf, showDirections} from "../texts/format";

function describeSealed(digest: string): string {
  const item = me.value && missingValues.get(digest);
  if (!item) return t.private.hidden;
  if (item.missing === "not_for_you")
    return !item.organisations
      ? t.private.hidden
      : t.staff.notForYou(formatList(item.organisations.map(nameOrganisation)));
  return item.missing === "deleted" ? t.private.deleted : t.private.notDelivered(item.by ?? "");
}

/** Shows any value of a record.  A `[]` inside a private member is an erased part, so it needs `isPrivate`. */
export function Value({value, isPrivate}: {value: unknown; isPrivate?: boolean}): VNode | null {
  if (isSealed(value)) return <span class="sealed">{describeSealed(value[0]["..."])}</span>;
  if (value === undefined || value === null) return null;
  if (typeof value === "boolean") return <>{value ? t.common.yes : t.common.no}</>;
  if (typeof value !== "object") {
    const member = members.value.get(String(value));
    return <bdi title={member?.id}>{showDirections(nameOf(String(value)))}</bdi>;
  }
  const isList = Array.isArray(value);
  if (value === ERASED || (isList && isPrivate && !value.length))
    return <span class="sealed">{t.private.erased}</span>;
  return (
    <>
      {Object.entries(value).map(([name, part], index) => (
        <>
          {index > 0 && ", "}
          {!isList && `${labelOf(name)}: `}
          <Value value={part} />
        </>
      ))}
    </>
  );
}
