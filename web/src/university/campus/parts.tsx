// SPDX-License-Identifier: Apache-2.0
// Buttons that several pages have.
import {mayCall} from "../../state/network";
import {linkTo} from "../../state/router";
import {t} from "../../texts";
import {Button} from "../../ui/basics";
import {KINDS} from "./data";

/** A button that is there only for people who may call the function. */
export const CallButton = ({needs, ...props}: {needs: string} & Parameters<typeof Button>[0]) =>
  mayCall(needs) ? <Button {...props}/> : null;

const loadSheets = () => import("./sheets");

export const ImportButton = ({name}: {name: string}) =>
  <CallButton needs={name} icon="import" href={linkTo("import", name)}>
    {t.university.importList}
  </CallButton>;

export const AddButton = ({to, ...props}: {to: keyof typeof KINDS; class?: string}) =>
  <CallButton needs={KINDS[to].add} icon="plus" class={props.class}
    onClick={async () => (await loadSheets()).addEntry(to)}>
    {t.university.add[to]}
  </CallButton>;

export const openEnrolment = async (students: string[]) =>
  (await loadSheets()).enrol({collection: "courses", given: students});

export const EnrolButton = ({students}: {students: string[]}) =>
  <CallButton needs="enrol_student" onClick={() => openEnrolment(students)}>
    {t.university.enrol}
  </CallButton>;
