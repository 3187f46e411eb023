// SPDX-License-Identifier: Apache-2.0
import {formatNumber} from "../texts/format";

const records = (count: number): string =>
  count === 1 ? "1 record" : `${formatNumber(count)} records`;

const texts = {
  buttons: {
    template: {
      purpose:
        "A button does routine work, such as a renewal. It appears on each record, and for ticked rows.",
      notSetUp: "Buttons are not set up yet",
      setUpAdvice: "An admin does this once. It changes no register.",
      addContract: "Set up buttons",
      needsApproval: "Buttons are set up as soon as the other admins have approved.",
      needsRole: (role: string): string =>
        `To define buttons, you need the role ${role}. An admin or your manager gives it on this page.`,
      editors: "Who may define",
      one: "Button",
      none: "This table has no buttons yet",
      add: "New button",
      nameTaken: "A button with this name exists. Enter another name.",
      leave: "This button is not saved. Leave the page?",
      conflict: "A colleague has changed this button meanwhile.",
    },
    isPublic: "A button is not private, nor is any text or number in its formulas.",
    isPublicAdvice: "Type no personal data. A private column can fill only a private column.",
    name: "Name of the button",
    condition: {
      title: "It applies to",
      view: "View",
      allRecords: "All records",
      removedView: "A view that was removed",
      addFilter: "Add a filter",
      isLost:
        "The condition of this button uses a view or a column that was removed, or that is hidden from you. It does not run until its condition is edited.",
      dropLost: "Remove that filter",
      isPrivate: (label: string): string =>
        `The condition is not private, so it cannot name a private text of ${label}. Remove that filter.`,
      unmet: "It does not meet the condition of the button.",
      undecided:
        "It is not known whether it meets the condition, because a value is hidden or missing.",
    },
    recent: {
      every: "How often it may add to one record",
      periods: {year: "About once a year", month: "About once a month", day: "Once a day"},
      title: (count: number): string =>
        `Left out, because they have their rows already: ${records(count)}`,
      ranOn: (day: string): string => `It has a row of this button from ${day}.`,
      tickAll: "Tick all",
      include: "Include the ticked records",
    },
    onlyAdded: "The letter lists only the rows that this run adds",
    newest: "Newest so far:",
    savedOn: "saved on",
    changes: "Changes of the record",
    setColumn: "Set a column",
    empties: "empty",
    remove: (label: string): string => `Remove: ${label}`,
    addRecord: "Add a linked record",
    newRecord: (singular: string): string => `New: ${singular}`,
    removeRecord: "Do not add this record",
    typedKey: (label: string): string =>
      `${label} continues the series that most records have, unless you give it a formula.`,
    certificate: "Issue the certificate again",
    letter: "Open a letter",
    noLetter: "None",
    otherWording: "A wording that is deleted, or belongs to another office",
    formulaAdvice:
      'Each formula sees the record as it is before the change. Put a text in "quotation marks".',
    correctFormulas: "Correct the marked formulas.",
    lacks: (singular: string, label: string): string =>
      `The new record (${singular}) needs a formula for ${label}.`,
    faults: {
      unreadable: "This button is not valid. Restore an earlier revision from its history.",
      tooLong:
        "This button is too large. It can have 64 formulas with about 7,000 characters in all, and add 8 records.",
      noChange: "A button must set a column or add a linked record.",
    },
    refusals: {
      private_input: "This column is not private, so its formula cannot use a private column.",
      formula_type: "The result of this formula does not suit the column.",
      formula_stale:
        "This formula uses a column that was removed, or that has another type now. Write it again.",
      no_column: "This column was removed, or no formula can fill it.",
    },
    mustBeEdited: (place: string, fault: string): string =>
      `This button must be edited first. ${place}: ${fault}`,
    notAllowed: "You may not make the changes of this button.",
    phases: {
      planning: "The changes are being calculated and checked…",
      saving: "The changes are being saved…",
      issuing: "The certificates are being issued…",
    },
    willChange: (count: number): string => `Changes of ${records(count)}`,
    leftOut: (count: number): string => `Left out: ${records(count)}`,
    alreadyDone: (count: number): string =>
      `The unfinished run has already changed ${records(count)}, and does not do so again.`,
    agreeToKeys: (keys: string): string => `Continue with ${keys}`,
    guessedKeys:
      "The IDs seem to contain a date, or have no common pattern. If this one is wrong, add the first record yourself.",
    exposes: (from: string, to: string, readers: string): string =>
      `“${from}” goes into “${to}”, which has further readers: ${readers}.`,
    readers: {
      view: (name: string): string => `anybody, once the view “${name}” is published`,
      organisations: "other organisations",
      certificate: (table: string): string => `those who get a certificate of ${table}`,
      role: (role: string): string => `the role ${role}`,
    },
    confirmReaders: "A private value would get further readers. If you want that, save again.",
    overtaken:
      "It was changed in another way since this run began. Look at it. When this run has ended, you can press the button again.",
    registerChanged:
      "Nothing was saved, because the register has changed. Cancel, and press the button again.",
    changedWhileRead: "Somebody has changed it just now. Try again.",
    thenCertificates:
      "Then each changed record gets a new certificate, unless its own is still valid.",
    thenLetters: (wording: string): string => `Then the letter “${wording}” opens.`,
    noCertificates: "No certificates are issued.",
    noWording: "No letter opens, because its wording is deleted, or belongs to another office.",
    interrupted: "The run is not finished. What is saved stays, and the rest is shown below.",
    changed: (count: number): string => `Changed: ${records(count)}.`,
    openLetters: "Open the letters",
    unfinished: (name: string, count: number): string =>
      `The run of “${name}” for ${records(count)} is not finished.`,
    unfinishedAdvice:
      "If you continue, none is changed twice. Ending the run gives up that protection.",
    continuesAll: "An unfinished run has some of these records, so all of that run continues.",
    continue: "Continue",
    end: "End the run",
  },
};

export type ButtonTexts = typeof texts;
declare module "../texts" {
  interface TemplateTexts extends ButtonTexts {}
}
export default texts;
