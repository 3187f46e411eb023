// SPDX-License-Identifier: Apache-2.0
import type {LedgerFunction} from "jotchain/types";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {ReaderFields, findObstacle} from "../forms/readers";
import {findFunction, functions, mayCall} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button, Icon, Note} from "../ui/basics";
import {downloadExample} from "./downloads";
import {FILE_MIB_MAX} from "./preview";
import {describeFailure} from "./remarks";
import {Source} from "./source";

type Props = {
  target: LedgerFunction;
  onTarget: (target: LedgerFunction) => void;
  onRead: (source: Source) => void;
};

export function FileStep({target, onTarget, onRead}: Props) {
  const input = useRef<HTMLInputElement>(null);
  const [refusal, setRefusal] = useState("");
  const [isReading, setReading] = useState(false);
  const reading = useRef<Source | undefined>(undefined);
  useLayoutEffect(() => () => reading.current?.stop(), []);
  async function read(file?: File) {
    if (!file || isReading) return;
    input.current!.value = "";  // The user may choose the same file again after correcting it.
    setReading(true);
    try {
      const obstacle = findObstacle(target);
      if (obstacle) throw new Error(obstacle);
      if (file.size > FILE_MIB_MAX << 20) throw new Error(t.import.tooLarge(FILE_MIB_MAX));
      // The node gets the file several times, and the user may save it again meanwhile.
      const source = new Source(target, file.name, new Blob([await file.arrayBuffer()]));
      reading.current = source;
      await source.read();
      reading.current = undefined;
      if (source.error.value) throw source.error.value;
      onRead(source);
    } catch (error) {
      setRefusal(describeFailure(error));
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
    <ReaderFields called={target}/>
    <div class="drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <Icon name="import"/>
      <h2>{isReading ? t.common.loading : t.import.drop}</h2>
      <p>{t.import.dropAdvice}</p>
      <input ref={input} type="file" accept=".csv,.tsv,.txt,.xlsx,.xlsm,.ods" hidden
        onChange={({currentTarget}) => read(currentTarget.files?.[0])}/>
      <div class="row">
        <Button class="main" onClick={() => input.current!.click()}>{t.import.choose}</Button>
        <Button onClick={() => downloadExample(target)}>{t.import.example}</Button>
      </div>
    </div>
    <p class="under after">{t.import.sentToNode}</p>
  </>;
}
