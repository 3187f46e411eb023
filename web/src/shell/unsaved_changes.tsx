// SPDX-License-Identifier: Apache-2.0
// The changes that the user must look at after other nodes have replaced the blocks of hers.
import {isSealed} from "jotchain/disclosures";
import type {Action, Attention} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {listColumns} from "../registers/columns";
import {showKey, showValue} from "../registers/titles";
import {describeAction, entriesOf, isHiddenCollection} from "../state/descriptions";
import {describeError, describeMessage} from "../state/errors";
import {otherResults, settleChange, unsavedChanges} from "../state/open_questions";
import {useQuery} from "../state/query";
import {linkTo, linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/lost";
import {capitalise, describeProtocolAction, formatTime, labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {Value} from "../widgets/untyped_value";
import {Badge} from "../widgets/values";
import {type Unsaved, canSaveAgain, onlyFollows, readEntered, saveAgain} from "./save_again";

type OtherResult = Attention["other_results"][number];

const SHOWN_ACTIONS_MAX = 5;

export const labelActions = ({action, actions}: {action: string; actions?: number}): string =>
  capitalise(describeProtocolAction(action) ?? labelOf(action)) +
  (actions && actions > 1 ? ` (${actions})` : "");

/** A refused change has written no record, so the node names those in its arguments. */
function nameUnsaved(change: Unsaved): string {
  const {records = []} = change;
  const keys = records.filter(({key}) => key).map(({collection, key}) => showKey(collection, key));
  const more = change.actions > records.length ? ", …" : "";
  return labelActions(change) + (keys.length > 0 ? `: ${keys.join(", ")}${more}` : "");
}

function explain({code = "", needs_check: needsCheck, reason}: Unsaved): string {
  if (needsCheck) return t.lost.needsCheck;
  return t.lost.causes[code] ?? describeMessage(reason.replace(/^refused by the contract: /, ""));
}

/** A private value that a correction has left as it is appears only as its digest. */
function EnteredValues({call}: {call: Action}): VNode {
  const {action, record, revision: _, ...others} = call;
  const collection = describeAction(action)?.collection;
  const columns = collection ? listColumns(collection) : [];
  const values = [...entriesOf(record), ...entriesOf(others)].filter(
    ([name, value]) => !name.startsWith("@") && !isSealed(value),
  );
  return (
    <p class="entered">
      {values.map(([name, value], index) => {
        const column = columns.find((one) => one.name === name);
        const text = column && showValue(column, value);
        return (
          <>
            {index > 0 && " · "}
            {column?.label ?? labelOf(name)}: {text ? <bdi>{text}</bdi> : <Value value={value} />}
          </>
        );
      })}
    </p>
  );
}

type UnsavedProps = {change: Unsaved; onSave?: () => void; isBusy: boolean};

function UnsavedItem({change, onSave, isBusy}: UnsavedProps): VNode {
  const {actions = []} = useQuery([], () => readEntered(change), [change.id]).data ?? {};
  const first = change.records?.find(({collection}) => !isHiddenCollection(collection));
  const link =
    first &&
    (first.key ? linkToRecord(first.collection, first.key) : linkTo("records", first.collection));
  return (
    <li class="question">
      <div>
        <a href={link}>{nameUnsaved(change)}</a>
        {actions.slice(0, SHOWN_ACTIONS_MAX).map((call) => (
          <EnteredValues call={call} />
        ))}
        {actions.length > SHOWN_ACTIONS_MAX && <p>…</p>}
        <p class="hint">{explain(change)}</p>
        <div class="buttons">
          {onSave && (
            <Button disabled={isBusy} onClick={onSave}>
              {t.lost.saveAgain}
            </Button>
          )}
          <Button class="quiet" disabled={isBusy} onClick={() => settleChange(change.id)}>
            {t.lost.discard}
          </Button>
        </div>
      </div>
      <span class="under">
        <Badge state="refused">{change.status === "in_block" ? undefined : t.lost.notSaved}</Badge>
        {formatTime(change.since)}
      </span>
    </li>
  );
}

function describeDifference(difference: OtherResult["differences"][number]): string {
  const {collection, column, key = "", earlier_key: earlierKey = "", value, earlier} = difference;
  const [now, before] = [key, earlierKey].map((one) => showKey(collection, one));
  if (!column)
    return key && earlierKey
      ? t.lost.otherKey(now, before)
      : (key ? t.lost.alsoChanged : t.lost.notChanged)(now || before);
  const found = listColumns(collection).find(({name}) => name === column);
  const show = (one: unknown): string => (found && showValue(found, one)) || JSON.stringify(one);
  return t.lost.otherValue(now, found?.label ?? labelOf(column), show(value), show(earlier));
}

function OtherResultItem({result}: {result: OtherResult}): VNode {
  const first = result.differences.find(({key}) => key);
  return (
    <li class="question">
      <div>
        <a href={first && linkToRecord(first.collection, first.key!)}>{labelActions(result)}</a>
        <p>{result.differences.map(describeDifference).join(" ")}</p>
        <div class="buttons">
          <Button class="quiet" onClick={() => settleChange(result.id)}>
            {t.lost.noted}
          </Button>
        </div>
      </div>
      <span class="under">
        <Badge state="alone">{t.lost.otherResult}</Badge>
        {formatTime(result.since)}
      </span>
    </li>
  );
}

/**
 * A dropped change is safe from applying twice if it gets its number again.  So the user deals with
 * them in their order, and those that only follow are saved with the one before them.
 */
export function OpenQuestions(): VNode {
  const [error, setError] = useState<unknown>();
  const [isBusy, setBusy] = useState(false);
  const changes = unsavedChanges.value.toSorted((a, b) => a.seq - b.seq);
  const dropped = changes.filter(({status}) => status === "dropped");
  const saveFrom = async (change: Unsaved): Promise<void> => {
    const later = change === dropped[0] ? dropped.slice(1) : [];
    const end = later.findIndex((one) => !onlyFollows(one));
    setError(undefined);
    setBusy(true);
    try {
      for (const one of [change, ...later.slice(0, end < 0 ? undefined : end)])
        await saveAgain(one, nameUnsaved(one));
    } catch (cause) {
      setError(cause);
    } finally {
      setBusy(false);
    }
  };
  return (
    <>
      {dropped.length > 1 && <Note kind="warn" title={t.lost.inOrder} />}
      {!!error && <Note kind="bad" title={describeError(error)} />}
      <ul class="feed">
        {changes.map((change) => (
          <UnsavedItem
            key={change.id}
            change={change}
            isBusy={isBusy}
            onSave={
              canSaveAgain(change) && !dropped.includes(change, 1)
                ? () => saveFrom(change)
                : undefined
            }
          />
        ))}
        {otherResults.value.map((result) => (
          <OtherResultItem key={result.id} result={result} />
        ))}
      </ul>
    </>
  );
}
