// SPDX-License-Identifier: Apache-2.0
import type {LedgerFunction} from "jotchain/types";
import {useRef, useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {findFunction, functions, mayCall} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button, Icon, Note} from "../ui/basics";
import {readTable} from "./csv";
import {downloadExample} from "./downloads";
import type {Source} from "./job";

type Props = {
  target: LedgerFunction;
  onTarget: (target: LedgerFunction) => void;
  onRead: (source: Source) => void;
};

export function FileStep({target, onTarget, onRead}: Props) {
  const input = useRef<HTMLInputElement>(null);
  const [refusal, setRefusal] = useState("");
  const [isReading, setReading] = useState(false);
  async function read(file?: File) {
    if (!file || isReading) return;
    input.current!.value = "";  // The user may choose the same file again after correcting it.
    setReading(true);
    try {
      const table = await readTable(file);
      if (table.rows.length === 0) throw new Error(t.import.onlyHeader);
      onRead({...table, name: file.name});
    } catch (error) {
      setRefusal(describeError(error));
      setReading(false);
    }
  }
  function drop(event: DragEvent) {
    event.preventDefault();
    read(event.dataTransfer?.files[0]);
  }
  return <>
    {refusal && <Note kind="bad" title={refusal}/>}
    <div class="field short">
      <label for="import-function">{t.import.whichFunction}</label>
      <select id="import-function" value={target.name} disabled={isReading}
        onChange={({currentTarget}) => onTarget(findFunction(currentTarget.value)!)}>
        {functions.value.filter(({name}) => mayCall(name))
          .map(({name}) => <option value={name}>{labelOf(name)}</option>)}
      </select>
    </div>
    <div class="drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <Icon name="import"/>
      <h2>{isReading ? t.common.loading : t.import.drop}</h2>
      <p>{t.import.dropAdvice}</p>
      <input ref={input} type="file" accept=".csv,.tsv,.txt" hidden
        onChange={({currentTarget}) => read(currentTarget.files?.[0])}/>
      <div class="row">
        <Button class="main" onClick={() => input.current!.click()}>{t.import.choose}</Button>
        <Button onClick={() => downloadExample(target)}>{t.import.example}</Button>
      </div>
    </div>
  </>;
}
