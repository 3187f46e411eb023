// SPDX-License-Identifier: Apache-2.0
// English texts of pasting, restoring and work on many records.  The first page does not load them.
import en from "../en";
import "./register";
import {formatNumber} from "../format";

const count = (number: number, noun: string): string =>
  `${formatNumber(number)} ${noun}${number === 1 ? "" : "s"}`;

const texts = {
  clipboard: {
    paste: "Paste",
    pasted: (list: string): string => `Paste into ${list}`,
    isRunning: "Pasting…",
    preview: "Check what you paste",
    tooLarge: (rows: string, characters: string): string =>
      `A range can have ${rows} rows and ` +
      `${characters} characters. For more, use the import or the export.`,
    notCopied:
      "Nothing was copied, because reading the rows took too long. Try again, or export them.",
    notAllowed: "You cannot paste here. Your roles or the register do not allow such changes.",
    inTerminal: "To paste, sign in with your wallet file.",
    noColumns: "None of these columns takes pasted values.",
    tooWide: (number: number): string =>
      `The range is too wide. Its last ` +
      `${number === 1 ? "column is" : `${number} columns are`} left out.`,
    hasHeader: "The first row has the names of the columns. Copy the range without it.",
    ragged: "The rows have different numbers of cells. Check that each value is in its column.",
    readOnly: (labels: string): string =>
      `These columns take no pasted values, and are left out: ${labels}.`,
    otherKeys: (labels: string): string =>
      `${labels} cannot change. Each row goes to the record ` +
      "that it names, and not to the row on which you have pasted it.",
    exists: "Some rows have the key of a record that exists, and apply to that record.",
    stays: (labels: string): string => `An empty cell does not remove the value of ${labels}.`,
    alsoChanges: (labels: string): string => `This also changes ${labels}.`,
  },

  restore: {
    restore: "Restore",
    restoreRevision: (revision: number): string => `Restore revision ${revision}`,
    title: (what: string): string => `Restore ${what}?`,
    done: (what: string): string => `Restored: ${what}`,
    reason: (revision: number): string => `Restores revision ${revision}`,
    effect: (revision: number, time: string): string =>
      `The record gets its values of revision ${revision} (${time}). This is a new change in your ` +
      "name, and the history keeps all others.",
    now: "Now",
    afterwards: "Afterwards",
    nothing: "There is nothing to restore.",
    lost: "This cannot be restored:",
    isErased: (label: string): string => `${label} was erased.`,
    isUnreadable: (label: string): string => `You cannot read ${label}, or it is no longer kept.`,
    stays: (label: string): string => `${label} keeps its present value.`,
    isReset: (label: string, value: string): string =>
      `${label} begins as in a new record.${value && ` It was “${value}”.`}`,
    hadOtherType: (label: string, value: string): string =>
      `${label} had another type then.${value && ` It was “${value}”.`}`,
    isRemoved: (label: string, value: string): string =>
      `${label} is no longer a part of the register.${value && ` It was “${value}”.`}`,
    signOff: (meaning: string): string => `The sign-off “${meaning}” must be given again.`,
    notAllowed: "Your roles do not allow you to restore this record.",
    exists: "This record exists again.",
    notFound: "This server does not have that revision.",
    wereErased: "It keeps no private ones.",

    deletedRecords: "Deleted records",
    noneDeleted: "No record was deleted.",
    deletedAdvice: "Open a record to see its last values, and to restore it.",
    searchShown: "Search these records",
  },

  batches: {
    tooMany: (max: string): string =>
      `This works for at most ${max} records at once. Filter the table, and repeat for the rest.`,
    reading: "Reading the records",
    checking: (done: string, all: string): string => `${done} of ${all} records checked`,
    saving: (done: string, all: string): string => `${done} of ${all} records saved`,
    waits: "Saving waits, and will continue by itself.",
    noProgress: "Saving has been waiting for ten minutes. The Network page says why.",
    lost: "Not all rows were confirmed.",
    unconfirmed: "It was sent, and may still be saved. Look at it before you try again.",
    leaveRunning: "Not all records are saved yet. Leave anyway?",
    stopAdvice: "Keep this tab open. “Cancel” stops, and what is done stays.",
    changedMeanwhile: "Somebody has changed the table while it was read. Try again.",
    allGroups: "All groups",
    stopped: "You have stopped before this record.",
    hidden: {
      title: (number: number): string =>
        `The table does not show ${count(number, "ticked row")} at the moment.`,
      more: (number: string): string => `and ${number} more`,
      include: (number: number): string => `Include ${number === 1 ? "this row" : "these rows"}`,
      goOn: (number: number): string => `Continue with ${count(number, "row")}`,
    },
  },

  folder: {
    attach: "Attach a folder",
    drop: "Drop a folder here",
    advice:
      "Each file goes to the record that its name mentions, such as an ID or a person. You " +
      "see the matches first.",
    choose: "Choose a folder",
    chooseFiles: "Choose files",
    empty: "The folder has no files.",
    tooMany: (max: string): string =>
      `At most ${max} files can be attached at once. Choose a smaller folder.`,
    matchWith: "Match the file names with",
    fits: (label: string, number: number): string => `${label} (${count(number, "file")})`,
    attachAs: "Attach as",
    file: "File",
    record: "Record",
    lists: {
      new: "to attach",
      replaces: "would replace a file",
      missed: "left out",
      attached: "attached",
    },
    replaces: (name: string): string => `replaces ${name || "a file that you cannot read"}`,
    replace: (number: number): string => `Also replace ${count(number, "file")}`,
    without: (number: number): string =>
      `${count(number, "record")} here ${number === 1 ? "has" : "have"} no file, and no match.`,
    noRecord: "No record matches this name.",
    severalRecords: "Several records match this name.",
    severalFiles: "Several files match this record, but it takes only one.",
    notComparable: "The record has a file of this size that you cannot read. It may be the same.",
    start: (number: number): string => `Attach ${count(number, "file")}`,
    progress: (done: string, all: string): string => `${done} of ${all} files`,
    keepOpen:
      "Keep this tab open. After an interruption, choose the same folder again. No file is " +
      "attached twice.",
    done: (number: number): string =>
      `${count(number, "file")} ${number === 1 ? "was" : "were"} attached.`,
    saved: (records: string): string => `Files attached: ${records}`,
  },

  transferGuide: {
    paste: [
      "Paste from a spreadsheet",
      "Copy the cells in Excel or LibreOffice.",
      "Go to the first cell, or to the empty last row for new records, and press Ctrl+V.",
      "If anything is doubtful, you see it first. Ctrl+Z undoes the whole paste.",
    ],
    restore: [
      "Restore a record",
      "Open the record. You find a deleted one under More, Deleted records.",
      "Choose Restore, or Restore at an earlier version in its history.",
      "Read what cannot come back, and confirm.",
    ],
    folder: [
      "Attach a folder of files",
      "Name each file after its record, such as its ID.",
      "Drop the folder on the table, or choose More, Attach a folder.",
      "Check the matches, and confirm. After an interruption, choose the folder again.",
    ],
  },
};
Object.assign(en, texts);

export type TransferTexts = typeof texts;
