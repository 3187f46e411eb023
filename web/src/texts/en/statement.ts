// SPDX-License-Identifier: Apache-2.0
// English texts of statements.  The first page does not load them.
import en from "../en";

const texts = {
  statement: {
    button: "Audit statement",
    title: "Audit statement for an inspector",
    about:
      "One file proves all rows on a day, their totals and all changes. It has a workbook, " +
      "and all earlier values that are not private.",
    exportFirst: "Export your records first.",
    exportAdvice:
      "One file gets the records, their private values and the attached files. After you have " +
      "left, only the operator of your server can make it.",
    export: "Export",
    at: "Rows at the end of",
    from: "Changes from",
    daysHint: "Without these days, it has the present rows and all changes.",
    lateBeginning: "The period begins after its end.",
    collections: "Also include",
    tooManyTables: (limit: number): string =>
      `A statement can have ${limit} tables. Make a second one for the others.`,
    owner: "Organisation",
    allOwners: "All organisations",
    ownerHint: "Records of others that name it are included. The rest show only when they changed.",
    private: "Include private values",
    privateHint:
      "Everyone who gets the file can read the private values and reasons in it. " +
      "A later erasure does not reach the file.",
    files: "Include attached files",
    filesHint: "Private files come only with the private values.",
    make: "Make audit statement",
    making: "The node is making the audit statement.",
    saved: (name: string): string => `${name} was saved.`,
    complete: "Complete up to",
    incomplete: "The day has not ended in the ledger, so later changes may be missing.",
    rows: "Rows",
    changes: "Changes",
    privateValues: "Private values",
    attachedFiles: "Attached files",
    given: (given: string, withheld: string): string => `${given} included, ${withheld} withheld`,
    removedValues: "Values that no longer exist",
    removed: (erased: string, expired: string): string => `${erased} erased, ${expired} expired`,
    howToCheck:
      "Send the file as it is. The inspector checks it with the page verify.html or " +
      "with jotchain verify, and needs this id of the network from another source:",
  },
};
Object.assign(en, texts);

export type StatementTexts = typeof texts;
