// SPDX-License-Identifier: Apache-2.0
// English texts for the inbox, and for the other tasks that Home loads with it.
import en from "../en";

const texts = {
  knownFaults: {
    title: (register: string): string => `The register ${register} has known faults`,
    advice: "A new version corrects them, and keeps your columns and records.",
    change: "Change the register",
    ofFunction: "A function has a known fault",
    runUpgrade: "An admin corrects it with “jotchain contract upgrade”.",
  },
  missingHistory: {
    title: (tables: string): string => `No history is kept for ${tables}`,
    loss: "Replaced and deleted private values are lost after a week.",
    effect: "With a history, they stay until somebody erases them.",
    decide: "Decide",
    of: (table: string): string => `History of ${table}`,
    later: "Decide later",
    keep_history: "Keep earlier values",
    decline_history: "It needs none",
  },
  upgrade: {
    title: (register: string): string => `The register ${register} can be upgraded`,
    advice: "Its template has a new version. Your records stay, and so does what you have added.",
    start: "Upgrade",
    onlyNode: (tables: string): string =>
      `Only the server gets the role that reads all of ${tables}.`,
    otherNodes: "Give it also to each other node at which people work, but to no person.",
  },
  inbox: {
    purpose:
      "People outside have sent these entries through a form. Nothing is in the register until you accept it.",
    allTables: "All entries",
    search: "Search the inbox",
    empty: "No entry waits for you",
    noMatch: "No entry matches",
    whoSees: "You see an entry if you may add its record and read all of its columns.",
    waiting: (count: string): string => `${count} in the inbox.`,
    full: "The inbox is full, so the form refuses new entries.",
    makeSpace: "Accept or reject entries.",
    number: "Number",
    answers: "Answers",
    form: "Form",
    received: "Received",
    expires: "Expires",
    period: (received: string, expires: string): string =>
      `It was received on ${received}, and expires on ${expires}. Nobody has checked who sent it.`,
    tickAll: (count: string): string => `Select all ${count}`,
    accept: "Accept",
    acceptTitle: (number: string): string => `Accept entry ${number}`,
    reject: "Reject",
    rejectTitle: (count: number, shown: string): string =>
      `Reject ${shown} ${count === 1 ? "entry" : "entries"}`,
    rejectEffect: "A rejected entry is deleted permanently. Its sender gets no message.",
    notRejected: (count: string): string =>
      `Not rejected, because somebody has decided first: ${count}.`,
    claimed: "This entry was already accepted. It leaves the inbox soon.",
    notSaved: "Your record was not saved.",
    acceptedFirst: "Somebody has accepted this entry before you.",
    unavailable: "The inbox cannot be shown now.",
    behind:
      "This node has not caught up with another office yet. Waiting entries appear when it has.",
    notIncluded:
      "Entries that were sent through a form and still wait in the inbox are not included.",
    eraseByRejecting: "To erase one, reject it on the node that has received it.",
    gone: "This entry is not in your inbox.",
    whyGone: "It was accepted or rejected, it has expired, or you may not see it.",
    cannotAdd: "You cannot add records to this table, so you can only reject the entry.",
    tableGone: "Its table is retired, so you can only reject the entry.",
    withheld: "You may not read its answers, so you can only reject the entry.",
    notInTerminal:
      "A terminal cannot accept an entry. Sign in with a wallet file, a passkey or single sign-on.",
    unplaced:
      "The table has changed, and these answers no longer fit. They are saved only if you enter them yourself.",
    lookAlikes: "Similar records",
    noLookAlikes: "None was found among the records that you may read.",
    use: "Use",
    declared: "The sender has ticked this declaration:",
    fileIncomplete: "The file has not arrived completely. Try again.",
    acceptAs: "What does the entry become?",
    ways: {
      add: (own: string): string => `A new ${own}`,
      addBoth: (own: string, linked: string): string => `A new ${own} and a new ${linked}`,
      use: (own: string, linked: string): string => `A new ${own} for an existing ${linked}`,
      correct: (table: string): string => `Only a correction of an existing ${table}`,
    },
    newRecord: (table: string): string => `${table} (new)`,
    pickRecord: "Choose the existing record from the suggestions.",
    tickToTake: "Tick the answers that this record gets. The others are deleted with the entry.",
    noDifferences: "This record has all these answers already.",
    cannotTake: "(You cannot change this column.)",
    notTaken: (table: string): string =>
      `The answers under “${table}” are not saved. They are deleted with the entry.`,
    nothingTicked: "Tick at least one answer. If there is nothing to correct, reject the entry.",
    tryAgain: "Somebody else has just saved a record. Choose Accept again.",
    waitsSince: (received: string): string => `It has waited since ${received}.`,
    outcomes: {
      accepted: (received: string, day: string): string =>
        `Received on ${received}, accepted on ${day}.`,
      rejected: (received: string, day: string): string =>
        `Received on ${received}, rejected on ${day}.`,
      expired: (received: string, day: string): string =>
        `Received on ${received}, expired on ${day}.`,
    },
    similarIn: (columns: string): string => `matches ${columns}`,
    public: (columns: string): string => `Not private: ${columns}.`,
    published: (columns: string): string => `Can be published: ${columns}.`,
    viewIsOn: (view: string): string =>
      `Anybody can read that once it appears in the view “${view}”.`,
    viewIsOff: (view: string): string =>
      `The view “${view}” shows that to anybody when a manager switches it on.`,
  },
};
Object.assign(en, texts);

export type InboxTexts = typeof texts;
