// SPDX-License-Identifier: Apache-2.0
// English texts of forms and records, which the first page does not load.
import en from "../en";

const texts = {
  held: {
    key: "key held by the node",
    signed: "signed by the node",
    hint: "The node of the organisation signs for this person.",
    account: "service account",
    accountHint: "A program uses this account with an API key, and the server signs for it.",
    withOwnKey: (callers: string) => `${callers}, with an own key`,
    needsOwnKey:
      "This needs a key of your own, but the node signs for you. Take your wallet " +
      "over in your settings, or ask a colleague who has an own key.",
  },
  table: {
    previous: "Previous",
    next: "Next",
    page: "Page",
    range: (first: string, last: string, total: string) => `${first}–${last} of ${total}`,
    empty: "There are no records yet",
    clear: "Clear the search",
    selectPage: "Select all on this page",
    select: (key: string) => `Select ${key}`,
  },
  sending: {
    kept: "Kept in this tab. It is sent as soon as the server answers.",
    again: "This is being saved again. You do not need to do anything.",
    dropped: "This is not saved. You can save it again under “Your changes”.",
    slow: "This is not final yet. The Network page says why.",
    proposed: "It takes effect when enough admins have approved it.",
    none: "You have not changed anything yet",
  },
  forms: {
    value: "Value",
    required: "required",
    notPrivate: "not private",
    private: "private",
    permanent: (readers: string): string =>
      `${readers} can read what is not private, and nobody can erase it.`,
    readers: {
      colleagues: "All colleagues",
      signedIn: "Everyone who can sign in",
      organisations: "All organisations",
      anyone: "Anyone with the link",
    },
    keepHidden: "Leave it empty to keep it as it is.",
    choose: "Choose",
    otherId: "Another ID",
    search: "Type a name or an ID.",
    unknownKey: "No record has this ID.",
    add: (list: string) => `Add to ${list}`,
    remove: (item: string) => `Remove ${item}`,
    include: (group: string) => `Enter ${group}`,
    atMost: (max: string) => `at most ${max}`,
    atLeast: (min: string) => `at least ${min}`,
    exactly: (size: string) => `exactly ${size}`,
    between: (min: string, max: string) => `${min} to ${max}`,
    date: "a date as year-month-day, such as 2004-02-29",
    noSuchDay: (label: string) =>
      `${label} is a day that does not exist. Check the month and the day.`,
    email: "an e-mail address, such as ada@example.org",
    earlyYear: (label: string) =>
      `${label} has a year before 1000. Write the whole year, such as 1985.`,
    tooManyBytes: (label: string) =>
      `${label} is too long. A private value has at most 12,000 bytes, and a letter can need several.`,
    number: (range: string) => (range ? `a whole number (${range})` : "a whole number"),
    characters: (range: string) => `${range} characters`,
    entries: (range: string) => `${range} entries`,
    missing: (label: string) => `${label} is missing.`,
    mustBe: (label: string, limits: string) => `${label} must be ${limits}.`,
    mustHave: (label: string, limits: string, count: number) =>
      `${label} must have ${limits}, not ${count}.`,
    correct: "Correct",
    correctTitle: (name: string) => `Correct ${name}`,
    corrected: (name: string) => `Corrected ${name}`,
    staysInHistory: "The history shows what it was before.",
    deletedMeanwhile: "Somebody has deleted this record meanwhile.",
    changedToo: (name: string) => `${name} changed this too`,
    savedMeanwhile: (name: string, time: string) =>
      `${name} saved it while you had it open (${time}). Your change is not saved yet.`,
    whichIsRight: (label: string) => `${label}: which is right?`,
    you: "you",
    before: "Before:",
    isKept: "This is kept.",
    introduction: "This is everything that can be done here. Each action has a form.",
    searchFunctions: "Search actions",
    function: "Action",
    about: "About",
    whoMay: "Who may use it",
    everyMember: "Everyone",
    version: "Version",
    uses: "Uses",
    willSign: "What you will sign",
    send: "Sign and send",
    notAllowed: "You may not use this",
    needsRole: (roles: string, admins: string) =>
      `It needs one of these roles: ${roles}. An admin can give you one: ${admins}.`,
  },

  records: {
    history: "History",
    older: "Show older changes",
    fromSnapshot: "The history begins here. This node is still checking earlier changes.",
    theNetwork: "The network",
    added: "added this record",
    deletedRecord: "deleted this record",
    savedAgain: "saved it without a change",
    changed: (label: string) => `changed ${label}`,
    from: "from",
    to: "to",
    set: (label: string) => `set ${label} to`,
    removed: (label: string) => `removed ${label}`,
    empty: "empty",
    block: (height: string) => `block ${height}`,
    oldValueUntil: (day: string) => `The old private value will be deleted on ${day}.`,
    overwritten: (name: string, key: string) =>
      `${name} changed ${key} just before you, and you have replaced that change.`,
    yourSaving: "You",
    isDeleted: "This record was deleted.",
    allData: "All data",
    allDataAbout: (name: string) => `All data about ${name}`,
    purpose: "Use this page when somebody asks what the register holds, or wants it deleted.",
    referring: (total: string) => `Records found: ${total}`,
    possible: "These records may be about somebody or something else",
    exportPossible: "Include them in the export and the printout",
    what: "Where",
    content: "It says",
    erasable: "Can be deleted",
    notByYou: "Your roles do not allow it",
    done: "Done",
    inHistoryUntil: (day: string) => `Deleted, but in the history until ${day}`,
    only: (labels: string) => `Only ${labels}`,
    whatStays: "What stays, and why",
    publicValues: "The ID and other values that are not private",
    publicValuesStay:
      "They stay permanently. Without the private values, only somebody with " +
      "another list can tell what they stood for.",
    authors: "Who changed what, and when",
    authorsStay: "This names only the staff.",
    deletedMark: "(deleted)",
    doubts: {
      shared: "It also concerns somebody or something else in the same table.",
      other: "It is another record of the same table. What refers to it is not listed.",
      former:
        "Only an earlier version belongs here. An erasure also takes the later values. " +
        "What refers to it is not listed.",
      possible: "It has the same ID, which may mean something else there.",
    },
    leftOut: "What is not included",
    notSearched:
      "The search follows references to this record, and to each record that it finds. It misses " +
      "mentions in texts, in private columns and in removed columns, and the records to which " +
      "these only refer.",
    searchCut: (count: string) =>
      `The search has ended after ${count} records. More may refer to them.`,
    lacksHistory: "This node is still reading old blocks, so deleted records may be missing.",
    othersLeftOut: (count: number) => `Records left out because they may concern others: ${count}`,
    versionsLeftOut: (record: string) =>
      `${record}: versions that may concern others are left out.`,
    exportFull: "The export has no space for this file. Download it from its record.",
    earlierValues: "Earlier versions, with the values that differed",
    withdraws: "A withdrawn certificate is no longer valid. Publish its site again afterwards.",
    notErased: "You cannot erase the private values of these records, so they stay:",
    copies: "Copies that others saved",
    copiesStay: "The register cannot delete exports, backups or printouts. Delete any you have.",
    erase: "Erase…",
    eraseTitle: (name: string) => `Erase the data of ${name}?`,
    linkedStay:
      "Linked records and certificates keep their values. To erase those too, tick the rows " +
      "in the table, and choose Erase with all linked records under More actions.",
    eraseEffect: (day: string) =>
      `The private values are removed on ${day}. Until then the ` +
      `history and earlier days show them, so you can enter them again after a mistake.`,
    untick: "Untick what you must keep",
    onlyEarlier: (label: string) =>
      `${label}: only its earlier private values. The column is no longer private, so its value stays.`,
    eraseTicked: "Erase the data",
    nothingTicked: "Nothing is ticked.",
    erased: (key: string) => `Erased data of ${key}`,
    partlyErased: "Only a part was erased",
  },
};
Object.assign(en, texts);

export type FormTexts = typeof texts;
