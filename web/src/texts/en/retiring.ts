// SPDX-License-Identifier: Apache-2.0
// English texts for erasing many records, and for retiring tables.
import en from "../en";

const texts = {
  erasing: {
    withLinked: "Erase with all linked records",
    task: "Erasing",
    records: (count: number, shown: string): string =>
      `${shown} ${count === 1 ? "record" : "records"}`,
    ticked: (count: number, shown: string): string =>
      `${shown} ticked ${count === 1 ? "record" : "records"}`,
    more: (count: string): string => `${count} more`,
    searching: "The page looks for all records that refer to them. Nothing is erased yet.",
    nothingLeft: "No private value is left to erase.",
    doubtful: (count: number): string =>
      `Not ticked below, because they may also concern somebody else: ${count}.`,
    orphans: {
      title: "Only erased records will refer to these",
      advice: "They keep their private values unless you tick them.",
      stay: "Their private values stay.",
      all: (count: string): string => `Erase all ${count} too`,
      kept: "Only erased records will refer to these, but you cannot erase them",
    },
    repeat: "To finish, start the same erasure again. It takes only what is left.",
  },
  withholding: {
    open: "Leave out…",
    title: "Leave out of the export and the printout",
    advice:
      "Tick what the person must not get, such as the name of somebody else. Nothing is erased.",
    reasons: "With a column, the reasons for the changes of its table are left out too.",
    apply: "Leave out the ticked",
    columns: (table: string): string => `Columns of ${table}`,
    records: (table: string): string => `Records of ${table}`,
    note: "Some data is withheld.",
    withheldRecords: (table: string, count: string): string =>
      `Records of ${table} that are withheld: ${count}.`,
    withheldColumns: (table: string, labels: string): string =>
      `Withheld in ${table}: ${labels}, and the reasons for changes.`,
  },
  retiring: {
    table: "Retire the table",
    register: "Retire the register",
    title: (names: string): string => `Retire ${names}`,
    resume: "Continue the retirement",
    confirm: "Erase and retire",
    reopen: "Open it again instead",
    isClosed: "This table is being retired, so nobody can add or change a record.",
    isRetired: "This table is retired.",
    isRetiredRegister: "This register is retired.",
    steps:
      "Each table is first closed to new entries. Then its private values are erased, and it leaves the menu with its views. After an interruption, you or a colleague can continue above the table.",
    twoApprovals: "The other admins approve twice: before anything is erased, and at the end.",
    adminFinishes: "When all private values are erased, an admin finishes the retirement.",
    comeBack: "If a step is left after the approval, continue above the table.",
    waitsFor: "The retirement cannot end until these records are erased:",
    offersEnd: (titles: string): string => `These published views and forms end: ${titles}.`,
    entriesWait: (count: number, shown: string): string =>
      `${shown} ${count === 1 ? "entry still waits" : "entries still wait"} in the inbox.`,
    rejectEntries: "A retirement does not erase the answers of an entry. To erase them, reject it:",
    whatGoes: "What is erased",
    valuesGo: (day: string): string =>
      `All private values, files and reasons are erased, also those of deleted records, earlier versions and removed columns. They are removed on ${day}.`,
    whatStays: "What stays permanently",
    publicStay: (table: string, columns: string): string =>
      `What is not private in ${table}: ${columns}`,
    othersStay: [
      "Earlier values and reasons that were not private",
      "The names of tables, columns, choices and views",
      "Who has changed which record, and when",
    ],
    isFinal: "I know that the erasure cannot be undone.",
    referredTo: (table: string): string =>
      `${table} refers to this table. First retire ${table} or remove its column, or retire the whole register.`,
    usedByActions: (names: string): string =>
      `These actions of another register need the table: ${names}.`,
    noErase: (table: string): string =>
      `${table} has private values that this dialog cannot erase. First withdraw or delete its records.`,
    done: "The retirement is complete.",
    again: "You can use the same names again. A new table begins empty.",
    roles: {
      unused: (roles: string): string => `Only retired tables needed these roles: ${roles}.`,
      take: "Take the roles away",
      advice:
        "The ticked roles are taken from all who have them. Keep one that a program still asks for.",
      byOthers: (names: string): string =>
        `You cannot change the roles of ${names}. A manager does that for the staff, and an admin for all others.`,
      approval: "Other admins must approve before an organisation loses a role.",
    },
  },
};
Object.assign(en, texts);

export type RetiringTexts = typeof texts;
