// SPDX-License-Identifier: Apache-2.0
// The columns of the rows that refer to a record.
import {isSealed} from "jotchain/disclosures";
import {type Member, isMain, isSignOff, isTechnical} from "../../registers/members";
import {listTitleMembers, makeTitleWithout} from "../../registers/titles";
import {memberOf} from "../../state/descriptions";
import {singularOf} from "../../state/labels";
import {linkToRecord} from "../../state/router";
import {showDirections} from "../../texts/format";
import type {TableColumn, TitledRow} from "../columns";

function isEmptyIn(rows: TitledRow[], member: Member): boolean {
  const {name, isDerived} = member;
  return (
    !isDerived &&
    !isMain(member) &&
    !isSignOff(member) &&
    rows.every(({value, missing}) => memberOf(value, name) === undefined && !missing?.[name])
  );
}

const isHiddenIn = (rows: TitledRow[], {name, isDerived}: Member): boolean =>
  !isDerived && rows.every(({value}) => isSealed(memberOf(value, name)));

const makeTitleColumn = ({name, scope}: Member): TableColumn => ({
  title: singularOf(scope.name),
  cell: (row: TitledRow) => (
    <a href={linkToRecord(scope.name, row.key)}>
      <bdi>{showDirections(makeTitleWithout(scope.name, row, name))}</bdi>
    </a>
  ),
});

/**
 * Leaves out the empty and the hidden columns, and puts the title in place of a technical key.  If
 * the table has main columns, a phone shows only those.
 */
export function reduceColumns(
  [first, ...others]: TableColumn[],
  rows: TitledRow[],
  reference: Member,
): TableColumn[] {
  const isTitled = !!first.member && isTechnical(first.member);
  const inTitle = isTitled ? listTitleMembers(reference.scope.name).map(({name}) => name) : [];
  const kept = others.filter(
    ({member}) =>
      !isEmptyIn(rows, member!) && !isHiddenIn(rows, member!) && !inTitle.includes(member!.name),
  );
  const hasMain = kept.some(({member}) => isMain(member!));
  return [
    isTitled ? makeTitleColumn(reference) : first,
    ...kept.map((one) =>
      hasMain && !isMain(one.member!) ? {...one, class: `${one.class ?? ""} wide`} : one,
    ),
  ];
}
