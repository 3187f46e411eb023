// SPDX-License-Identifier: Apache-2.0
// English texts of restores and other failures.  The first page does not load them.
import en from "../en";

const texts = {
  incidents: {
    title: "Incidents",
    about: "Record each failure of this ledger, and what was done. Audit statements show them.",
    addFailure: "Record a failure",
    addContract: "Add the record of incidents",
    needsApproval: "The other admins must first approve the record of incidents. Then try again.",
    afterRestore: "After the restore",
    doubt: (from: string, to: string): string => `Changes from ${from} to ${to} may be lost.`,
    advice: "Ask the staff what they did in that time, and go through this list.",
    numbers: (list: string): string => `Running numbers of ${list}`,
    skipAdvice:
      "Continue after the highest number that was handed out, so that none is given twice.",
    needsVersion: "To skip the numbers that were handed out, save a new version of the register.",
    needsRole: "Someone with the right to do so must skip the numbers that were handed out.",
    continueAdvice: (next: string): string =>
      `The next one would be ${next}. If that was handed out, enter the record with the highest such number first, or a new record with a higher one.`,
    needsWriter:
      "Before anyone adds a record, someone with the right to do so must enter the one with the highest number that was handed out.",
    skip: "Skip numbers",
    newVersion: "New version",
    checks: {
      wallets: ["Revoked wallets", "Revoke them again, and repeat changes of roles and keys."],
      certificates: [
        "Certificates",
        "Run “jotchain site”. It keeps and names those that the ledger has lost.",
      ],
      withdrawals: ["Withdrawals", "Withdraw certificates and sign-offs again."],
      erasures: ["Erasures", "Values that were erased are back. Erase them again."],
      records: ["Records", "Enter lost records and corrections again."],
    },
    entry: "Entry in the ledger",
    entryAdvice: "This list stays until an admin has signed the entry. Audit statements show it.",
    addRestore: "Record the restore",
  },
};
Object.assign(en, texts);

export type IncidentTexts = typeof texts;
