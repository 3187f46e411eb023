// SPDX-License-Identifier: Apache-2.0
import type {LedgerFunction} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {ReaderFields, findObstacle} from "../forms/readers";
import {t} from "../texts";
import "../texts/en/import";
import {Button, Note} from "../ui/basics";
import {downloadExample} from "./downloads";
import {type ChosenFile, FileDrop} from "./file_drop";
import {leaveOutOverwriting} from "./overwriting";
import {findUsualUpdate} from "./purpose";
import {describeFailure} from "./remarks";
import {Source} from "./source";
import {TargetField, type TargetProps} from "./target_field";
import {type Placement, placeByHeadings, placeInOrigin} from "./targets";

export function FileStep(props: TargetProps & {onRead: (source: Source) => void}): VNode {
  const {target, onTarget, onRead} = props;
  // Until the user chooses, the target is only the table from which she came.
  const [isChosen, setChosen] = useState(false);
  const [isReading, setReading] = useState(false);
  // This file waits until the user has said where it goes.
  const [unplaced, setUnplaced] = useState<ChosenFile & {compared: Source[]}>();
  const [refusal, setRefusal] = useState("");
  const reading = useRef<Source | undefined>(undefined);
  useLayoutEffect(() => () => reading.current?.stop(), []);
  async function read(source: Source): Promise<void> {
    const obstacle = findObstacle(source.target);
    if (obstacle) throw new Error(obstacle);
    reading.current = source;
    setReading(true);
    await source.read();
    setReading(false);
    reading.current = undefined;
    if (source.error.value) throw source.error.value;
  }
  async function findPlace(file: ChosenFile): Promise<Placement> {
    if (!target) return placeByHeadings(file, read);
    const source = new Source(target, file.name, file.bytes);
    await read(source);
    return isChosen ? {source, compared: []} : placeInOrigin(source, read);
  }
  async function place(file: ChosenFile): Promise<void> {
    const {source, compared} = await findPlace(file);
    const update = source && (await findUsualUpdate(source));
    if (update) await read(update);
    if (source) {
      setReading(true);
      await leaveOutOverwriting((reading.current = update ?? source)).finally(() => setReading(false));
      reading.current = undefined;
      return onRead(update ?? source);
    }
    onTarget(undefined);
    setUnplaced({...file, compared});
  }
  function choose(chosen?: LedgerFunction): void {
    setChosen(true);
    onTarget(chosen);
  }
  const goOn = (): Promise<void> =>
    place(unplaced!).catch((error) => setRefusal(describeFailure(error)));
  function forget(): void {
    setUnplaced(undefined);
    setRefusal("");
  }
  return (
    <>
      <div role="status">
        {unplaced && (
          <Note kind="warn" title={<bdi>{t.import.whichTable(unplaced.name)}</bdi>}>
            {t.import.whichTableAdvice}
          </Note>
        )}
      </div>
      <TargetField
        target={target}
        onTarget={choose}
        compared={unplaced?.compared}
        noTarget={unplaced ? "" : t.import.byHeadings}
        isDisabled={isReading}
      />
      {target && <ReaderFields called={target} />}
      {refusal && <Note kind="bad" title={refusal} />}
      {unplaced ? (
        <div class="buttons">
          <Button class="main" disabled={!target || isReading} onClick={goOn}>
            {t.import.goOn}
          </Button>
          <Button onClick={forget}>{t.common.back}</Button>
        </div>
      ) : (
        <FileDrop title={t.import.drop} advice={t.import.dropAdvice} onChoose={place}>
          {target && <Button onClick={() => downloadExample(target)}>{t.import.example}</Button>}
        </FileDrop>
      )}
    </>
  );
}
