// SPDX-License-Identifier: Apache-2.0
// The records and columns that the user keeps out of the export and the printout of all data.
import type {Collection} from "jotchain/types";
import type {VNode} from "preact";
import {type Column, listColumns} from "../../registers/columns";
import {columnOf} from "../../registers/served_columns";
import {describeCollection, entriesOf} from "../../state/descriptions";
import {t} from "../../texts";
import "../../texts/en/retiring";
import {formatList, formatNumber, labelOf} from "../../texts/format";
import {Sheet} from "../../widgets/sheet";
import {idOf} from "../references";
import {listShown, nameWithTitle} from "./data_content";
import type {Related} from "./related";

type Table = {table: string; records: Related[]; columns: Column[]};

/** Earlier versions can have columns that are now empty or removed.  A key names its record. */
function listTables(all: Related[], collections: Collection[]): Table[] {
  return [...Map.groupBy(all, ({collection}) => collection)].map(([table, records]) => {
    const {key, removed} = describeCollection(table);
    const names = [
      ...listColumns(table, collections).map(({name}) => name),
      ...records.flatMap(({value}) => entriesOf(value).map(([name]) => name)),
      ...removed,
    ].filter((name) => !key.includes(name) && columnOf(table, name) === name);
    const value = Object.fromEntries(names.map((name) => [name, ""]));
    return {table, records, columns: listShown({collection: table, value}, collections)};
  });
}

export class Withholding {
  /** Each id is `TABLE/KEY` or `TABLE/COLUMN`. */
  constructor(
    readonly records = new Set<string>(),
    readonly columns = new Set<string>(),
  ) {}

  keepsRecord = (record: Related): boolean => !this.records.has(idOf(record));

  keepsColumn(table: string, name: string): boolean {
    return !this.columns.has(`${table}/${columnOf(table, name)}`);
  }

  /** The reason for a change can repeat a value that is withheld. */
  keepsReasons(table: string): boolean {
    return ![...this.columns].some((id) => id.startsWith(`${table}/`));
  }

  /** Returns a sentence for each table of these records that loses something. */
  describe(all: Related[], collections: Collection[]): string[] {
    const words = t.withholding;
    return listTables(all, collections).flatMap(({table, records, columns}) => {
      const count = records.filter((one) => !this.keepsRecord(one)).length;
      const labels = columns.flatMap(({name, label}) =>
        this.keepsColumn(table, name) ? [] : label,
      );
      return [
        ...(count > 0 ? [words.withheldRecords(labelOf(table), formatNumber(count))] : []),
        ...(labels.length > 0 ? [words.withheldColumns(labelOf(table), formatList(labels))] : []),
      ];
    });
  }
}

type TicksProps = {legend: string; name: string; options: string[][]; ticked: Set<string>};

const Ticks = ({legend, name, options, ticked}: TicksProps): VNode => (
  <fieldset class="after" hidden={options.length === 0}>
    <legend>{legend}</legend>
    {options.map(([id, label]) => (
      <label key={id} class="tickbox">
        <input type="checkbox" name={name} value={id} defaultChecked={ticked.has(id)} />
        <bdi>{label}</bdi>
      </label>
    ))}
  </fieldset>
);

type Props = {
  records: Related[];
  collections: Collection[];
  withholding: Withholding;
  onChange: (withholding: Withholding) => void;
};

export function WithholdingSheet({records: all, collections, withholding, onChange}: Props): VNode {
  const words = t.withholding;
  function submit(form: HTMLFormElement): void {
    const read = (name: string): Set<string> =>
      new Set(new FormData(form).getAll(name).map(String));
    onChange(new Withholding(read("record"), read("column")));
  }
  return (
    <Sheet title={words.title} action={words.apply} onSubmit={submit}>
      <p>
        {words.advice} {words.reasons}
      </p>
      {listTables(all, collections).map(({table, records, columns}) => (
        <div key={table}>
          <Ticks
            legend={words.columns(labelOf(table))}
            name="column"
            options={columns.map(({name, label}) => [`${table}/${name}`, label])}
            ticked={withholding.columns}
          />
          <Ticks
            legend={words.records(labelOf(table))}
            name="record"
            options={records.map((one) => [idOf(one), nameWithTitle(one)])}
            ticked={withholding.records}
          />
        </div>
      ))}
    </Sheet>
  );
}
