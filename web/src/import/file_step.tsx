// SPDX-License-Identifier: Apache-2.0
import type {LedgerFunction} from "jotchain/types";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {ReaderFields, findObstacle} from "../forms/readers";
import {mayImport} from "../registers/schema";
import {findFunction, functions} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {downloadExample} from "./downloads";
import {type ChosenFile, FileDrop} from "./file_drop";
import {Source} from "./source";

type Props = {
  target: LedgerFunction;
  onTarget: (target: LedgerFunction) => void;
  onRead: (source: Source) => void;
};

export function FileStep({target, onTarget, onRead}: Props) {
  const [isReading, setReading] = useState(false);
  const reading = useRef<Source | undefined>(undefined);
  useLayoutEffect(() => () => reading.current?.stop(), []);
  async function read({name, bytes}: ChosenFile) {
    const obstacle = findObstacle(target);
    if (obstacle) throw new Error(obstacle);
    const source = reading.current = new Source(target, name, bytes);
    setReading(true);
    await source.read();
    setReading(false);
    reading.current = undefined;
    if (source.error.value) throw source.error.value;
    onRead(source);
  }
  return <>
    <div class="field short">
      <label for="import-function">{t.import.whichFunction}</label>
      <select id="import-function" value={target.name} disabled={isReading}
        onChange={({currentTarget}) => onTarget(findFunction(currentTarget.value)!)}>
        {functions.value.filter(mayImport)
          .map(({name}) => <option value={name}>{labelOf(name)}</option>)}
      </select>
    </div>
    <ReaderFields called={target}/>
    <FileDrop title={t.import.drop} advice={t.import.dropAdvice} onChoose={read}>
      <Button onClick={() => downloadExample(target)}>{t.import.example}</Button>
    </FileDrop>
  </>;
}
