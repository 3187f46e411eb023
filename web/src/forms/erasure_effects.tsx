// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {type Column, listColumns} from "../registers/columns";
import {describeCollection} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/register";
import {formatList, labelOf} from "../texts/format";
import {Note} from "../ui/basics";

const hasNumber = ({type, parts}: Column): boolean =>
  type.cellClass === "number" || parts.some(hasNumber);

const hasPrivateNumber = (column: Column): boolean =>
  column.isPrivate ? hasNumber(column) : column.parts.some(hasPrivateNumber);

function describeNumbers(collection: string): string[] {
  const labels = listColumns(collection)
    .filter(hasPrivateNumber)
    .map(({label}) => label);
  return labels.length > 0 ? [`${labelOf(collection)} (${labels.join(", ")})`] : [];
}

/** Says what a generated `erase` of these collections changes besides the present values. */
export function ErasureEffects({collections}: {collections: string[]}): VNode | null {
  if (collections.length === 0) return null;
  const numbers = [...new Set(collections)].flatMap(describeNumbers);
  return (
    <>
      <p>
        {t.register.erasesEarlier}{" "}
        {collections.some((name) => describeCollection(name).sign_offs.length > 0) &&
          t.signs.endWithErasure}
      </p>
      {numbers.length > 0 && (
        <Note kind="warn" title={t.register.changesTotals}>
          {t.register.erasesNumbers(formatList(numbers))}
        </Note>
      )}
    </>
  );
}
