// SPDX-License-Identifier: Apache-2.0
import {READERS} from "jotchain/schema";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {Call} from "../forms/call";
import {Part} from "../forms/fields";
import {ReaderFields, findObstacle} from "../forms/readers";
import {ReasonField} from "../forms/reason";
import {describeFailure} from "../forms/refusals";
import {save} from "../state/changes";
import {textsOf} from "../state/descriptions";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/transfer";
import {formatTime} from "../texts/format";
import {Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import type {TitledRecord} from "./action_sheets";
import {ColumnValue} from "./column_value";
import {reportFailure} from "./failure";
import {type Restoration, planRestore} from "./restore";

function Changes({plan: {differences, titles}}: {plan: Restoration}): VNode {
  const hasPresent = differences.some(({before}) => before !== undefined);
  return (
    <table class="restored">
      <thead>
        <tr>
          <th>{t.register.column}</th>
          {hasPresent && <th>{t.restore.now}</th>}
          <th>{t.restore.afterwards}</th>
        </tr>
      </thead>
      <tbody>
        {differences.map(({column, before, after}) => (
          <tr>
            <th scope="row">{column.label}</th>
            {[...(hasPresent ? [before] : []), after].map((value) => (
              <td>
                {value === undefined ? (
                  <span class="under">{t.records.empty}</span>
                ) : (
                  <ColumnValue {...{column, value, titles}} isPlain />
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function RestoreSheet({record, plan}: {record: TitledRecord; plan: Restoration}): VNode {
  const {collection, key, title} = record;
  const {called, action, lost, warning, revision} = plan;
  const [call] = useState(() => {
    const made = new Call(called, action, textsOf(action[READERS]));
    // A required reason must be the words of the user.
    if (made.reason.draft?.isOptional) made.reason.draft.text.value = t.restore.reason(revision);
    return made;
  });
  const fields = plan.asked
    .flatMap((name) => call.draft.find(["record", name]) ?? [])
    .filter((field) => field.isAsked && !field.attachment && field.kind !== "list");
  function submit(): unknown {
    const obstacle = findObstacle(called, call.readers.value);
    if (obstacle) throw new Error(obstacle);
    const description = {
      title: t.restore.done(title),
      link: linkToRecord(collection, key),
      records: [{collection, key}],
    };
    const entered = fields
      .filter(({value}) => value !== undefined)
      .map(({name, value}) => [name, value]);
    const values = {...(action.record as object), ...Object.fromEntries(entered)};
    return (
      fields.every((field) => field.validate()) &&
      call.reason.validate() &&
      save({...action, record: values, ...call.sharedArguments}, description, [called]).catch(
        (error: unknown) => Promise.reject(new Error(describeFailure(error))),
      )
    );
  }
  const hasChanges = plan.differences.length > 0;
  return (
    <Sheet
      title={t.restore.title(title)}
      action={hasChanges ? t.restore.restore : undefined}
      onSubmit={submit}
    >
      {lost.length > 0 && (
        <Note kind="warn" title={t.restore.lost}>
          {lost.map((sentence) => (
            <span class="line">{sentence} </span>
          ))}
        </Note>
      )}
      <p>{hasChanges ? t.restore.effect(revision, formatTime(plan.time)) : t.restore.nothing}</p>
      {hasChanges && (
        <>
          <Changes plan={plan} />
          {fields.length > 0 && (
            <div class="fields after">
              {fields.map((field) => (
                <Part key={field.id} draft={field} label={field.label} />
              ))}
            </div>
          )}
          <ReasonField reason={call.reason} />
          <ReaderFields called={called} chosen={call.readers} draft={call.draft} />
          {warning && <Note kind="warn" title={warning} />}
        </>
      )}
    </Sheet>
  );
}

/** Without a revision, the record is deleted, and gets its last values. */
export const openRestore = (record: TitledRecord, revision?: number): Promise<void> =>
  planRestore(record.collection, record.key, revision).then(
    (plan) => showDialog(<RestoreSheet record={record} plan={plan} />),
    reportFailure(t.restore.title(record.title)),
  );
