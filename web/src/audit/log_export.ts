// SPDX-License-Identifier: Apache-2.0
// Writes the change log as a table with a row for each changed member.
import {isSealed} from "jotchain/disclosures";
import type {ChangeLogOptions, LoggedChange} from "jotchain/types";
import {describeApprovals, listReasons, nameActions, nameAuthor} from "../records/authorship";
import {nameZone} from "../records/days";
import {type ExportFormat, downloadTable, flatten, toCell} from "../records/export";
import type {Member} from "../registers/members";
import {type Titles, showValue} from "../registers/titles";
import {nameOrganisation} from "../state/network";
import {t} from "../texts";
import "../texts/en_audit";
import {describeSealed} from "../widgets/values";
import {
  kindOf,
  labelErased,
  listDifferences,
  nameSubject,
  readLog,
  readLogTitles,
  toZone,
} from "./logged_changes";

const writePlain = (value: unknown, isPrivate: boolean): string =>
  isSealed(value) ? `(${describeSealed(value[0]["..."])})` : String(toCell(value, isPrivate));

function writeValue(member: Member, value: unknown, titles: Titles): string {
  return (
    showValue(member, value, titles) ||
    flatten(value, member.name)
      .map(
        ([path, part]) =>
          (path === member.name ? "" : `${path}: `) + writePlain(part, member.isPrivate),
      )
      .join(", ")
  );
}

function listRows(change: LoggedChange, offset: number, titles: Titles): (string | number)[][] {
  const {iat, key, organisation, height, transaction} = change;
  const members = change.erased
    ? labelErased(change).map((label) => [label, "", ""])
    : listDifferences(change).map(({member, before, after}) => [
        member.label,
        writeValue(member, before, titles),
        writeValue(member, after, titles),
      ]);
  const start = [
    toZone(iat, offset).toJSON().slice(0, 19).replace("T", " "),
    ...nameSubject(change, titles),
    key,
    t.audit.kinds[kindOf(change)],
  ];
  const end = [
    nameAuthor(change),
    organisation ? nameOrganisation(organisation) : "",
    nameActions(change),
    listReasons(change)
      .map((reason) => writePlain(reason, false))
      .join("; "),
    describeApprovals(change),
    height,
    transaction,
  ];
  return (members.length > 0 ? members : [["", "", ""]]).map((cells) => [start, cells, end].flat());
}

export async function exportLog(options: ChangeLogOptions, format: ExportFormat): Promise<void> {
  const {changes, offset} = await readLog(options, Infinity);
  const titles = await readLogTitles(changes);
  const words = t.audit;
  const header = [
    `${words.time} (${nameZone(offset)})`,
    words.collection,
    words.record,
    t.labels.id,
    words.change,
    words.member,
    words.old,
    words.new,
    words.person,
    words.organisation,
    words.action,
    words.reason,
    words.approvals,
    words.block,
    words.transaction,
  ];
  const rows = changes.flatMap((change) => listRows(change, offset, titles));
  await downloadTable("change-log", [header, ...rows], format);
}
