// SPDX-License-Identifier: Apache-2.0
// Shows what a row changes in one member, in the words that the page of the record has.
import {findDigests} from "jotchain/disclosures";
import type {JSX} from "preact";
import {ColumnValue} from "../records/column_value";
import {findOrMakeColumn, listColumns} from "../registers/columns";
import {labelIn, scopeOf} from "../registers/scope";
import {readTitles} from "../registers/titles";
import {useQuery} from "../state/query";
import {t} from "../texts";
import "../texts/en/import";
import type {Difference} from "./preview";
import type {Source} from "./source";

type Props = Difference & {source: Source; conflict?: {exported?: unknown}};

export function ColumnChange({source, member: name, before, after, conflict}: Props): JSX.Element {
  const scope = scopeOf(source.target);
  const path = [name || "value"];
  const column = findOrMakeColumn(scope.verb ? listColumns(scope.name) : [], scope, path);
  const records = [{[name]: before}, {[name]: after}, {[name]: conflict?.exported}];
  const {data: titles} = useQuery(
    [],
    (signal) => readTitles(scope.verb ? [column] : [], records, {signal}),
    records,
  );
  const show = (value: unknown): JSX.Element => (
    <ColumnValue column={column} value={value} titles={titles} isPlain />
  );
  return (
    <p class="hint">
      {labelIn(scope, path)}:{" "}
      {findDigests(before).length > 0 ? `(${t.import.notComparable})` : <del>{show(before)}</del>}{" "}
      <ins>{after === undefined ? t.import.removed : show(after)}</ins>
      {conflict && (
        <>
          {" "}
          ({t.import.exported}{" "}
          {conflict.exported === undefined ? t.import.wasEmpty : show(conflict.exported)})
        </>
      )}
    </p>
  );
}
