// SPDX-License-Identifier: Apache-2.0
// The forms that undo an enrolment and correct the ID of a student.
import type {Action, Row} from "jotchain/types";
import {useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../../bulk/progress";
import {saveInOrder} from "../../bulk/save_each";
import {isEmptyList} from "../../registers/arguments";
import {save} from "../../state/changes";
import {findKeys, findLookAlike} from "../../state/keys";
import {listAllRecords} from "../../state/records";
import {linkTo, navigate} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/forms";
import "../texts/en_pages";
import {cleanText} from "../../texts/unicode";
import {Note} from "../../ui/basics";
import {Field} from "../../ui/field";
import {showDialog} from "../../widgets/dialog";
import {Sheet} from "../../widgets/sheet";
import {type Enrolment, type Entry, type Seat, titleOf} from "./data";

/** If a grade arrives that the user has not seen, the contract refuses the cancellation. */
export function CancelSheet({
  seat: {
    key,
    value: {course, student, grade},
  },
}: {
  seat: Row<Seat>;
}) {
  const hasGrade = !!grade && !isEmptyList(grade.value.grade);
  const names = hasGrade ? ["erase_grade", "cancel_enrolment"] : ["cancel_enrolment"];
  const submit = () =>
    save(
      names.map((action) => ({action, course, student})),
      {
        title: t.campus.cancelled(student, course),
        link: linkTo("courses", course),
        records: [{collection: "enrolments", key}],
      },
    );
  return (
    <Sheet
      title={t.campus.cancelEnrolment}
      action={t.campus.cancelEnrolment}
      isDangerous={hasGrade}
      onSubmit={submit}
    >
      <p>{t.campus.cancelEffect(student, course)}</p>
      {hasGrade && (
        <Note kind="warn" title={t.campus.cancelGrade}>
          {t.campus.certificatesChange}
        </Note>
      )}
    </Sheet>
  );
}

/** The new ID and the first enrolments are one transaction.  Further ones follow it. */
async function changeId(student: string, newId: string, monitor: Monitor) {
  const enrolments = await listAllRecords<Enrolment>("enrolments", {where: {student}});
  const actions: Action[] = [
    {action: "change_student_id", student, new_id: newId},
    ...enrolments.map(({value: {course}}) => ({
      action: "move_enrolment",
      course,
      student,
      new_id: newId,
    })),
  ];
  const description = {title: t.campus.changedId(student, newId), link: linkTo("students", newId)};
  const record = {collection: "students", key: newId};
  const rows = actions.map((action) => ({record, actions: [action]}));
  const refusal = await saveInOrder(rows, description, monitor);
  if (!refusal) return navigate(description.link);
  showDialog(
    <Sheet title={t.campus.correctId}>
      <Note kind="bad" title={refusal}>
        {t.campus.partlyMoved(student, newId)}
      </Note>
    </Sheet>,
  );
}

export function ChangeIdSheet({row: {key, value}}: {row: Row<Entry>}) {
  const [error, setError] = useState("");
  const [warnedOf, setWarnedOf] = useState("");
  const [monitor] = useState(() => new Monitor());
  async function submit(form: HTMLFormElement) {
    const newId = cleanText(String(new FormData(form).get("id")));
    const others = newId === warnedOf ? [] : await findKeys([newId]);
    const similar = findLookAlike(
      others.filter((one) => one.key !== key),
      ["students"],
      newId,
    );
    setWarnedOf(newId);
    setError(similar ? t.forms.looksLike(similar) : newId ? "" : t.forms.missing(t.campus.newId));
    return !!newId && !similar && changeId(key, newId, monitor);
  }
  return (
    <Sheet title={t.campus.correctId} action={t.common.save} onSubmit={submit}>
      <BulkProgress monitor={monitor} />
      <p>{t.campus.changeIdEffect(titleOf("students", key, value.name), key)}</p>
      <p>{t.campus.certificatesChange}</p>
      <Field label={t.campus.newId} hint={t.campus.idIsPublic} error={error}>
        {(control) => (
          <input {...control} name="id" autocomplete="off" maxLength={32} defaultValue={key} />
        )}
      </Field>
    </Sheet>
  );
}
