// SPDX-License-Identifier: Apache-2.0
// The answers that differ from a present record.  The user ticks those that it gets.
import type {VNode} from "preact";
import {NameAndSize} from "../files/file_name";
import {ReaderFields} from "../forms/readers";
import {ReasonField} from "../forms/reason";
import {ValueOrEmpty} from "../records/differences";
import {listGivenSignOffs} from "../records/offers";
import {memberOf} from "../state/descriptions";
import {t} from "../texts";
import {formatList} from "../texts/format";
import {Note} from "../ui/basics";
import {OwnKeyNote} from "../widgets/held_keys";
import type {Correction, NewValue} from "./writes";

type Props = {correction: Correction};

const Difference = ({correction, column, answer, field}: Props & NewValue): VNode => (
  <>
    <label class="tickbox">
      <input
        type="checkbox"
        id={field?.id}
        disabled={!field}
        checked={!!field && correction.taken.value.includes(field)}
        onChange={() => correction.toggle(field!)}
      />
      <span>
        {column.label}:{" "}
        <del>
          <ValueOrEmpty column={column} value={memberOf(correction.record.shown, column.name)} />
        </del>{" "}
        →{" "}
        <ins>
          {answer instanceof File ? (
            <NameAndSize name={answer.name} size={answer.size} />
          ) : (
            <ValueOrEmpty column={column} value={answer} />
          )}
        </ins>{" "}
        {!field && <small>{t.inbox.cannotTake}</small>}
      </span>
    </label>
    <p class="error" aria-live="polite">
      {field?.error.value}
    </p>
  </>
);

export function CorrectionFields({correction}: Props): VNode {
  const {call, collection, differences, record, taken} = correction;
  const given = listGivenSignOffs(collection, record.shown).map(({meaning}) => meaning);
  return (
    <>
      <p class="hint">{differences.length > 0 ? t.inbox.tickToTake : t.inbox.noDifferences}</p>
      {differences.map((one) => (
        <Difference key={one.column.name} correction={correction} {...one} />
      ))}
      {call && taken.value.length > 0 && (
        <>
          <OwnKeyNote action={call.called.name} />
          {given.length > 0 && (
            <Note kind="warn" title={t.signs.changeRemoves(formatList(given))} />
          )}
          <ReasonField reason={call.reason} />
          <ReaderFields called={call.called} chosen={call.readers} draft={call.draft} />
        </>
      )}
    </>
  );
}
