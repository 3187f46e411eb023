// SPDX-License-Identifier: Apache-2.0
// The dialog that inserts a table of linked rows.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {SelectField, Tick} from "../designer/controls";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Sheet} from "../widgets/sheet";
import {listLinks, listOffered} from "./fields";
import {type Field, TABLE_COLUMNS_MAX} from "./wording";

export function TableSheet(props: {table: string; onChoose: (field: Field) => void}): VNode {
  const words = t.documents;
  const [links] = useState(() => listLinks(props.table));
  const [{index, paths}, setChosen] = useState({index: 0, paths: [] as string[]});
  const [isOptional, setOptional] = useState(false);
  const [table, reference] = [links[index].scope.name, links[index].name];
  const toggle = (path: string, isTicked: boolean): void =>
    setChosen({index, paths: isTicked ? [...paths, path] : paths.filter((one) => one !== path)});
  function insert(form: HTMLFormElement): void {
    form.closest("dialog")!.close(); // Nothing behind an open dialog can be edited.
    props.onChoose({kind: "rows", table, reference, paths, isOptional});
  }
  return (
    <Sheet
      title={words.table}
      action={words.insert}
      isBlocked={paths.length === 0}
      onSubmit={insert}
    >
      <SelectField
        label={words.linkedRows}
        value={String(index)}
        options={links.map((one, at) => [String(at), `${labelOf(one.scope.name)} (${one.label})`])}
        onChange={(at) => setChosen({index: Number(at), paths: []})}
      />
      <fieldset>
        <legend>{words.columns(TABLE_COLUMNS_MAX)}</legend>
        {listOffered(table)
          .filter(({name}) => name.split(".")[0] !== reference)
          .map(({name, label}) => (
            <Tick
              key={name}
              label={label}
              value={paths.includes(name)}
              isFixed={paths.length === TABLE_COLUMNS_MAX && !paths.includes(name)}
              onChange={(isTicked) => toggle(name, isTicked)}
            />
          ))}
      </fieldset>
      <Tick label={words.tableMayBeEmpty} value={isOptional} onChange={setOptional} />
    </Sheet>
  );
}
