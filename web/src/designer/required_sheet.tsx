// SPDX-License-Identifier: Apache-2.0
// Makes a column required or optional.  Neither changes a record.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {listConditions} from "../records/filters";
import {isRequiredColumn, mayStayEmpty} from "../registers/served_columns";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {ChangeSheet, type ColumnProps} from "./change_sheet";
import {nameColumn} from "./columns";

function EmptyCells({basis: {collection}, column}: ColumnProps): JSX.Element {
  const words = t.column.required;
  const query = useQuery([collection], async (signal): Promise<{total?: number}> =>
    listConditions(column).includes("empty")
      ? listRecords(collection, {where: {[column.name]: {empty: true}}, limit: 1, signal})
      : {},
  );
  return (
    <Loaded query={query}>
      {({total}) =>
        total === 0 ? (
          <p>{words.noneEmpty}</p>
        ) : (
          <Note kind="warn" title={total ? words.empty(formatNumber(total)) : words.uncounted}>
            {mayStayEmpty(collection, column.name) ? words.mayStayEmpty : words.fillLater}
          </Note>
        )
      }
    </Loaded>
  );
}

export function RequiredSheet({basis, column}: ColumnProps): JSX.Element {
  const [wasRequired] = useState(isRequiredColumn(basis.collection, column.name));
  const verb = wasRequired ? "make_optional" : "require";
  return (
    <ChangeSheet basis={basis} edits={[{...nameColumn(column), verb}]}>
      <p>{wasRequired ? t.column.required.off : t.column.required.on}</p>
      {!wasRequired && <EmptyCells basis={basis} column={column} />}
    </ChangeSheet>
  );
}
