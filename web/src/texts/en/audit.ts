// SPDX-License-Identifier: Apache-2.0
// English texts about earlier days and the change log.  The first page does not load them.
import en from "../en";
import "./register";

const texts = {
  reads: {
    link: "Who has read this?",
    ofRecord: (record: string): string => `Who has read ${record}`,
    ofData: "Who has read this data",
    purpose: (name: string): string =>
      `The people to whom this server of ${name} has given private values.`,
    notForYou:
      "The log of reads is only for the managers of this server, or for the admins if it has none.",
    notice:
      "This log is no proof, because those who run this server can change it. It leaves out other " +
      "servers, copies in PostgreSQL and columns that are not private.",
    rules: (days: string, zone: string): string =>
      `It joins repeats within ten minutes, and keeps a read for ${days} days. Times are in ${zone}.`,
    begins: (day: string): string => `It begins on ${day}.`,
    gaps: "The log has gaps.",
    gapBetween: (from: string, until: string, cause: string): string =>
      `Reads from ${from} to ${until} may be missing, because ${cause}.`,
    gapUntil: (until: string, cause: string): string =>
      `Reads until ${until} may be missing, because ${cause}.`,
    gapCauses: {
      restore: "the server was restored to an earlier state",
      write_failed: "the server could not write its log",
    },
    lacking: (count: string): string => `Unrecorded or damaged reads: at least ${count}.`,
    none: "The log has no such read.",
    count: (count: number): string => (count === 1 ? "1 read" : `${count} reads`),
    newest: (count: number): string => `The newest ${count} reads`,
    older: "Show earlier reads",
    tooManyToPrint: (count: string): string =>
      `At most ${count} reads can be printed. Choose a shorter period.`,
    columns: "Columns",
    way: "Way",
    anyRecord: "may have included any record",
    andMore: (count: string): string => `and ${count} more`,
    callers: {
      operator: "Someone who runs the server",
      visitor: "A visitor with the key of the file",
    } as Record<string, string>,
    parts: {"@reason": "reasons", "@earlier": "earlier values or reasons"} as Record<
      string,
      string
    >,
    ways: {
      list: "List",
      record: "Single record",
      history: "History",
      change_log: "Change log",
      derived: "Result of a formula",
      totals: "Totals or groups",
      file: "Download of a file",
      inbox: "Entry of the inbox",
      saved_view: "Saved filter",
      export: "Export",
      statement: "Statement",
      check: "Check of an import or a change",
      resubmission: "Own change that was lost",
      backup: "Encrypted backup",
    } as Record<string, string>,
  },
  audit: {
    asOf: "As of…",
    asOfTitle: "Show an earlier day",
    day: "At the end of",
    show: "Show",
    otherDay: "Another day…",
    present: "Show the present",
    zone: "Time zone",
    zones: {contract: "Register", local: "Computer", utc: "UTC"},
    endOfDay: (day: string, zone: string, block?: string): string =>
      `As of the end of ${day}, ${zone}${block ? ` (block ${block})` : ""}.`,
    notOver: "This day is not over, so further changes can follow.",
    noRecords: "There were no records then",
    noRecord: "This record did not exist then",
    firstRecords: (count: number): string => `The first ${count} records`,
    more: "Show more",

    from: "From",
    until: "Until",
    what: "What",
    all: "All",
    rights: "People and rights",
    contracts: "Registers and actions",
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
      wallet: "Person",
      role: "Role",
      organisation: "Organisation",
      organisations: "Organisations",
      contract: "Register",
      function: "Function",
    },
    /** These parts have the height of the change that sets them, which only an export shows. */
    states: {revoked: "Revoked", suspended: "Suspended", retired: "Retired"} as Record<
      string,
      string
    >,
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
