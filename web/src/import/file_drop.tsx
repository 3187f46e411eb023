// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children, JSX} from "preact";
import {useRef, useState} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/import";
import {Button, Icon, Note} from "../ui/basics";
import {FILE_MIB_MAX} from "./preview";
import {describeFailure} from "./remarks";

/** `bytes` is a copy: the node gets the file several times, and the user may save it meanwhile. */
export type ChosenFile = {name: string; bytes: Blob};

type Props = {
  title: string;
  advice: string;
  /** What it throws is shown as the reason why the file is refused. */
  onChoose: (file: ChosenFile) => unknown;
  /** Further buttons. */
  children?: Children;
};

export function FileDrop({title, advice, onChoose, children}: Props): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const [refusal, setRefusal] = useState("");
  const [isReading, setReading] = useState(false);
  async function read(file?: File): Promise<void> {
    if (!file || isReading) return;
    input.current!.value = ""; // The user may choose the same file again after correcting it.
    setReading(true);
    try {
      if (file.size > FILE_MIB_MAX << 20) throw new Error(t.import.tooLarge(FILE_MIB_MAX));
      await onChoose({name: file.name, bytes: new Blob([await file.arrayBuffer()])});
    } catch (error) {
      setRefusal(describeFailure(error));
    }
    setReading(false);
  }
  function drop(event: DragEvent): void {
    event.preventDefault();
    read(event.dataTransfer?.files[0]);
  }
  return (
    <>
      {refusal && <Note kind="bad" title={refusal} />}
      <div class="drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
        <Icon name="import" />
        <h2>{isReading ? t.common.loading : title}</h2>
        <p>{advice}</p>
        <input
          ref={input}
          type="file"
          accept=".csv,.tsv,.txt,.xlsx,.xlsm,.ods"
          hidden
          onChange={({currentTarget}) => read(currentTarget.files?.[0])}
        />
        <div class="row">
          <Button class="main" onClick={() => input.current!.click()}>
            {t.import.choose}
          </Button>
          {children}
        </div>
      </div>
      <p class="under after">{t.import.sentToNode}</p>
    </>
  );
}
