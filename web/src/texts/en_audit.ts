// SPDX-License-Identifier: Apache-2.0
// English texts about earlier days and the change log.  The first page does not load them.
import en from "./en";
import "./en_register";

const texts = {
  audit: {
    asOf: "As of…",
    asOfTitle: "Show an earlier day",
    day: "At the end of",
    show: "Show",
    otherDay: "Another day…",
    present: "Show the present",
    zone: "Time zone",
    zones: {contract: "That of the register", local: "That of this computer", utc: "UTC"},
    endOfDay: (day: string, zone: string, block: string): string =>
      `As of the end of ${day}, ${zone} (block ${block}).`,
    notOver: "This day is not over, so further changes can follow.",
    noRecords: "There were no records then",
    noRecord: "This record did not exist then",
    firstRecords: (count: number): string => `The first ${count} records`,
    more: "Show more",

    from: "From",
    until: "Until",
    what: "What",
    all: "All",
    rights: "Participants and rights",
    contracts: "Contracts and functions",
    person: "Person",
    organisation: "Organisation",
    action: "Action",
    timesIn: (zone: string): string =>
      `Days and times are in ${zone}. The newest change comes first.`,
    noChanges: "No change meets these conditions",
    changes: (count: number): string => `${count} ${count === 1 ? "change" : "changes"}`,
    newest: (count: number): string => `The newest ${count} changes`,
    tooManyToPrint: (max: string): string =>
      `At most ${max} changes can be printed. Choose a shorter period, or export them.`,
    onlyOnePage: "This is only a part of the changes. The button “Print” prints all of them.",
    fromSnapshot: (block: string): string =>
      `The changes up to block ${block} are missing. This node is still checking them.`,
    time: "Time",
    collection: "Table",
    record: "Record",
    change: "Change",
    member: "Column",
    old: "Old value",
    new: "New value",
    reason: "Reason",
    approvals: "Approvals",
    block: "Block",
    transaction: "Transaction",
    kinds: {created: "Added", changed: "Changed", deleted: "Deleted", erased: "Erased"},
    erasedEarlier: (labels: string): string => `erased the earlier private values of ${labels}`,
    approved: (proposer: string, admins: string): string =>
      `Proposed by ${proposer}, approved by ${admins}`,
    /** The records of the protocol, and their members. */
    subjects: {
      wallet: "Participant",
      role: "Role",
      organisation: "Organisation",
      organisations: "Organisations",
      contract: "Contract",
      function: "Function",
    },
    parts: {
      name: "Name",
      roles: "Roles",
      jwk: "Key",
      revoked: "Revoked in block",
      organisation: "Organisation",
      appointments: "Appointments",
      wallets: "Holders",
      ids: "Organisations",
      managers: "Managers",
      staff: "Number of staff",
      suspended: "Suspended in block",
      version: "Version",
      source: "Source",
      functions: "Functions",
      collections: "Tables",
      description: "Description",
      held: "Key held by the node",
      held_until: "Key held by the node up to block",
      retired: "Retired in block",
    } as Record<string, string>,
  },
};
Object.assign(en, texts);

export type AuditTexts = typeof texts;
