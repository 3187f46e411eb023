// SPDX-License-Identifier: Apache-2.0
// The columns of the rows that refer to a record.
import {isSealed} from "jotchain/disclosures";
import {type Column, isMain, isSignOff, isTechnical} from "../../registers/columns";
import {listTitleColumns, makeTitleWithout} from "../../registers/titles";
import {describeCollection, memberOf} from "../../state/descriptions";
import {singularOf} from "../../state/labels";
import {linkToRecord} from "../../state/router";
import {showDirections} from "../../texts/format";
import type {GridColumn, TitledRow} from "../columns";

function isEmptyIn(rows: TitledRow[], column: Column): boolean {
  const {name, isDerived} = column;
  return (
    !isDerived &&
    !isMain(column) &&
    !isSignOff(column) &&
    rows.every(({value, missing}) => memberOf(value, name) === undefined && !missing?.[name])
  );
}

const isHiddenIn = (rows: TitledRow[], {name, isDerived}: Column): boolean =>
  !isDerived && rows.every(({value}) => isSealed(memberOf(value, name)));

const makeTitleColumn = ({name, scope}: Column): GridColumn => ({
  title: singularOf(scope.name),
  cell: (row: TitledRow) => (
    <a href={linkToRecord(scope.name, row.key)}>
      <bdi>{showDirections(makeTitleWithout(scope.name, row, name))}</bdi>
    </a>
  ),
});

/**
 * Leaves out the empty and the hidden columns, and puts the title in place of a technical key.  If
 * the table has main columns, a phone shows only those and the key.
 */
export function reduceColumns(
  [first, ...others]: GridColumn[],
  rows: TitledRow[],
  reference: Column,
): GridColumn[] {
  const isTitled = !!first.column && isTechnical(first.column);
  const inTitle = isTitled ? listTitleColumns(reference.scope.name).map(({name}) => name) : [];
  const kept = others.filter(
    ({column}) =>
      !isEmptyIn(rows, column!) && !isHiddenIn(rows, column!) && !inTitle.includes(column!.name),
  );
  const hasMain = kept.some(({column}) => isMain(column!));
  const {key} = describeCollection(reference.scope.name);
  const isNeeded = (column: Column): boolean => isMain(column) || key.includes(column.name);
  return [
    isTitled ? makeTitleColumn(reference) : first,
    ...kept.map((one) =>
      hasMain && !isNeeded(one.column!) ? {...one, class: `${one.class ?? ""} wide`} : one,
    ),
  ];
}
